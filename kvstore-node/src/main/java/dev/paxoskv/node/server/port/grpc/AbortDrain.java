package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.admission.CallKind;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.service.Following;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes clients connect again after an aborted cut-over, because a connection outlives the redirect that led it here from etcd.
 * That applies to each connection from before the abort. The redirect may be removed later, so it also applies to a newer one
 * whose write or renewal is rejected. Calls finish, except for streams that clients resume. Thread-safe.
 *
 * <p>No interceptor between {@link CallLimits} and this one may wrap the call.
 */
public final class AbortDrain implements ServerInterceptor {
    /** Also lets a client get the GOAWAY before its streams end. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private static final String DISCOVERY = "etcdserverpb.Cluster/MemberList";
    private static final Set<String> RESUMABLE =
            Set.of("etcdserverpb.Watch/Watch", "etcdserverpb.Lease/LeaseKeepAlive", "v3electionpb.Election/Observe");
    private static final Status ABORTED =
            Status.UNAVAILABLE.withDescription("a cut-over from etcd was aborted; connect again");

    private final Supplier<OptionalLong> aborts;
    private final Map<ClientConnection, Client> clients = new ConcurrentHashMap<>();

    /** @param aborts the number of aborted attempts; empty in a live cluster */
    public AbortDrain(Supplier<OptionalLong> aborts) {
        this.aborts = aborts;
    }

    /** Call it for each accepted connection, so that idle ones leave too. */
    public void accepted(Channel channel) {
        aborts.get()
                .ifPresent(count -> channel.pipeline().addLast(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel registered) {
                        var _ = track(ClientConnection.of(registered), count);
                    }
                }));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        OptionalLong count = aborts.get();
        LimitedCall<Q, A> limited = (LimitedCall<Q, A>) call;
        if (count.isPresent() && !track(limited.connection(), count.getAsLong()).admit(limited)) {
            call.close(ABORTED, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return next.startCall(call, headers);
    }

    /** On the event loop of the connection. */
    private Client track(ClientConnection connection, long count) {
        Client client = clients.get(connection);
        if (client == null) {
            client = new Client(connection, count);
            clients.put(connection, client);
            connection.scope().onEnd(() -> clients.remove(connection));
            client.poll();
        }
        return client;
    }

    /** One connection. */
    private final class Client {
        private final ClientConnection connection;
        private final long earlierAborts;
        private final Set<LimitedCall<?, ?>> streams = ConcurrentHashMap.newKeySet();
        private final AtomicBoolean leaving = new AtomicBoolean();
        private volatile boolean usesEtcdApi;

        Client(ClientConnection connection, long earlierAborts) {
            this.connection = connection;
            this.earlierAborts = earlierAborts;
        }

        /** Returns false for a call that would give a leaving client the addresses of this cluster. */
        boolean admit(LimitedCall<?, ?> call) {
            usesEtcdApi = true;
            leaveIfAbortsExceed(earlierAborts);
            String method = call.getMethodDescriptor().getFullMethodName();
            if (RESUMABLE.contains(method)) {
                streams.add(call);
                call.scope().onEnd(() -> streams.remove(call));
            }
            call.beforeClose(status -> {
                if (Following.REJECTION.equals(status.getDescription())) {
                    leaveIfAbortsExceed(0);
                }
            });
            return !(leaving.get() && method.equals(DISCOVERY));
        }

        void poll() {
            leaveIfAbortsExceed(earlierAborts);
            if (!leaving.get()) {
                scheduleUnlessLive(this::poll);
            }
        }

        private void leaveIfAbortsExceed(long count) {
            if (aborts.get().orElse(0) > count && leaving.compareAndSet(false, true)) {
                connection.later(this::askToLeave);
            }
        }

        /** Repeats itself, because a connection may still be starting, or busy. */
        private void askToLeave() {
            connection.goAway();
            scheduleUnlessLive(() -> {
                if (usesEtcdApi && !connection.isMultiplexed() && isIdle()) {
                    connection.close();
                } else {
                    streams.forEach(stream -> stream.reject(ABORTED));
                    askToLeave();
                }
            });
        }

        private boolean isIdle() {
            return Stream.of(CallKind.values())
                    .allMatch(kind -> connection.calls(kind).used() == 0);
        }

        private void scheduleUnlessLive(Runnable task) {
            if (aborts.get().isPresent()) {
                connection.scope().schedule(connection.loop(), INTERVAL, task);
            }
        }
    }
}
