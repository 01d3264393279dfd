package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A write or a deletion of a key.
 *
 * @param subRevision its position among the changes of its revision
 */
public record Change(byte[] key, Origin origin, int subRevision, boolean isDeletion, Previous previous) {
    /** The order in a {@link Segment}. */
    public static final Comparator<Change> BY_KEY =
            Comparator.comparing(Change::key, Keys.ORDER).thenComparingLong(Change::revision);

    /** The order in which changes happened. */
    static final Comparator<Change> BY_TIME =
            Comparator.comparingLong(Change::revision).thenComparingInt(Change::subRevision);

    /** What a change has replaced. It is read on demand, because that can take a read of the disk. */
    public interface Previous {
        /** Returns null if the key did not exist. */
        @Nullable OldValue read(boolean withValue);
    }

    public long revision() {
        return origin.revision();
    }
}
