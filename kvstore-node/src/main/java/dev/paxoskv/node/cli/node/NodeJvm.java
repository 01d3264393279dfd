package dev.paxoskv.node.cli.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Starts node processes with the launcher of this process, which knows the JVM options of a node. */
final class NodeJvm {
    private NodeJvm() {}

    static Path launcher() {
        @Nullable String launcher = System.getenv("PAXOSKV_LAUNCHER");
        if (launcher == null || !Files.isExecutable(Path.of(launcher))) {
            throw new CommandFailure(ExitCode.ERROR, "a local cluster needs the launcher: use deploy/local/up");
        }
        return Path.of(launcher).toAbsolutePath();
    }
}
