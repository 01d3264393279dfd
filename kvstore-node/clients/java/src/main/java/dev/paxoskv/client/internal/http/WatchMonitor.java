package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.PaxosKvException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.function.ToLongFunction;

/**
 * Notices that the member of a watch hangs or is cut off from the cluster. Such a member keeps the stream open, and the keys
 * seem not to change. Used by the thread of the watch.
 */
public final class WatchMonitor {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

    private final RestClient client;
    private final Duration interval;
    private final ToLongFunction<RestClient> revision;
    private boolean started;
    private boolean tokenRejected;
    private long expected;

    /**
     * Creates the checks for one watch.
     *
     * @param interval the silence after which the member is asked whether it is ready
     * @param revision returns the revision of the cluster with a linearizable read
     */
    public WatchMonitor(RestClient client, Duration interval, ToLongFunction<RestClient> revision) {
        this.client = client.hurried(CHECK_TIMEOUT);
        this.interval = interval;
        this.revision = revision;
    }

    Duration interval() {
        return interval;
    }

    void connected() {
        started = false;
        tokenRejected = false;
        expected = 0;
    }

    /** Throws if the member does not answer, or has no leader. Any other status can be that of a proxy without this path. */
    void silent(URI endpoint) throws IOException {
        int status;
        try {
            status = client.ask(endpoint, Call.get("/q/health/ready")).status();
        } catch (IOException e) {
            throw new IOException("the node does not answer: " + client.reason(e), e);
        }
        if (status == 503) {
            throw new IOException("the node is not ready");
        }
    }

    /**
     * Throws if the stream has not reached the revision that the cluster had at its previous report. This also works behind a
     * load balancer, where another member answers the check for readiness.
     */
    void progressed(long reached) throws IOException {
        if (reached < expected) {
            throw new IOException("the node is lagging: it has revision " + reached + " of " + expected);
        }
        try {
            expected = started ? revision.applyAsLong(client) : 0;
        } catch (PaxosKvException e) {
            // without a quorum, no other member has newer changes
        }
        started = true;
    }

    /** Whether the watch should try again. It does so once for a token, because the login may have a newer one. */
    boolean mayPass(Problem problem) {
        boolean rejectedBefore = tokenRejected;
        tokenRejected = problem.code().equals("invalid_token");
        return problem.status() >= 500 || problem.isPassing() || (tokenRejected && !rejectedBefore);
    }
}
