package dev.paxoskv.node.tools.etcd;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthenticateRequest;
import dev.paxoskv.node.platform.network.GrpcChannels;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.ClientTls;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.EventLoopGroup;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A gRPC connection to one member of etcd or PaxosKV. Thread-safe. Calls block, and throw {@link StoreFailure}. */
public final class StoreMember {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    /**
     * The time after which a silent connection gets a ping, or is closed if it has no call, so that no firewall forgets it. By
     * default, etcd disconnects a client that pings without a call, or more often than every five seconds.
     */
    static final Duration MAX_IDLE = Duration.ofSeconds(10);

    private final URI address;
    private final StoreAccess access;
    private final EventLoopGroup threads;
    private final @Nullable String authority;
    private final Duration maxIdle;
    private ManagedChannel channel;
    /** Null before the login, and empty if authentication is disabled. */
    private volatile @Nullable String token;

    StoreMember(URI address, StoreAccess access, EventLoopGroup threads, @Nullable String authority, Duration maxIdle) {
        this.maxIdle = maxIdle;
        this.authority = authority;
        this.address = address;
        this.access = access;
        this.threads = threads;
        channel = connect();
    }

    public URI address() {
        return address;
    }

    Duration maxIdle() {
        return maxIdle;
    }

    /** Calls a unary method within the timeout of the command. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, access.timeout());
    }

    /** Calls a unary method. The timeout includes a login, which is repeated if the token has expired. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        return call(method, request, within(timeout));
    }

    public <Q, A> A callForAtMost(int bytes, MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, within(access.timeout()).withMaxInboundMessageSize(bytes));
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, CallOptions options) {
        try {
            return send(with(identity(options)), method, request, options);
        } catch (StoreFailure failure) {
            if (access.user() == null || !failure.needsLogin()) {
                throw failure;
            }
            token = null;
            return send(with(identity(options)), method, request, options);
        }
    }

    /** Begins to download a snapshot, at up to 25 MB/s. The caller closes the stream. */
    public InputStream downloadSnapshot() {
        return new SnapshotDownload(this, with(identity(within(access.timeout()))), access.timeout());
    }

    /** Logs in again, for a connection of the caller. Returns an empty token if none is needed. */
    public String freshToken() {
        token = null;
        String fresh = identity(within(access.timeout())).get(TOKEN);
        return fresh == null ? "" : fresh;
    }

    /** Reads the current certificates, for a connection of the caller. */
    public ClientTls tls() {
        try {
            return access.tls().get();
        } catch (StoreAccess.UnreadableTls unreadable) {
            throw failure(Status.UNAVAILABLE.withCause(unreadable));
        }
    }

    /** Describes the status with which a call or a stream has failed. */
    public StoreFailure failure(Status status) {
        return new StoreFailure(address, status, access.optionPrefix());
    }

    private static CallOptions within(Duration timeout) {
        return CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private <Q, A> A send(Channel over, MethodDescriptor<Q, A> method, Q request, CallOptions options) {
        try {
            return ClientCalls.blockingUnaryCall(over, method, options, request);
        } catch (StatusRuntimeException e) {
            throw failure(e.getStatus());
        }
    }

    private Metadata identity(CallOptions options) {
        Supplier<String> supplied = access.token();
        String current = supplied != null ? supplied.get() : token;
        if (current == null) {
            UserPassword user = access.user();
            current = user == null ? "" : logIn(user, options);
            token = current;
        }
        Metadata headers = new Metadata();
        if (!current.isEmpty()) {
            headers.put(TOKEN, current);
        }
        return headers;
    }

    private String logIn(UserPassword user, CallOptions options) {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(user.user())
                .setPassword(user.password())
                .build();
        try {
            return send(channel(), AuthGrpc.getAuthenticateMethod(), request, options)
                    .getToken();
        } catch (StoreFailure failure) {
            if (failure.says("authentication is not enabled")) {
                return "";
            }
            throw failure;
        }
    }

    private Channel with(Metadata headers) {
        return ClientInterceptors.intercept(channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Replaces a channel that has failed, because it would wait up to two minutes, and keep expired certificates. */
    private synchronized Channel channel() {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE && !channel.isShutdown()) {
            try {
                ManagedChannel next = connect();
                channel.shutdown();
                channel = next;
            } catch (StoreAccess.UnreadableTls unreadable) {
                throw failure(Status.UNAVAILABLE.withCause(unreadable)); // a file may be being replaced
            }
        }
        return channel;
    }

    private ManagedChannel connect() {
        NettyChannelBuilder builder = GrpcChannels.to(Endpoints.hostAndPort(address))
                .eventLoopGroup(threads)
                .channelType(Sockets.connection())
                .maxInboundMessageSize(Integer.MAX_VALUE) // lists of leases have no pages
                .idleTimeout(maxIdle.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTime(maxIdle.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(maxIdle.toMillis(), TimeUnit.MILLISECONDS);
        if (authority != null) {
            builder.overrideAuthority(authority);
        }
        return (Endpoints.isSecure(address) ? access.tls().get().secure(builder) : builder.usePlaintext()).build();
    }

    synchronized void close() {
        channel.shutdownNow();
    }
}
