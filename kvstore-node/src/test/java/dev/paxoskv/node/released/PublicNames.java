package dev.paxoskv.node.released;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.main.PaxosKv;
import dev.paxoskv.node.server.config.NodeSettings;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists the names that programs use, for the node on the class path. The same code lists them for a release and for this
 * build, so the classes whose names end with {@code Names} use only what both have.
 */
public final class PublicNames {
    private static final Pattern VARIABLE = Pattern.compile("\\b(PAXOSKV|AWS)(_[A-Z0-9]+)+\\b");

    private PublicNames() {}

    /**
     * Writes the lists of a release.
     *
     * @param arguments the directory for the lists, the node's module in a checkout of the release, and the client gRPC port
     *     of a running node whose data is not needed
     */
    public static void main(String[] arguments) throws Exception {
        Path lists = Path.of(arguments[0]);
        Files.write(lists.resolve("commands.txt"), commands());
        Files.write(lists.resolve("settings.txt"), settings());
        Files.write(lists.resolve("environment.txt"), environment(Path.of(arguments[1])));
        Files.write(lists.resolve("metrics.txt"), MetricNames.all());
        Files.write(lists.resolve("rest.txt"), RestNames.all());
        Files.write(lists.resolve("grpc.txt"), GrpcNames.all(Integer.parseInt(arguments[2]), Duration.ofSeconds(5)));
    }

    /** All commands and flags, including aliases and hidden ones. */
    static Set<String> commands() {
        Set<String> names = new TreeSet<>();
        addCommand("paxoskv", PaxosKv.commandLine(Console.ofProcess()), names);
        return names;
    }

    private static void addCommand(String name, CommandLine command, Set<String> names) {
        names.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String flag : option.names()) {
                names.add(name + " " + flag);
            }
        }
        command.getSubcommands().forEach((word, below) -> addCommand(name + " " + word, below, names));
    }

    /** All settings of a node. Each is also an environment variable. */
    static Set<String> settings() {
        Set<String> names = new TreeSet<>(ConfigMappings.getProperties(ConfigClass.configClass(NodeSettings.class))
                .keySet());
        names.removeIf(name -> name.endsWith("[*]"));
        return names;
    }

    /** The environment variables that the code and the launcher name. */
    static Set<String> environment(Path module) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String sources : new String[] {"src/main/java", "src/main/jib", "clients/java/src/main/java"}) {
            if (Files.notExists(module.resolve(sources))) {
                continue; // a release without the Java client
            }
            try (Stream<Path> files = Files.walk(module.resolve(sources))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    VARIABLE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .results()
                            .forEach(found -> names.add(found.group()));
                }
            }
        }
        return names;
    }
}
