package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.undo.Batches;
import java.io.IOException;
import java.nio.file.Path;

/** What a command says and records while {@link PlanExecution} executes its plan. */
interface PlanReport {
    /** The name of the command. */
    String command();

    /** Returns the command line that continues a plan. */
    String resumption(Path file);

    /** Returns the writer for a plan that is not ordered. */
    default Batches.Store store(ClusterKeys client, PlanFile plan) {
        return client;
    }

    void left(byte[] key, Batches.Reason reason);

    /** All steps are done. */
    void finished(PlanFile plan) throws IOException;

    /** A failure has ended the execution before its last step. */
    default void interrupted(PlanFile plan) throws IOException {}
}
