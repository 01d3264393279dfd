package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;

/**
 * A plan that was shown to the user.
 *
 * @param writes the number of keys that it writes
 * @param isComplete whether these writes undo all that the user has asked for
 */
record Planned(long writes, boolean isComplete) {

    /** The error after all writes of a plan that is not complete. */
    static CommandFailure incomplete() {
        return new CommandFailure(ExitCode.CONFLICT, "the revert is incomplete, for the reasons that its plan names");
    }
}
