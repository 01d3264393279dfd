package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.node.archive.LocationException;
import dev.paxoskv.node.follow.FollowException;

/** Ends a command with an exit code and a message that says what failed and what to do. */
public final class CommandFailure extends RuntimeException {
    private final int exitCode;

    public CommandFailure(int exitCode, String message) {
        // users need the message, not a stack trace
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    /** Returns the failure for an error of the client. */
    public static CommandFailure of(PaxosKvException error) {
        return new CommandFailure(exitCodeOf(error), error.getMessage());
    }

    /** Returns the failure for the place of a snapshot or an archive. */
    public static CommandFailure of(LocationException unusable) {
        return new CommandFailure(
                unusable.isOfSetting() ? ExitCode.USAGE : ExitCode.ERROR, String.valueOf(unusable.getMessage()));
    }

    /** Returns the failure of a follower, a comparison or a cut-over. */
    public static CommandFailure of(FollowException error) {
        int exitCode = switch (error.kind()) {
            case INVALID -> ExitCode.USAGE;
            case CONFLICT -> ExitCode.CONFLICT;
            case UNAVAILABLE -> ExitCode.UNAVAILABLE;
            case FAILED -> ExitCode.ERROR;
        };
        return new CommandFailure(exitCode, String.valueOf(error.getMessage()));
    }

    private static int exitCodeOf(PaxosKvException error) {
        return switch (error) {
            case NotFoundException _ -> ExitCode.NOT_FOUND;
            case UnavailableException _, LeaseLostException _ -> ExitCode.UNAVAILABLE;
            case UnknownOutcomeException _ when !isOfAnotherServer(error) -> ExitCode.UNAVAILABLE;
            default ->
                switch (error.status()) {
                    case 409, 412 -> ExitCode.CONFLICT;
                    case 503, 504 -> ExitCode.UNAVAILABLE;
                    default -> ExitCode.ERROR;
                };
        };
    }

    /** Each error of a node has a code. For that of a proxy, the exit code follows from the status alone. */
    private static boolean isOfAnotherServer(PaxosKvException error) {
        return error.status() != 0 && error.code().isEmpty();
    }

    public int exitCode() {
        return exitCode;
    }
}
