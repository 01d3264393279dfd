package dev.paxoskv.node.api.rest;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets a node stop between two readiness probes. A kubelet also probes a pod that it is stopping, and reports each failure as
 * a warning. A usual stop takes less time than the two seconds between the probes of the operator's pods.
 *
 * <p>Thread-safe.
 */
@Singleton
public final class KubeletProbes {
    /** A stop does not wait for probes that are further apart. */
    private static final Duration LONGEST_PERIOD = Duration.ofSeconds(3);

    private final LongSupplier nanoTime;
    private long answered;
    private long lastNanos;

    KubeletProbes() {
        this(System::nanoTime);
    }

    KubeletProbes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void register(@Observes Router router) {
        router.get("/q/health/ready").order(CrossSiteGuard.ORDER - 1).handler(this::track);
    }

    private void track(RoutingContext routing) {
        String agent = routing.request().getHeader(HttpHeaderNames.USER_AGENT);
        if (agent != null && agent.startsWith("kube-probe/")) {
            routing.addEndHandler(_ -> answered());
        }
        routing.next();
    }

    synchronized void answered() {
        answered++;
        lastNanos = nanoTime.getAsLong();
        notifyAll();
    }

    /** Waits until the next probe is answered, if one is due soon. Returns whether there was one. */
    public synchronized boolean awaitNext() {
        long before = answered;
        try {
            while (before > 0 && answered == before) {
                long left = lastNanos + LONGEST_PERIOD.toNanos() - nanoTime.getAsLong();
                if (left <= 0) {
                    break;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return answered > before;
    }
}
