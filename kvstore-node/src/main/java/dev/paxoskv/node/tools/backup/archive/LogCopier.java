package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.platform.input.Times;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies the log of a cluster to its archive. It keeps nothing that the archive does not tell, so after a failure a new
 * copier takes its place, as after a crash. Used by one thread.
 */
final class LogCopier {
    private static final long HEAD_EVERY_MILLIS = 10_000;

    private final ArchiveFiles files;
    private final ArchiveSource source;
    private final Clock clock;
    private final Consumer<String> events;
    private final ClusterTime clusterTime;
    private final boolean inBucket;
    private final ClockWatch clocks;
    private long stored;
    private String link = "";
    private long needsSnapshotAt;
    private long millis;
    private Head head;
    private long headWritten;

    /**
     * How far the copy is.
     *
     * @param slot the last slot in the archive
     * @param millis the time up to which it has all writes
     * @param behind the number of slots that the cluster has beyond it
     * @param needsSnapshotAt the log can only be replayed on a snapshot of this slot or a later one
     */
    record Position(long slot, long millis, long behind, long needsSnapshotAt) {}

    /**
     * Continues an archive, or begins one after the slots that the cluster has applied.
     *
     * @param clusterTime receives the time of each member that was read, even if its page cannot be stored
     * @throws ArchiveException if the archive has another history
     */
    LogCopier(
            ArchiveFiles files,
            ArchiveSource source,
            Clock clock,
            Consumer<String> events,
            ClusterTime clusterTime,
            boolean inBucket)
            throws IOException {
        this.clusterTime = clusterTime;
        this.inBucket = inBucket;
        this.files = files;
        this.source = source;
        this.clock = clock;
        this.events = events;
        Catalog catalog = Catalog.of(files);
        clocks = new ClockWatch(catalog);
        head = catalog.head();
        headWritten = inBucket ? head.millis() : 0;
        stored = catalog.resumeAfter();
        needsSnapshotAt =
                catalog.skips().stream().mapToLong(Part.Skip::last).max().orElse(0);
        if (head.slot() > stored && source.status().appliedSlot() < head.slot()) {
            throw otherHistory();
        }
        if (stored == 0) {
            skipTo(source.status().appliedSlot());
        } else if (!catalog.chain().isEmpty() && catalog.chain().getLast().last() == stored) {
            continueAfter(catalog.chain().getLast());
        }
    }

    private void continueAfter(Part.Segment newest) throws IOException {
        try {
            link = files.read(newest).link(stored);
        } catch (ArchiveException damage) {
            events.accept(damage.getMessage() + ". Later points need a new snapshot");
            needsSnapshotAt = stored;
            return;
        }
        List<Entry> entries = read(stored).entries();
        if (!entries.isEmpty() && !link.equals(LogSegment.link(stored, entries.getFirst()))) {
            throw otherHistory();
        }
    }

    /** Copies the next page. */
    Position copy() throws IOException {
        long asked = clock.millis();
        LogPage page = read(stored + 1);
        if (page.isGone()) {
            events.accept("no member has log index " + (stored + 1) + " any more: the archive has a gap until the next"
                    + " snapshot is stored");
            skipTo(page.appliedSlot());
        } else if (!page.entries().isEmpty()) {
            store(page);
        }
        boolean due = (!inBucket && stored > head.slot()) || Math.abs(asked - headWritten) >= HEAD_EVERY_MILLIS;
        if (due && stored >= head.slot()) { // a head that is further on is the only sign of lost segments
            head = new Head(stored, stored >= page.appliedSlot() ? Math.min(asked, page.millis()) : head.millis());
            if (inBucket) {
                new Heads(files).putHourly(head, asked);
            } else {
                new Heads(files).putSingle(head);
            }
            headWritten = asked;
            millis = Math.max(millis, head.millis());
        }
        millis = Math.min(millis, clock.millis());
        return new Position(stored, millis, Math.max(0, page.appliedSlot() - stored), needsSnapshotAt);
    }

    private LogPage read(long from) throws IOException {
        long asked = clock.millis();
        LogPage page = source.read(from);
        if (page.appliedSlot() < stored) {
            throw otherHistory();
        }
        clusterTime.read(page.millis(), asked, clock.millis());
        return page;
    }

    private ArchiveException otherHistory() {
        return new ArchiveException("the archive of cluster " + files.cluster() + " has log entries that this cluster"
                + " does not have. Was another cluster created with the same id? Use another location");
    }

    private void skipTo(long slot) throws IOException {
        assert slot >= stored : "the end of the archive never moves back";
        files.mark(new Part.Skip(stored + 1, slot));
        stored = slot;
        needsSnapshotAt = slot;
        link = "";
    }

    /** Doubts come first: a reader must not find a wrong time without them. */
    private void store(LogPage page) throws IOException {
        assert page.fromSlot() == stored + 1 : "a segment begins after the last one";
        LogSegment segment = new LogSegment(files.cluster(), stored + 1, link, page.entries(), page.chainHashes());
        long now = clock.millis();
        for (long slot = segment.first(); slot <= segment.last(); slot++) {
            if (segment.entry(slot) instanceof Entry.Batch batch && batch.stamp() != null) {
                watch(slot, batch.stamp(), now + clusterTime.lead());
            }
        }
        long stamp = files.put(segment).millis();
        if (stamp != 0 && segment.last() >= page.appliedSlot()) {
            clusterTime.accept(stamp, now);
        }
        millis = Math.max(millis, stamp);
        stored = segment.last();
        link = segment.link(stored);
    }

    private void watch(long slot, Stamp stamp, long now) throws IOException {
        Optional<Part.Doubt> doubt = clocks.next(slot, stamp, slot > head.slot() ? head.millis() : 0, now);
        if (doubt.isPresent()) {
            files.mark(doubt.get());
            events.accept("a clock jumped: points between "
                    + Times.local(doubt.get().fromMillis()) + " and "
                    + Times.local(doubt.get().toMillis()) + " can only be restored by revision");
        }
    }
}
