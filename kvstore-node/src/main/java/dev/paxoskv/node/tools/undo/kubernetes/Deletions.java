package dev.paxoskv.node.tools.undo.kubernetes;

import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds where the latest deletion of a target began, in a part of the history of its key. */
public final class Deletions {
    private enum Change {
        WRITTEN,
        MARKED,
        REMOVED
    }

    private final NamespaceOrCrd target;
    private final NavigableMap<Long, Change> changes = new TreeMap<>();

    public Deletions(NamespaceOrCrd target) {
        this.target = target;
    }

    /**
     * Takes a change, in any order.
     *
     * @param value null if the key was deleted
     * @throws Refusal if the value does not show whether it is marked for deletion
     */
    public void changed(long revision, byte @Nullable [] value) {
        StoredObject object = value == null ? null : target.read(value);
        if (object != null && !object.isReadable()) {
            throw new Refusal("the value of " + target + " is encrypted or unreadable, so it does not show when its"
                    + " deletion began. Give a point before that with --to");
        }
        changes.put(
                revision, object == null ? Change.REMOVED : object.isTerminating() ? Change.MARKED : Change.WRITTEN);
    }

    /** Whether the target is missing or terminating after the last change. */
    public boolean endsDeleted() {
        return !changes.isEmpty() && changes.lastEntry().getValue() != Change.WRITTEN;
    }

    /** The revision before that deletion. If it began before the first change, the target is terminating there too. */
    public OptionalLong lastGoodRevision() {
        OptionalLong found = OptionalLong.empty();
        for (Map.Entry<Long, Change> each : changes.descendingMap().entrySet()) {
            if (found.isPresent() && each.getValue() != Change.MARKED) {
                break;
            }
            found = each.getValue() == Change.WRITTEN ? found : OptionalLong.of(each.getKey() - 1);
        }
        return found;
    }
}
