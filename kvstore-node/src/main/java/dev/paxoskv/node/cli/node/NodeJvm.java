package dev.paxoskv.node.cli.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.memory.Build;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Starts node processes with the launcher of this process, which knows the JVM options of a node, or with this executable. */
final class NodeJvm {
    private NodeJvm() {}

    /** Whether the user has called the native executable itself, and may not have the scripts. */
    static boolean isWithoutScripts() {
        return Build.current() == Build.NATIVE && System.getenv("PAXOSKV_LAUNCHER") == null;
    }

    static Path launcher() {
        if (Build.current() == Build.NATIVE) {
            return Path.of(ProcessHandle.current().info().command().orElseThrow());
        }
        @Nullable String launcher = System.getenv("PAXOSKV_LAUNCHER");
        if (launcher == null || !Files.isExecutable(Path.of(launcher))) {
            throw new CommandFailure(ExitCode.ERROR, "a local cluster needs the launcher: use deploy/local/up");
        }
        return Path.of(launcher).toAbsolutePath();
    }
}
