package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A key whose value or lease differs between two states.
 *
 * @param before the key in the older state, or {@linkplain Selection#followsDeletions before its deletion}; null if it did not exist
 * @param after the key in the newer state; null if it does not exist
 * @param superseded whether only some changes are undone, and another one has written or deleted this key last
 * @param isErased whether the value of one state is erased, and therefore empty here
 * @param origin of the last change up to the newer state
 */
public record Difference(
        @Nullable KeyValue before, @Nullable KeyValue after, boolean superseded, boolean isErased, Origin origin) {
    /** Creates a difference of which only the two states are known. */
    public Difference(@Nullable KeyValue before, @Nullable KeyValue after) {
        this(before, after, false, false, Origin.UNKNOWN);
    }

    /** Returns null if the two states are known to be the same. */
    public static @Nullable Difference of(
            @Nullable OldValue older, @Nullable OldValue newer, boolean superseded, Origin origin) {
        KeyValue before = older == null ? null : older.entry();
        KeyValue after = newer == null ? null : newer.entry();
        boolean isErased = (older != null && older.isErased()) || (newer != null && newer.isErased());
        boolean differs = isErased || ((before != null || after != null) && !isSame(before, after));
        return differs ? new Difference(before, after, superseded, isErased, origin) : null;
    }

    public Difference madeBy(Origin change) {
        return new Difference(before, after, superseded, isErased, change);
    }

    /** What happened to the key since the older state. */
    public enum Kind {
        CREATED,
        CHANGED,
        DELETED
    }

    /** What a revert does with a key. */
    public enum Action {
        RESTORE,
        RESET,
        DELETE,
        /** Nothing, because of a lease. */
        SKIP,
        /** Nothing, because of a later write. */
        KEEP,
        /** Nothing, because a value is erased. */
        ERASED;

        public boolean writes() {
            return this == RESTORE || this == RESET || this == DELETE;
        }

        /** The name in plans and in the REST API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Merges two states, with one key of each in memory. Revisions are not compared, so a key that got its old value
     * back is no difference.
     *
     * @param older keys in ascending order, like {@code newer}
     */
    public static void between(Iterator<KeyValue> older, Iterator<KeyValue> newer, Consumer<Difference> receiver) {
        KeyValue before = next(older);
        KeyValue after = next(newer);
        while (before != null || after != null) {
            int order = before == null ? 1 : after == null ? -1 : Keys.compare(before.key(), after.key());
            if (order != 0 || !isSame(before, after)) {
                receiver.accept(new Difference(order <= 0 ? before : null, order >= 0 ? after : null));
            }
            before = order <= 0 ? next(older) : before;
            after = order >= 0 ? next(newer) : after;
        }
    }

    private static @Nullable KeyValue next(Iterator<KeyValue> keys) {
        return keys.hasNext() ? keys.next() : null;
    }

    private static boolean isSame(@Nullable KeyValue a, @Nullable KeyValue b) {
        return a != null && b != null && a.lease() == b.lease() && Arrays.equals(a.value(), b.value());
    }

    public byte[] key() {
        return Objects.requireNonNull(before == null ? after : before).key();
    }

    long bytes() {
        return (long) key().length
                + (before == null ? 0 : before.value().length)
                + (after == null ? 0 : after.value().length);
    }

    public Kind kind() {
        return before == null ? Kind.CREATED : after == null ? Kind.DELETED : Kind.CHANGED;
    }

    /** Decides for the command line, the REST API and the console. */
    public Action action(boolean includeLeased) {
        if (isErased) {
            return Action.ERASED;
        }
        if (superseded) {
            return Action.KEEP;
        }
        if (hasLease() && !includeLeased) {
            return Action.SKIP;
        }
        return switch (kind()) {
            case CREATED -> Action.DELETE;
            case CHANGED -> Action.RESET;
            case DELETED -> Action.RESTORE;
        };
    }

    /** Whether the key has a lease in either state. A revert of it could revive a lock, or take one from its owner. */
    private boolean hasLease() {
        return (before != null && before.lease() != 0) || (after != null && after.lease() != 0);
    }

    /** Returns the write that undoes this difference. */
    public Step undo() {
        boolean grows = before != null && (after == null || before.value().length > after.value().length);
        return new Step(key(), before == null ? null : before.value(), after == null ? 0 : after.modRevision(), grows);
    }
}
