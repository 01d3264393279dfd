package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.util.stream.Stream;

/** The exit codes of all commands. `paxoskv --help` lists them, and scripts depend on them. */
public final class ExitCode {
    public static final int OK = 0;
    /** An error without a code of its own: a rejected request, a failed file operation, a benchmark with errors. */
    public static final int ERROR = 1;
    /** The command line is invalid; no request was sent. */
    public static final int USAGE = 2;

    /** The key or member does not exist. */
    public static final int NOT_FOUND = 3;
    /** A condition did not hold (`--if-revision`, `--if-absent`, `--expected-epoch`), or the cluster rejected a change. */
    public static final int CONFLICT = 4;
    /** No endpoint could serve the request, the outcome is unknown, or the command timed out; the message says which. */
    public static final int UNAVAILABLE = 5;

    private ExitCode() {}

    /** Returns the code for a kind of failure. */
    public static int of(Kind kind) {
        return switch (kind) {
            case FAILED -> ERROR;
            case INVALID -> USAGE;
            case NOT_FOUND -> NOT_FOUND;
            case CONFLICT -> CONFLICT;
            case UNAVAILABLE -> UNAVAILABLE;
        };
    }

    static Kind kindOf(int code) {
        return Stream.of(Kind.values())
                .filter(kind -> of(kind) == code)
                .findFirst()
                .orElseThrow();
    }
}
