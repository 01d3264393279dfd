package dev.paxoskv.node.main;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.data.storage.mvstore.ChildJvm;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.IOUtils;
import picocli.CommandLine;

/** Runs client commands in a process of their own, for tests of signals and environment variables. */
public final class CommandLineProcess {
    private CommandLineProcess() {}

    public static ProcessBuilder of(String... arguments) {
        return new ProcessBuilder(ChildJvm.command(
                List.of(CommandLine.class, ObjectMapper.class, JsonFactory.class, JsonInclude.class, IOUtils.class),
                List.of(),
                PaxosKv.class,
                arguments));
    }

    /** The same for commands that need more than the client, such as those for snapshots. It starts more slowly. */
    public static ProcessBuilder withAllLibraries(String... arguments) {
        return withAllLibraries(List.of(), PaxosKv.class, arguments);
    }

    public static ProcessBuilder withAllLibraries(List<String> options, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(ChildJvm.command(List.of(), options, main, arguments));
        command.set(command.indexOf("-cp") + 1, System.getProperty("java.class.path"));
        command.add(1, "-Djava.util.logging.manager=org.jboss.logmanager.LogManager"); // as Quarkus' jar does
        return new ProcessBuilder(command);
    }
}
