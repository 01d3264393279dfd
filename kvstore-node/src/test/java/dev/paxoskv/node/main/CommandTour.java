package dev.paxoskv.node.main;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs command lines against a node, and collects their failures and the commands that have not run. In a line, {@code ~} is
 * the directory of the test, and {@code FORMAT} the output format.
 */
final class CommandTour {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** On the JVM, the tests of each command cover its formats. */
    private static final List<Output.Format> FORMATS =
            NativeExecutable.isSelected() ? List.of(Output.Format.values()) : List.of(Output.Format.JSON);

    private final CommandLine top = PaxosKv.commandLine(Console.ofProcess());
    private final Set<String> unvisited = new TreeSet<>();
    private final List<String> failures = new ArrayList<>();
    private final Path directory;
    private final String endpoint;

    CommandTour(Path directory, String endpoint) {
        this.directory = directory;
        this.endpoint = endpoint;
        below(top).filter(command -> command.subcommands().isEmpty()).forEach(command -> unvisited.add(name(command)));
    }

    private static Stream<CommandSpec> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), below(command)));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("paxoskv ".length());
    }

    /** An option that the executable cannot see by reflection is missing in its help. */
    void readAllHelp() {
        below(top)
                .filter(command -> command.findOption("--help") != null
                        && !command.usageMessage().hidden())
                .forEach(command -> {
                    String line = name(command) + " --help";
                    CommandLineRun help = CommandLineRun.of(line.split(" ", -1));
                    command.options().stream()
                            .filter(option -> !option.hidden() && !option.usageHelp())
                            .forEach(option ->
                                    check(line, help, 0, option.longestName().replaceFirst("^-+(no-)?", "")));
                });
    }

    /**
     * Runs each line in each output format of its command, or only in the default one if it starts with {@code once}. A text
     * that the output must contain may follow {@code =>}.
     */
    void run(String lines) {
        lines.lines().forEach(marked -> {
            String line = marked.replaceFirst("^once ", "");
            String[] parts = line.split(" => ", 2);
            String expected = parts.length > 1 ? parts[1] : "";
            CommandSpec command = commandOf(line);
            unvisited.remove(name(command));
            if (!line.equals(marked) || command.findOption("--output") == null) {
                check(line, execute(parts[0]), 0, expected);
            } else {
                FORMATS.forEach(format -> runIn(format, parts[0], expected));
            }
        });
    }

    private void runIn(Output.Format format, String template, String expected) {
        String line = (template + " -o FORMAT").replace("FORMAT", format.name().toLowerCase(Locale.ROOT));
        CommandLineRun run = execute(line);
        check(line, run, 0, format == Output.Format.RAW ? "" : expected);
        if (format == Output.Format.JSON
                && run.exitCode() == 0
                && json(run.text()).isEmpty()) {
            failures.add(line + ": no JSON with content: " + run.text());
        }
    }

    /** Returns the first value in the text, or a missing node. */
    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException malformed) {
            return JSON.missingNode();
        }
    }

    /** Runs a line once, and returns its output. */
    String read(String line) {
        CommandLineRun run = execute(line);
        check(line, run, 0, "");
        return run.text().strip();
    }

    void fails(String line, int exitCode, String message) {
        check(line, execute(line), exitCode, message);
    }

    /** Starts a command that does not end, and waits for a condition, which gets its output. */
    NodeProcess start(String line, Predicate<String> isReady) {
        String name = name(commandOf(line));
        unvisited.remove(name);
        NodeProcess process = new NodeProcess(words(line), directory.resolve(name + ".log")).start();
        Await.until(process::output, TestCluster.PATIENCE, () -> !process.isAlive() || isReady.test(process.output()));
        if (!process.isAlive()
                || NativeExecutable.MISSING_PART.matcher(process.output()).find()) {
            failures.add(line + ": " + process.output());
        }
        return process;
    }

    /** Contexts need a process with a directory for them, so that those of the user stay as they are. */
    CommandLineRun execute(String line) {
        List<String> words = words(line);
        if (!line.startsWith("context ")) {
            return CommandLineRun.of(words.toArray(String[]::new));
        }
        words.addFirst(PackagedProgram.LAUNCHER.toString());
        return CommandLineRun.ofProcess(process(words), new byte[0]);
    }

    private ProcessBuilder process(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("XDG_CONFIG_HOME", directory.toString());
        return builder;
    }

    /** The words of a line, and the options for the connection that its command has and the line lacks. */
    List<String> words(String line) {
        CommandSpec command = commandOf(line);
        List<String> words = new ArrayList<>();
        Stream.of(line.split(" ", -1)).forEach(word -> words.add(word.replace("~", directory.toString())));
        TestCertificates root = TestCertificates.ROOT;
        List<String> options = new ArrayList<>(List.of("--endpoints=" + endpoint, "--cacert=" + root.authority()));
        if (!words.contains("--token") && !words.contains("--user")) {
            options.addAll(List.of("--cert=" + root.certificate(), "--key=" + root.key()));
        }
        options.removeIf(
                option -> command.findOption("--endpoints") == null || words.contains(option.split("=", 2)[0]));
        words.addAll(name(command).split(" ", -1).length, options);
        return words;
    }

    private CommandSpec commandOf(String line) {
        CommandLine command = top;
        for (String word : line.split(" ", -1)) {
            command = command.getSubcommands().getOrDefault(word, command);
        }
        return command.getCommandSpec();
    }

    void check(String line, CommandLineRun run, int exitCode, String expected) {
        String all = run.text() + run.errors();
        if (run.exitCode() != exitCode
                || !all.contains(expected)
                || NativeExecutable.MISSING_PART.matcher(all).find()) {
            System.out.println(line + " printed:\n" + all); // the report has only the beginning
            failures.add("%s: expected %d and \"%s\", got %d: %.600s"
                    .formatted(line, exitCode, expected, run.exitCode(), run.errors() + run.text()));
        }
    }

    void report(List<String> more) {
        failures.addAll(more);
    }

    List<String> failures() {
        return failures;
    }

    Set<String> unvisited() {
        return unvisited;
    }
}
