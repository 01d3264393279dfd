package dev.paxoskv.node.main.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.executable.NativeLauncher;
import dev.paxoskv.node.platform.memory.Build;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts node processes with the launcher of this process, which knows the JVM options of a node, or with this executable. */
final class NodeJvm {
    private NodeJvm() {}

    /** The installed program that the user has called; empty for the scripts of a working copy. */
    static Optional<Path> installedProgram() {
        return installedProgram(System.getenv("PAXOSKV_LAUNCHER"));
    }

    static Optional<Path> installedProgram(@Nullable String launcher) {
        if (launcher == null) {
            return Build.current() == Build.NATIVE ? Optional.of(Path.of(NativeLauncher.calledAs())) : Optional.empty();
        }
        return Optional.of(Path.of(launcher)).filter(path -> !path.endsWith("deploy/local/paxoskv"));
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
