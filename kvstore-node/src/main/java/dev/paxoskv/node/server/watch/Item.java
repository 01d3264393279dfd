package dev.paxoskv.node.server.watch;

import java.util.List;

/**
 * An item for a client, in the order of its {@link WatchOutbox}.
 *
 * @param <M> the messages that the client's interface adds itself
 */
public sealed interface Item<M> {

    /**
     * Changes for a watcher: all changes that it wants of one or more whole revisions.
     *
     * @param changes in the order in which they were made; at least one
     * @param revision with these changes, the watcher has all events up to this revision; some clients resume after it
     */
    record Events<M>(Watcher watcher, List<KeyChange> changes, long revision) implements Item<M> {}

    /** A revision that comes in parts. Nothing else may be sent before its last part. */
    record Large<M>(LargeRevision revision) implements Item<M> {}

    /**
     * The watcher gets no more events.
     *
     * @param compactRevision the compacted revision, if the watcher's next revision is below it; else 0
     * @param reason any other reason; empty if the revision is compacted
     */
    record Canceled<M>(Watcher watcher, long compactRevision, String reason) implements Item<M> {}

    /**
     * The response to a request.
     *
     * @param revision the watchers have all events up to this revision; 0 if one of them is lagging
     */
    record Progress<M>(ProgressRequest request, long revision) implements Item<M> {}

    /** A message of the client's interface. */
    record Message<M>(M message) implements Item<M> {}

    /** This node is no longer serving watchers. The client can continue at another one. */
    record End<M>() implements Item<M> {}
}
