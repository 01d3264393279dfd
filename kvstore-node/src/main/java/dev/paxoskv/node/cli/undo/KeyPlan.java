package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.Goal.Baseline;
import dev.paxoskv.node.tools.undo.KeyGoal;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Difference.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The plan that undoes the differences of some keys. */
final class KeyPlan {
    private final Console console;
    private final ClusterKeys client;
    private final RevertReport report;
    private final OriginColumns origins;
    private final boolean includeLeased;
    private final boolean atomic;

    private final PlanSteps steps;
    private long seen;

    KeyPlan(
            Console console,
            ClusterKeys client,
            RevertReport report,
            OriginColumns origins,
            boolean includeLeased,
            boolean atomic) {
        this.console = console;
        this.client = client;
        this.report = report;
        this.origins = origins;
        this.includeLeased = includeLeased;
        this.atomic = atomic;
        steps = new PlanSteps(RequestSize.DEFAULT, report.isDryRun());
    }

    /** Shows the plan, and writes it to a file. */
    Planned into(Path file, SourceOptions sources, KeyGoal goal) throws IOException {
        Baseline baseline;
        boolean isComplete;
        try (PlanFile.Writer plan = new PlanFile.Writer(file, client.clusterId());
                Console.Batch _ = console.batch()) {
            baseline = sources.plan(
                    console,
                    client,
                    goal,
                    each -> add(plan, each),
                    () -> origins.areShown(seen < RevertReport.SHOWN_LINES));
            isComplete = omitted() == 0 && baseline.isComplete();
            plan.finish(isComplete);
        }
        report.omitted(seen);
        Map<String, Long> planned = new LinkedHashMap<>();
        for (Action action : Action.values()) {
            planned.put(action.text(), steps.count(action));
        }
        report.summary(
                goal.title(baseline) + ": "
                        + steps.count(Action.RESTORE) + " to restore, " + steps.count(Action.RESET) + " to reset, "
                        + steps.count(Action.DELETE) + " to delete"
                        + steps.ifAny(Action.KEEP, " with a later change to keep")
                        + steps.ifAny(Action.ERASED, " whose old value is erased")
                        + steps.ifAny(Action.SKIP, " with a lease to skip (see --include-leased)"),
                baseline.revision(),
                planned);
        console.err().println("the plan goes back to " + baseline.description());
        checkComplete(baseline);
        if (!steps.fitsTransaction()) {
            console.err()
                    .println(
                            "warning: this revert is not atomic: it exceeds one transaction (128 keys, 1.5 MiB), so clients can see a part of it");
        } else if (steps.writes() > 1) {
            console.err().println("the plan fits one transaction");
        }
        return new Planned(steps.writes(), isComplete);
    }

    private void add(PlanFile.Writer plan, Difference difference) {
        Action action = difference.action(includeLeased);
        if (++seen <= RevertReport.SHOWN_LINES || report.showsAll()) {
            report.key(action, difference.key(), difference.origin(), origins.of(difference.origin()));
        }
        steps.add(plan, action, difference);
    }

    private long omitted() {
        return steps.count(Action.KEEP) + steps.count(Action.SKIP) + steps.count(Action.ERASED);
    }

    private void checkComplete(Baseline baseline) {
        if (atomic && omitted() > 0) {
            throw PlanSteps.notAtomic(
                    omitted() + " of " + seen + " keys have a later change, a lease or an erased value");
        }
        if (atomic && !baseline.isComplete()) {
            throw PlanSteps.notAtomic("some changes since the point are unknown");
        }
        if (atomic && !steps.fitsTransaction()) {
            throw PlanSteps.notAtomic("the plan exceeds one transaction (128 keys, 1.5 MiB)");
        }
        if (steps.count(Action.KEEP) > 0) {
            console.err()
                    .println(
                            "warning: this undoes " + (steps.writes() == 0 ? "nothing" : "only a part")
                                    + " of the selected changes, because of later ones; --atomic fails instead, and --to also undoes those");
        }
        if (steps.count(Action.SKIP) > 0) {
            console.err().println("warning: keys that had or have a lease stay as they are, without --include-leased");
        }
    }

    int executeAtomically() {
        var _ = steps.writeAtOnce(client);
        report.result(steps.writes(), 0);
        return ExitCode.OK;
    }
}
