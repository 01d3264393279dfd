package dev.paxoskv.node.cli.console;

/** Ends a command with an exit code and a message that says what failed and what to do. */
public final class CommandFailure extends RuntimeException {
    private final int exitCode;

    public CommandFailure(int exitCode, String message) {
        // users need the message, not a stack trace
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
