package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Difference.Action;
import dev.paxoskv.node.undo.PlanSize;
import dev.paxoskv.node.undo.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the lines of a plan for keys, and collects its steps: in the file of the plan, and for one transaction. */
final class PlanSteps {
    private final Map<Action, Long> counts = new EnumMap<>(Action.class);
    private final List<Step> steps = new ArrayList<>();
    private final RequestSize transaction;
    private final boolean isDryRun;
    private PlanSize size = PlanSize.EMPTY;
    private long oversized;

    /** @param transaction the largest plan that {@link #writeAtOnce} can execute */
    PlanSteps(RequestSize transaction, boolean isDryRun) {
        this.transaction = transaction;
        this.isDryRun = isDryRun;
    }

    void add(PlanFile.Writer file, Action action, Difference difference) {
        counts.merge(action, 1L, Long::sum);
        if (!action.writes()) {
            return;
        }
        Step step = difference.undo();
        size = size.plus(step);
        oversized += PlanSize.EMPTY.plus(step).bytes() > RequestSize.DEFAULT.bytes() ? 1 : 0;
        if (isDryRun) {
            return;
        }
        if (fitsTransaction()) {
            steps.add(step);
        }
        try {
            file.add(step);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long count(Action action) {
        return counts.getOrDefault(action, 0L);
    }

    /** Returns a part of a summary, or nothing if no key has this action. */
    String ifAny(Action action, String text) {
        return count(action) == 0 ? "" : ", " + count(action) + text;
    }

    long writes() {
        return size.steps();
    }

    /** The number of writes that even alone exceed the default limit of a request. */
    long oversized() {
        return oversized;
    }

    boolean fitsTransaction() {
        return size.fits(transaction);
    }

    /** Executes all steps in one transaction, and returns its revision. */
    long writeAtOnce(ClusterKeys client) {
        steps.sort(Comparator.comparing(Step::grows)); // so that a quota that admits the result admits each step
        return client.writeOnce(steps).orElseThrow(() -> notAtomic("a key changed after the plan"));
    }

    static CommandFailure notAtomic(String reason) {
        return new CommandFailure(ExitCode.CONFLICT, "nothing was changed, because " + reason);
    }
}
