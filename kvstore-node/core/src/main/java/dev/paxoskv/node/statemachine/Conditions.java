package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.List;

/** Evaluates the conditions of transactions. */
final class Conditions {

    private final StateView view;
    private final CommandBudget budget;
    private boolean exhausted;

    Conditions(StateView view, CommandBudget budget) {
        this.view = view;
        this.budget = budget;
    }

    /** Whether the limits were exceeded: then results are invalid. */
    boolean exhausted() {
        return exhausted;
    }

    /** Returns whether all conditions hold. */
    boolean hold(List<Compare> compares) {
        for (Compare compare : compares) {
            if (exhausted || !holds(compare)) {
                return false;
            }
        }
        return true;
    }

    private boolean holds(Compare compare) {
        if (KeyRange.isSingle(compare.rangeEnd())) {
            return holdsForKey(compare);
        }
        KeyRange keys = KeyRange.of(compare.key(), compare.rangeEnd());
        VersionCursor cursor = view.range(keys.from(), keys.to());
        if (!cursor.next()) {
            return compare.holdsForMissingKey();
        }
        do {
            if (!budget.examine(cursor)) {
                exhausted = true;
                return false;
            }
            if (!compare.holdsFor(cursor)) {
                return false;
            }
        } while (cursor.next());
        return true;
    }

    private boolean holdsForKey(Compare compare) {
        if (compare.target() == Compare.Target.VALUE) {
            Version version = view.get(compare.key());
            return version != null && examine(version.info()) && compare.holdsFor(version);
        }
        VersionInfo info = view.info(compare.key());
        return info == null ? compare.holdsForMissingKey() : examine(info) && compare.holdsFor(info);
    }

    private boolean examine(VersionInfo version) {
        exhausted = !budget.examineValue(version);
        return !exhausted;
    }
}
