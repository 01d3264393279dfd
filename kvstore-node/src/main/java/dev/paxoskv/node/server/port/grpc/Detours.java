package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the {@link GoClient} to another member while this one has an obstacle. The services send back the unary calls, because
 * they know which have had no effect. This class rejects new streams, and ends the open ones when the state is stale.
 *
 * <p>A node that is cut off cannot tell whether the cluster works without it. But if a call keeps returning, its client has found
 * no other member. The call then stays, and waits or fails like that of any other client.
 *
 * <p>This interceptor must directly follow {@link CallLimits}.
 */
public final class Detours implements ServerInterceptor {
    /** With three endpoints, one call in 59,000 returns so often by chance. The client gives up after 100 attempts. */
    static final int MOST_DETOURS = 10;

    /** A client takes its endpoints in turn, so without other calls, a request returns only after it has tried all of them. */
    private static final int MOST_DETOURS_OF_ONLY_CALL = 2;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** Long enough to tell the deadline of a returning call from that of an equal new one. */
    private static final long SHORTEST_PAUSE_MILLIS = 2 * ReturningCalls.JITTER.toMillis();

    private static final long LONGEST_PAUSE_MILLIS = 60;

    /** The client opens a keepalive stream again at a fixed interval. Beside other periodic calls, it could always get here. */
    private static final long LONGEST_KEEP_ALIVE_PAUSE_MILLIS = 300;

    private final BooleanSupplier isObstructed;
    private final BooleanSupplier isStale;
    private final ReturningCalls returning = new ReturningCalls();
    private final LoneConnections lone = new LoneConnections();
    private final Set<LimitedCall<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private final Set<LimitedCall<?, ?>> stayingStreams = ConcurrentHashMap.newKeySet();

    /**
     * Starts to check the open streams.
     *
     * @param isObstructed whether the node cannot make progress, while other members may
     * @param isStale whether that has lasted for so long that streams must end
     */
    public Detours(BooleanSupplier isObstructed, BooleanSupplier isStale, ScheduledExecutorService timer) {
        this.isObstructed = isObstructed;
        this.isStale = isStale;
        var _ = PeriodicTasks.repeatOn(timer, "detours", CHECK_INTERVAL, this::check);
    }

    private void check() {
        returning.forgetOld(System.nanoTime());
        lone.forgetOld(System.nanoTime());
        if (isStale.getAsBoolean()) {
            streams.stream().filter(LimitedCall::isMovable).forEach(stream -> stream.reject(EtcdErrors.NOT_SERVING));
        } else if (!isObstructed.getAsBoolean()) {
            // at the next obstacle, their clients may find another member
            List<LimitedCall<?, ?>> stayed = List.copyOf(stayingStreams);
            stayed.forEach(stayingStreams::remove);
            stayed.forEach(stream -> stream.movable(true));
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        LimitedCall<Q, A> limited = (LimitedCall<Q, A>) call;
        if (!limited.isMovable()) {
            return next.startCall(call, headers);
        }
        Deadline deadline = Context.current().getDeadline();
        if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                @Override
                public void onMessage(Q request) {
                    if (isObstructed.getAsBoolean()) {
                        decide(limited, request.hashCode(), deadline);
                    }
                    super.onMessage(request);
                }
            };
        }
        if (isObstructed.getAsBoolean()) {
            decide(limited, 0, deadline);
            if (limited.isMovable()) {
                limited.reject(EtcdErrors.NOT_SERVING);
                return new ServerCall.Listener<>() {};
            }
            add(stayingStreams, limited);
        }
        add(streams, limited);
        return next.startCall(call, headers);
    }

    private static void add(Set<LimitedCall<?, ?>> open, LimitedCall<?, ?> stream) {
        open.add(stream);
        stream.scope().onEnd(() -> open.remove(stream));
    }

    /** Lets a call stay if it, or others of its connection, have returned too often. Otherwise, counts it if it is sent back. */
    private void decide(LimitedCall<?, ?> call, int requestHash, @Nullable Deadline deadline) {
        String method = call.getMethodDescriptor().getFullMethodName();
        ReturningCalls.Call attempt = new ReturningCalls.Call(call.connection(), method, requestHash);
        long now = System.nanoTime();
        long end = deadline == null ? ReturningCalls.NO_DEADLINE : now + deadline.timeRemaining(TimeUnit.NANOSECONDS);
        int detours = returning.arrived(attempt, end, now);
        boolean isOnlyCall =
                call.getMethodDescriptor().getType().serverSendsOneMessage() && !returning.hasAnyOf(call.connection());
        if (lone.contains(call.connection(), now)) {
            call.movable(false);
        } else if (detours >= (isOnlyCall ? MOST_DETOURS_OF_ONLY_CALL : MOST_DETOURS)) {
            lone.stayed(call.connection(), now);
            call.movable(false);
        } else {
            // counted after the pause, or an equal new call could be taken for its return
            call.whenSentBack(
                    detours == 0 ? Duration.ZERO : pause(method),
                    () -> returning.sentBack(attempt, end, detours + 1, System.nanoTime()));
        }
    }

    /** The client pauses only after it has tried a majority of its endpoints. */
    private static Duration pause(String method) {
        long longest = method.equals(GoClient.KEEP_ALIVE) ? LONGEST_KEEP_ALIVE_PAUSE_MILLIS : LONGEST_PAUSE_MILLIS;
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(SHORTEST_PAUSE_MILLIS, longest));
    }
}
