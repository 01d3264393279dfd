package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.platform.input.Visible;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Waits for the host names of nodes that have just started. A name server remembers for a while that a name did not exist.
 *
 * @param pause waits for the next attempt, or throws to end the wait
 */
record NewNames(Predicate<URI> resolves, Duration limit, Runnable pause) {
    /** The name server of Kubernetes remembers it for 30 seconds, and a JVM for 10 more. */
    private static final Duration LIMIT = Duration.ofSeconds(45);

    static NewNames inDns(Runnable pause) {
        return new NewNames(url -> !new InetSocketAddress(Endpoints.host(url), 0).isUnresolved(), LIMIT, pause);
    }

    /** Returns when one URL of each node resolves, or after the limit. */
    void await(List<List<URI>> nodes, Consumer<String> progress) {
        long end = System.nanoTime() + limit.toNanos();
        for (List<URI> urls : nodes) {
            if (isUnknown(urls)) {
                progress.accept("waiting up to " + Times.span(limit) + " for the host name of "
                        + Visible.line(urls.getFirst().toString()));
                while (System.nanoTime() - end < 0 && isUnknown(urls)) {
                    pause.run();
                }
            }
        }
    }

    private boolean isUnknown(List<URI> urls) {
        return !urls.isEmpty() && urls.stream().noneMatch(resolves);
    }
}
