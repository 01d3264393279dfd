package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.rest.OperationFailure;

/** Ends a command with an exit code and a message that says what failed and what to do. */
public final class CommandFailure extends OperationFailure {
    /** Takes one of the {@link ExitCode}s other than {@code OK}. */
    public CommandFailure(int exitCode, String message) {
        super(ExitCode.kindOf(exitCode), message);
    }

    /** Returns the failure for the place of a snapshot or an archive. */
    public static CommandFailure of(LocationException unusable) {
        return new CommandFailure(
                unusable.isOfSetting() ? ExitCode.USAGE : ExitCode.ERROR, String.valueOf(unusable.getMessage()));
    }

    public int exitCode() {
        return ExitCode.of(kind());
    }
}
