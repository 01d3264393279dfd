package dev.paxoskv.node.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.storage.mvstore.ChildJvm;
import java.util.List;
import picocli.CommandLine;

/** Runs client commands in a process of their own, for tests of signals and environment variables. */
public final class CommandLineProcess {
    private CommandLineProcess() {}

    public static ProcessBuilder of(String... arguments) {
        return new ProcessBuilder(ChildJvm.command(
                List.of(CommandLine.class, ObjectMapper.class, JsonFactory.class, JsonInclude.class),
                List.of(),
                PaxosKv.class,
                arguments));
    }
}
