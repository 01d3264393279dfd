package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A revision with many changes for a watcher that accepts it in parts. The client's interface requests the next part when
 * the client has read the previous one, so only one part is in memory.
 */
public final class LargeRevision {
    private static final long PART_BYTES = 1 << 20;

    private final Watcher watcher;
    private final long revision;
    private final CatchUp reader;
    private int nextSubRevision;
    private volatile boolean finished;

    LargeRevision(Watcher watcher, long revision, CatchUp reader) {
        this.watcher = watcher;
        this.revision = revision;
        this.reader = reader;
    }

    /** The watcher. */
    public Watcher watcher() {
        return watcher;
    }

    /** The revision. */
    public long revision() {
        return revision;
    }

    /** Whether the last part was read. */
    public boolean isFinished() {
        return finished;
    }

    /**
     * Reads the next part on another thread. After the last one, the watcher continues with the next revision.
     *
     * @param receiver receives the changes; the last part may be empty
     * @param failed called if the revision can no longer be read
     */
    public void read(Consumer<List<KeyChange>> receiver, Runnable failed) {
        reader.submit(() -> {
            List<KeyChange> part;
            try {
                part = nextPart(reader.view());
            } catch (RuntimeException unreadable) {
                failed.run();
                return;
            }
            receiver.accept(part);
            if (finished) {
                watcher.next = revision + 1;
                reader.add(watcher);
            }
        });
    }

    private List<KeyChange> nextPart(ReadView view) {
        if (revision < view.compactRevision()) {
            throw new IllegalStateException("revision " + revision + " was compacted");
        }
        List<KeyChange> part = new ArrayList<>();
        long bytes = 0;
        try (ReadView.Hold _ = view.hold()) {
            VersionCursor changes = view.changes(revision, nextSubRevision);
            while (bytes < PART_BYTES) {
                if (!changes.next() || changes.info().modRevision() != revision) {
                    finished = true;
                    return part;
                }
                nextSubRevision++;
                if (watcher.request().includes(changes.key(), changes.info().version() == 0)) {
                    KeyChange change = new KeyChange(changes.key(), changes.version());
                    change.readPrevious(watcher.request(), view);
                    part.add(change);
                    bytes += change.bytes();
                }
            }
        }
        return part;
    }
}
