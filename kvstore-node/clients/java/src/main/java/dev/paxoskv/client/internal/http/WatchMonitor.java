package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.TxnResult;
import java.io.IOException;
import java.time.Duration;
import java.util.function.ToLongFunction;

/**
 * Notices that the member of a watch hangs or is cut off from the cluster. Such a member keeps the stream open, and the keys
 * seem not to change. Used by the thread of the watch.
 */
public final class WatchMonitor {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

    private final RestClient client;
    private final Duration interval;
    private final ToLongFunction<RestClient> revision;
    private boolean started;
    private long highest;
    private long expected;
    private long waitedNanos;

    /**
     * Creates the checks for one watch.
     *
     * @param interval the silence after which the member is asked whether it is ready, and the time that it has to
     *     catch up
     * @param revision returns the revision of the cluster with a linearizable read
     */
    public WatchMonitor(RestClient client, Duration interval, ToLongFunction<RestClient> revision) {
        this.client = client;
        this.interval = interval;
        this.revision = revision;
    }

    /** Creates the usual checks. They read the first watched key, because the user may have no other permission. */
    public static WatchMonitor of(RestClient client, Bytes keyOrPrefix) {
        Call read = KeyCalls.peek(keyOrPrefix.size() == 0 ? Bytes.of(new byte[1]) : keyOrPrefix);
        return new WatchMonitor(
                client, CHECK_INTERVAL, used -> used.send(read, TxnResult.class).revision());
    }

    /** Returns the revision of the cluster before the watch starts. Fails like any read. */
    public long begin() {
        saw(revision.applyAsLong(client));
        return highest;
    }

    /** Notes that the cluster has reached a revision. */
    public void saw(long reached) {
        highest = Math.max(highest, reached);
    }

    /**
     * Returns the revision of the cluster, or 0 if it is unavailable.
     *
     * @throws CompactedException if it has fallen, which reveals another cluster even if the nodes send no id
     */
    public long sample() {
        long current;
        try {
            current = revision.applyAsLong(client.hurried(CHECK_TIMEOUT));
        } catch (PaxosKvException e) {
            return 0; // without a quorum, no other member has newer changes
        }
        if (current < highest) {
            throw new CompactedException(
                    "the revision has fallen from " + highest + " to " + current
                            + ", so this is another cluster; check the endpoints, and read the keys again",
                    0,
                    "compacted");
        }
        saw(current);
        return current;
    }

    Duration interval() {
        return interval;
    }

    /** Notes the start of a stream at a member with this revision, or 0 if that is unknown. */
    void connected(long ofMember) {
        started = false;
        expected = 0;
        if (ofMember != 0 && ofMember < highest) {
            var _ = sample();
        }
        saw(ofMember);
    }

    /** Throws if the member does not answer, or has no leader. Any other status can be that of a proxy without this path. */
    void silent(Route route) throws IOException {
        int status;
        try {
            status = client.hurried(CHECK_TIMEOUT)
                    .ask(route, ClusterCalls.NODE_READY, () -> {})
                    .status();
        } catch (IOException e) {
            throw new IOException("the node does not answer: " + client.reason(e), e);
        }
        if (status == 503) {
            throw new IOException("the node is not ready");
        }
    }

    /** Notes an event with changes. What follows it can be as old as it is. */
    void changed(long reached) {
        saw(reached);
        waitedNanos = 0;
    }

    /**
     * Throws if the stream stays behind the revision that the cluster had at an earlier report. This also works behind a load
     * balancer, where another member answers the check for readiness.
     *
     * <p>Only the time that the reader has waited for reports counts against the member. Those that a slow reader finds in its
     * buffers are old, and the changes behind them may be compacted at all members.
     *
     * @param nanos how long the reader has waited for this report
     */
    void progressed(long reached, long nanos) throws IOException {
        if (reached < expected) {
            waitedNanos += nanos;
            if (waitedNanos >= interval.toNanos()) {
                throw new IOException("the node is lagging: it has revision " + reached + " of " + expected);
            }
            return;
        }
        waitedNanos = 0;
        expected = started ? sample() : 0;
        started = true;
    }
}
