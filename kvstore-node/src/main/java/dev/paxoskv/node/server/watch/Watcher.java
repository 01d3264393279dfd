package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A watcher of a client. It belongs to one thread at a time: the feed while it is up to date, the reader of older changes
 * while it is lagging.
 */
public final class Watcher {
    private final WatchRequest request;
    private final WatchOutbox<?> outbox;
    private final Principal reader;
    private final long id;
    private final OpenWatchers open;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The users and roles that permitted the reader to read the keys when it got the last event. */
    private @Nullable AuthState permittedBy;

    private volatile @Nullable ErrorCode rejection;

    /** The first revision that it has not received. Not updated while it gets each revision. */
    long next;

    /** Its outbox got all its events up to this revision. */
    private volatile long complete;

    /** Its client would resume after this revision, or a later one. Only for the thread of its stream. */
    private long sent;

    /** Whether the feed has it. */
    volatile boolean inFeed;

    /** Whether it has offered no events since it fell behind. Guarded by its outbox. */
    boolean resumed;

    /** The first revision that its outbox has dropped; 0 if there is none, or it was rewound. Written with the outbox's lock. */
    private volatile long firstDropped;

    private volatile boolean canceled;

    private List<KeyChange> collected = new ArrayList<>();

    /** The revision of the last collected change, the start of its changes, and their size. */
    private long revision;

    private int revisionStart;
    private long revisionBytes;

    /** A revision that is not collected, because it is too large. */
    private long skipped;

    /**
     * An open watcher.
     *
     * @param reader the principal that receives the events
     * @param open counts the open watchers, this one included
     */
    Watcher(WatchRequest request, Principal reader, WatchOutbox<?> outbox, long id, OpenWatchers open) {
        this.open = open;
        this.request = request;
        this.reader = reader;
        this.outbox = outbox;
        this.id = id;
        next = request.revision();
        sent = next - 1;
    }

    /** The request that describes the watch. */
    public WatchRequest request() {
        return request;
    }

    /** Its approximate memory. */
    public long bytes() {
        return OpenWatchers.bytesOf(request);
    }

    /** The number that the client has for it. */
    public long id() {
        return id;
    }

    WatchOutbox<?> outbox() {
        return outbox;
    }

    /** Whether it gets no more events. */
    public boolean isClosed() {
        return closed.get();
    }

    /** Whether its client has given it up, and wants none of its items that still wait. */
    public boolean isCanceled() {
        return canceled;
    }

    void cancel() {
        canceled = true;
        close();
    }

    /** Returns whether it was open. */
    boolean close() {
        boolean first = closed.compareAndSet(false, true);
        if (first) {
            open.remove(request);
        }
        return first;
    }

    void endCompacted(long compactRevision) {
        if (close()) {
            outbox.canceled(this, compactRevision, "");
        }
    }

    void end(String reason) {
        if (close()) {
            outbox.canceled(this, 0, reason);
        }
    }

    /** Why the reader may not read the keys any more; null if that is not why the watcher ended. */
    public @Nullable ErrorCode rejection() {
        return rejection;
    }

    /** Whether the reader may read the keys in a view. If not, the watcher ends. */
    boolean isPermitted(ReadView view) {
        AuthState auth = view.auth();
        if (auth == permittedBy) {
            return true;
        }
        ErrorCode found = view.as(reader).authorization().checkRead(request.from(), request.to());
        if (found != null) {
            rejection = found;
            end(found.message());
            return false;
        }
        permittedBy = auth;
        return true;
    }

    boolean wants(long revision, boolean deletion) {
        return revision >= next && revision != skipped && (deletion ? request.deletes() : request.puts());
    }

    /** Its outbox gets the events of these revisions. */
    void delivered(long first, long last) {
        assert first > complete && first >= request.revision()
                : "a watcher gets revision " + first + " after " + complete;
        complete = last;
    }

    /** Its outbox has dropped its events from this revision on. */
    void dropped(long first) {
        firstDropped = first;
    }

    /** Whether it must be rewound before its client gets further events or progress. */
    boolean hasGap() {
        return firstDropped != 0;
    }

    /** Goes back to the first dropped event, if there is one. No scan may have the watcher. */
    void rewind() {
        if (hasGap() && !isClosed()) {
            next = firstDropped;
            complete = next - 1;
            firstDropped = 0;
        }
    }

    /** Its client is told that no event up to this revision follows. */
    void progressed(long reached) {
        complete = Math.max(complete, reached);
    }

    /** Its stream has sent these changes. */
    public void sent(List<KeyChange> changes) {
        sent = changes.getLast().version().modRevision();
    }

    long lastSent() {
        return sent;
    }

    /** Whether its outbox got all its events up to a revision that the feed has passed on, and nothing as new as that. */
    boolean isQuietAt(long reached) {
        return !hasGap() && inFeed && !isClosed() && complete < reached;
    }

    /** Adds a change of the current revisions. Returns whether it is the first one. */
    boolean collect(KeyChange change) {
        long changed = change.version().modRevision();
        if (changed != revision) {
            revision = changed;
            revisionStart = collected.size();
            revisionBytes = 0;
        }
        collected.add(change);
        change.collected();
        revisionBytes += change.bytes();
        return collected.size() == 1;
    }

    /** The size of the collected changes of the last revision. */
    long revisionBytes() {
        return revisionBytes;
    }

    /**
     * Drops the collected changes of the last revision, and ignores further ones.
     *
     * @return the size of the changes that no other watcher has collected
     */
    long skipRevision() {
        List<KeyChange> dropped = collected.subList(revisionStart, collected.size());
        long bytes = 0;
        for (KeyChange change : dropped) {
            int before = change.collectedBytes();
            change.skipped();
            bytes += before - change.collectedBytes();
        }
        dropped.clear();
        skipped = revision;
        return bytes;
    }

    /** Returns the collected changes, and starts a new collection. */
    List<KeyChange> takeCollected() {
        List<KeyChange> taken = collected;
        collected = new ArrayList<>();
        revision = 0;
        skipped = 0;
        return taken;
    }
}
