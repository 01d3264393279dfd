package dev.paxoskv.node.cli.undo;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.KubernetesWrites;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.tools.undo.PlanFile.Progress;
import dev.paxoskv.node.tools.undo.kubernetes.Refusal;
import dev.paxoskv.node.undo.Batches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Executes the file of a plan, and deletes it unless it can be resumed.
 *
 * @param pause between the stages of an ordered plan
 */
record PlanExecution(Console console, ClusterKeys client, PlanReport report, Duration pause) {

    /** Says how to resume a new plan, and runs it. */
    int start(Path file) throws IOException {
        console.err().println("if this is interrupted, continue with: " + report.resumption(file));
        return run(file);
    }

    /** Returns the exit code. */
    int run(Path file) throws IOException {
        Progress end;
        boolean isComplete;
        try (PlanFile plan = PlanFile.open(file)) {
            String cluster = client.clusterId();
            if (!plan.cluster().equals(cluster)) {
                throw new CommandFailure(
                        ExitCode.ERROR,
                        "the plan is for cluster " + plan.cluster() + ", not for " + cluster + "; check --endpoints");
            }
            execute(plan, file);
            end = plan.progress();
            isComplete = plan.isComplete();
            report.finished(plan);
        }
        Files.delete(file);
        if (!isComplete) {
            throw Planned.incomplete();
        }
        return end.left() == 0 ? ExitCode.OK : ExitCode.CONFLICT;
    }

    private void execute(PlanFile plan, Path file) throws IOException {
        try (ProgressBar bar = new ProgressBar(console, "keys", plan.steps())) {
            PlanFile.Anchor anchor = plan.anchor();
            Batches.Store store = report.store(client, plan);
            if (anchor != null) {
                store = new KubernetesWrites(client, anchor, pause);
                if (client.read(anchor.key()) == null) {
                    plan.rewindBeforeAnchor(); // if it was created and deleted meanwhile, the first writes are gone
                }
            }
            plan.execute(store, listener(plan, bar));
        } catch (Refusal refusal) {
            Files.delete(file);
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "stopped and discarded the plan, because " + refusal.getMessage()
                            + "\nthe keys that it has written stay");
        } catch (PaxosKvException error) {
            throw resumable(OperationFailure.of(error), plan, file);
        } catch (OperationFailure failure) {
            throw resumable(failure, plan, file);
        }
    }

    private Batches.Listener listener(PlanFile plan, ProgressBar bar) {
        return new Batches.Listener() {
            private boolean warned;

            @Override
            public void divides() {
                if (!warned) {
                    console.err()
                            .println("warning: this " + report.command()
                                    + " is not atomic: the cluster admits only smaller transactions than the default");
                }
                warned = true;
            }

            @Override
            public void left(byte[] key, Batches.Reason reason) {
                report.left(key, reason);
            }

            @Override
            public void reverted(int keys) {
                bar.show(plan.progress().done());
            }
        };
    }

    private OperationFailure resumable(OperationFailure failure, PlanFile plan, Path file) throws IOException {
        report.interrupted(plan);
        return new OperationFailure(
                failure.kind(),
                failure.getMessage() + "\n" + plan.progress().done() + " of " + plan.steps()
                        + " keys are done; to continue, run: " + report.resumption(file));
    }
}
