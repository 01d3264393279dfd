package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.service.Services;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps the readiness probes of a kubelet from failing in normal operation, because it reports each failure as a warning.
 *
 * <p>A probe waits for a moment while a serving node has no leader, as the requests of clients do. And a node stops right after
 * a probe, because a kubelet also probes a pod that it is stopping. A usual stop takes less time than the two seconds between
 * the probes of the operator's pods.
 *
 * <p>Thread-safe.
 */
@Singleton
public final class KubeletProbes {
    /** A stop does not wait for probes that are further apart. */
    private static final Duration LONGEST_PERIOD = Duration.ofSeconds(3);

    private static final int WAIT_STEP_MILLIS = 100;
    private static final int WAIT_STEPS = 15;

    private final BooleanSupplier isRecovering;
    private final LongSupplier nanoTime;
    private long answered;
    private long lastNanos;

    @Inject
    KubeletProbes(Services services) {
        this(() -> isRecovering(services.status()), System::nanoTime);
    }

    KubeletProbes(BooleanSupplier isRecovering, LongSupplier nanoTime) {
        this.isRecovering = isRecovering;
        this.nanoTime = nanoTime;
    }

    private static boolean isRecovering(NodeStatus status) {
        return status.state() == NodeStatus.State.SERVING && !status.isReady();
    }

    void track(RoutingContext routing) {
        if (isProbe(routing.request())) {
            routing.addEndHandler(_ -> answered());
            whenSettled(routing.vertx(), WAIT_STEPS, routing::next);
        } else {
            routing.next();
        }
    }

    private static boolean isProbe(HttpServerRequest request) {
        if (!"/q/health/ready".equals(request.path())) {
            return false;
        }
        String agent = request.getHeader(HttpHeaderNames.USER_AGENT);
        return agent != null && agent.startsWith("kube-probe/");
    }

    /** Runs the answer when the node is not recovering, or after this many steps. */
    void whenSettled(Vertx vertx, int steps, Runnable answer) {
        if (steps > 0 && isRecovering.getAsBoolean()) {
            vertx.setTimer(WAIT_STEP_MILLIS, _ -> whenSettled(vertx, steps - 1, answer));
        } else {
            answer.run();
        }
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
