package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.store.VersionCursor;
import org.jspecify.annotations.Nullable;

/**
 * What a plan needs of the changes of one key: the last one, and the first of the newest <em>run</em>, which is a series of
 * selected changes without another change between them. It takes the changes in their order.
 */
final class Trail {
    private @Nullable Change runStart;
    private @Nullable Change last;
    private boolean endsSelected;

    /** The first change after the newer state. */
    private @Nullable Change next;

    /** Takes a change from a segment. */
    void add(Change change, Comparison plan) {
        if (change.revision() <= plan.newer()) {
            add(change, plan.selection().undoes(change.origin()), plan.selection());
        } else if (next == null) {
            next = change;
        }
    }

    private void add(Change change, boolean isSelected, Selection selection) {
        if (isSelected && (!endsSelected || selection.followsDeletions())) {
            runStart = change;
        }
        last = change;
        endsSelected = isSelected;
    }

    /** Adds the changes that the store has, and returns how the key differs; null if it does not, or is not selected. */
    @Nullable Difference difference(byte[] key, Comparison plan, History history) {
        addStored(key, plan, history);
        if (runStart == null || last == null || (plan.selection().onlyDeleted() && !last.isDeletion())) {
            return null;
        }
        return Difference.of(
                history.previousOf(runStart, true),
                newer(key, plan, history, true),
                !endsSelected,
                history.shown(last.origin()));
    }

    /** Returns the key in the newer state; null if it does not exist there. */
    @Nullable OldValue newer(byte[] key, Comparison plan, History history, boolean withValue) {
        return next != null
                ? history.previousOf(next, withValue)
                : history.stored(key, Math.max(plan.newer(), history.boundary()), withValue);
    }

    /** The store lists versions backwards, and reads each value. So this visits only those that matter. */
    private void addStored(byte[] key, Comparison plan, History history) {
        long floor = Math.max(plan.older(), history.boundary());
        VersionCursor versions = history.versions(key, plan.newer());
        if (!versions.next() || versions.info().modRevision() <= floor) {
            return;
        }
        Selection selection = plan.selection();
        Change newest = history.changeAt(versions, 0);
        if (selection.author() != null) {
            addNewestRun(newest, versions, floor, selection, history);
        } else if (!selection.followsDeletions()
                && (selection.undoes(newest.origin()) || history.lastChange(key, selection.lastUndone()) > floor)) {
            add(
                    new Change(key, newest.origin(), 0, false, withValue -> history.stored(key, floor, withValue)),
                    true,
                    selection);
        }
        add(newest, selection.undoes(newest.origin()), selection);
    }

    private void addNewestRun(Change newest, VersionCursor older, long floor, Selection selection, History history) {
        Change start = selection.undoes(newest.origin()) ? newest : null;
        while (older.next() && older.info().modRevision() > floor) {
            Change change = history.changeAt(older, 0);
            if (selection.undoes(change.origin())) {
                start = change;
            } else if (start != null) {
                add(change, false, selection);
                break;
            }
        }
        if (start != null) {
            add(start, true, selection);
        }
    }
}
