package dev.paxoskv.node.data.storage.mvstore.journal;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The journal's files that are in use, oldest first. Thread-safe, without a lock that an append could wait for. */
public final class Segments {
    private final ConcurrentSkipListMap<Long, Segment> byBase = new ConcurrentSkipListMap<>();

    void add(Segment segment) {
        byBase.put(segment.base(), segment);
    }

    boolean isEmpty() {
        return byBase.isEmpty();
    }

    public Segment first() {
        return byBase.firstEntry().getValue();
    }

    public Segment last() {
        return byBase.lastEntry().getValue();
    }

    public Collection<Segment> all() {
        return byBase.values();
    }

    /** Returns the file with this journal position, or null if it is no longer in use. */
    @Nullable Segment at(long position) {
        Map.Entry<Long, Segment> found = byBase.floorEntry(position);
        return found == null || position >= found.getValue().limit() ? null : found.getValue();
    }

    /**
     * Removes and returns the first file if it has no data from this position on; otherwise returns null. The last file
     * stays.
     */
    @Nullable Segment removeFirstBelow(long position) {
        Segment first = first();
        boolean isNeeded = first.equals(last()) || first.limit() > position;
        return isNeeded ? null : byBase.remove(first.base());
    }
}
