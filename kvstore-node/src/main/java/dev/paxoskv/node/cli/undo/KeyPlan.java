package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.Goal.Baseline;
import dev.paxoskv.node.tools.undo.KeyGoal;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Difference.Action;
import dev.paxoskv.node.undo.PlanSize;
import dev.paxoskv.node.undo.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The plan that undoes the differences of some keys. */
final class KeyPlan {
    private final Console console;
    private final ClusterKeys client;
    private final RevertReport report;
    private final OriginColumns origins;
    private final boolean includeLeased;
    private final boolean atomic;

    /** By the name of the action. */
    private final Map<String, Long> planned = new LinkedHashMap<>();

    private long seen;
    private PlanSize size = PlanSize.EMPTY;

    /** The steps of an atomic revert, as far as they fit one transaction. */
    private final List<Step> steps = new ArrayList<>();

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
        for (Action action : Action.values()) {
            planned.put(action.text(), 0L);
        }
    }

    /** Shows the plan, and writes it to a file. */
    Planned into(Path file, SourceOptions sources, KeyGoal goal) throws IOException {
        Baseline baseline;
        boolean isComplete;
        try (PlanFile.Writer plan = new PlanFile.Writer(file, client.clusterId())) {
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
        report.summary(
                goal.title(baseline) + ": "
                        + planned(Action.RESTORE) + " to restore, " + planned(Action.RESET) + " to reset, "
                        + planned(Action.DELETE) + " to delete"
                        + ifAny(Action.KEEP, " with a later change to keep")
                        + ifAny(Action.ERASED, " whose old value is erased")
                        + ifAny(Action.SKIP, " with a lease to skip (see --include-leased)"),
                baseline.revision(),
                planned);
        console.err().println("the plan goes back to " + baseline.description());
        checkComplete(baseline);
        if (!size.isOneTransaction()) {
            console.err()
                    .println(
                            "warning: this revert is not atomic: it exceeds one transaction (128 keys, 1.5 MiB), so clients can see a part of it");
        } else if (size.steps() > 1) {
            console.err().println("the plan fits one transaction");
        }
        return new Planned(size.steps(), isComplete);
    }

    private void add(PlanFile.Writer plan, Difference difference) {
        Action action = difference.action(includeLeased);
        if (++seen <= RevertReport.SHOWN_LINES || report.showsAll()) {
            report.key(action, difference.key(), difference.origin(), origins.of(difference.origin()));
        }
        planned.merge(action.text(), 1L, Long::sum);
        size = action.writes() ? size.plus(difference.undo()) : size;
        if (atomic && action.writes() && size.isOneTransaction()) {
            steps.add(difference.undo());
        }
        try {
            if (action.writes() && !report.isDryRun()) {
                plan.add(difference.undo());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long planned(Action action) {
        return planned.getOrDefault(action.text(), 0L);
    }

    private String ifAny(Action action, String text) {
        return planned(action) == 0 ? "" : ", " + planned(action) + text;
    }

    private long omitted() {
        return planned(Action.KEEP) + planned(Action.SKIP) + planned(Action.ERASED);
    }

    private void checkComplete(Baseline baseline) {
        if (atomic && omitted() > 0) {
            throw notAtomic(omitted() + " of " + seen + " keys have a later change, a lease or an erased value");
        }
        if (atomic && !baseline.isComplete()) {
            throw notAtomic("some changes since the point are unknown");
        }
        if (atomic && !size.isOneTransaction()) {
            throw notAtomic("the plan exceeds one transaction (128 keys, 1.5 MiB)");
        }
        if (planned(Action.KEEP) > 0) {
            console.err()
                    .println(
                            "warning: this undoes " + (size.steps() == 0 ? "nothing" : "only a part")
                                    + " of the selected changes, because of later ones; --atomic fails instead, and --to also undoes those");
        }
        if (planned(Action.SKIP) > 0) {
            console.err().println("warning: keys that had or have a lease stay as they are, without --include-leased");
        }
    }

    int executeAtomically() {
        steps.sort(Comparator.comparing(Step::grows)); // so that a quota that admits the result admits each step
        if (!client.writeOnce(steps)) {
            throw notAtomic("a key changed after the plan");
        }
        report.result(steps.size(), 0);
        return ExitCode.OK;
    }

    private static CommandFailure notAtomic(String reason) {
        return new CommandFailure(ExitCode.CONFLICT, "nothing was changed, because " + reason);
    }
}
