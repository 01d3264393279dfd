package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.LazyBytes;
import dev.paxoskv.node.statemachine.store.PinnedView;
import dev.paxoskv.node.statemachine.store.StateView;

/**
 * The complete state of a state machine after an applied slot: all versions, the counters, the session table. It never
 * changes. A state machine on a copy of it ({@link StateRestorer}) continues from there, with the same
 * {@link StateMachine#stateHash()} and {@link StateMachine#chainHash()}.
 *
 * <p>Thread-safe for reading. It uses space until it is closed: {@code StateStore.pin()}. The byte strings are shared
 * and must not be changed.
 */
public final class CapturedState implements AutoCloseable {
    private final PinnedView pinned;
    private final byte[] counters;
    private final LazyBytes sessions;
    private final LazyBytes authors;
    private final long appliedSlot;
    private final long revision;
    private final long compactRevision;

    CapturedState(
            PinnedView pinned,
            byte[] counters,
            LazyBytes sessions,
            LazyBytes authors,
            long appliedSlot,
            long revision,
            long compactRevision) {
        this.pinned = pinned;
        this.counters = counters;
        this.sessions = sessions;
        this.authors = authors;
        this.appliedSlot = appliedSlot;
        this.revision = revision;
        this.compactRevision = compactRevision;
    }

    /**
     * All versions.
     *
     * @throws IllegalStateException if this is closed
     */
    public StateView view() {
        return pinned.view();
    }

    /** The counters, as {@link StateRestorer#complete} expects them. */
    public byte[] counters() {
        return counters;
    }

    /** The sessions, leases, users, quotas, classes and times, in the form that {@link StateRestorer#complete} takes. */
    public byte[] sessions() {
        return sessions.get();
    }

    /** The length of {@link #sessions()}, without encoding them. */
    public int sessionBytes() {
        return sessions.length();
    }

    /** The authors of revisions, for {@link StateRestorer#addAuthors}; empty if none is known. */
    public byte[] authors() {
        return authors.get();
    }

    /** The last slot that was applied. */
    public long appliedSlot() {
        return appliedSlot;
    }

    /** The revision of the store. */
    public long revision() {
        return revision;
    }

    /** The lowest revision that can be read, 0 if nothing was compacted yet. */
    public long compactRevision() {
        return compactRevision;
    }

    /** Releases the state; no thread may be reading it. */
    @Override
    public void close() {
        pinned.close();
        sessions.get(); // releases the leases
    }
}
