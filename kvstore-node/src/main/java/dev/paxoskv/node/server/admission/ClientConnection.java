package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.network.Refusals;
import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.AttributeKey;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The connection of a client, on any port and with any protocol. Its scope is the parent of the scopes of its calls. */
public final class ClientConnection {
    /** The stream id for a call over HTTP/1.1. */
    public static final int NO_STREAM = -1;

    /** In dev mode, a connection outlives this class, and must not hand an old instance to the new one. */
    private static final AttributeKey<ClientConnection> KEY =
            AttributeKey.valueOf("paxoskv.connection." + System.identityHashCode(ClientConnection.class));

    private final Channel channel;
    private final Scope scope = new Scope();
    private final Budget shortCalls = new Budget(Long.MAX_VALUE);
    private final Budget waitingCalls = new Budget(Long.MAX_VALUE);
    private final Budget watchStreams = new Budget(Long.MAX_VALUE);
    private final Budget watchers = new Budget(Long.MAX_VALUE);
    private final CredentialCheck credentials = new CredentialCheck(this);
    private final Arrivals arrivals = new Arrivals(this);
    private final AtomicLong sent = new AtomicLong();
    private volatile @Nullable Rejections rejections;
    private volatile @Nullable Http2Intake intake;
    private volatile @Nullable CallMemory relayed;

    /** The latest call over HTTP/1.1. */
    private volatile @Nullable CallMemory latest;

    private ClientConnection(Channel channel) {
        this.channel = channel;
    }

    /** Returns the connection of a channel. Call it on the event loop, or before the channel has one. */
    public static ClientConnection of(Channel channel) {
        ClientConnection known = channel.attr(KEY).get();
        if (known != null) {
            return known;
        }
        ClientConnection connection = new ClientConnection(channel);
        channel.attr(KEY).set(connection);
        var _ = channel.closeFuture().addListener(_ -> connection.later(connection.scope::end));
        return connection;
    }

    /** Queues a task on the event loop, so that it does not run in the middle of a write. Any thread. */
    public void later(Runnable task) {
        try {
            loop().execute(task);
        } catch (RejectedExecutionException stopped) {
            task.run();
        }
    }

    /** Ends on the event loop, after the connection has closed. */
    public Scope scope() {
        return scope;
    }

    boolean hasLoop() {
        return channel.isRegistered();
    }

    public EventLoop loop() {
        return channel.eventLoop();
    }

    public ClientConnection reportingTo(Rejections counts) {
        rejections = counts;
        return this;
    }

    /** Counts a rejection of this connection, or of one of its calls. Any thread. */
    public void rejected(Limit limit) {
        Rejections counts = rejections;
        if (counts != null) {
            counts.count(limit);
        }
    }

    /** Logs why this connection is not served, or not any more. Any thread. */
    public void refused(String cause) {
        Refusals.log(channel, cause);
    }

    /** Logs that the node ends this whole connection, or one of its streams, because of unread answers. Any thread. */
    public void evicted(boolean isWhole) {
        Refusals.logEviction(channel, isWhole, Limit.UNREAD_BYTES.cause());
    }

    /** Sets the number of bytes that have arrived. Returns false, and counts a rejection, if they do not fit. */
    public boolean countArrived(Ledger.Charge request, long total) {
        boolean fits = request.set(total);
        if (!fits && !scope.hasEnded()) {
            rejected(Limit.REQUEST_BYTES);
        }
        return fits;
    }

    /** The claim for the request of a stream, which with HTTP/2 may have a reservation already. On the event loop. */
    public Ledger.Claim requestOf(int stream, Scope request, Ledger requests) {
        Http2Intake own = intake;
        InboundStream known = own == null || own.isUpgrading() ? null : own.find(stream);
        return known == null ? requests.claim(this, request) : known.handOver();
    }

    /** This connection carries one request of another port, whose memory that request must wait for. */
    public void relays(CallMemory ofClient) {
        relayed = ofClient;
    }

    /** Returns the memory of a new call. gRPC on the HTTP port uses the memory of that port. On the event loop. */
    public CallMemory beginCall(int stream, Scope call, MemoryLimits memory) {
        Http2Intake own = intake;
        CallMemory ofClient = relayed;
        CallMemory begun =
                ofClient == null ? new CallMemory(this, call, own == null ? memory : own.memory()) : ofClient;
        InboundStream known = own == null ? null : own.find(stream);
        if (known != null) {
            known.call = begun;
        } else if (own == null) {
            latest = begun;
        }
        return begun;
    }

    /** The call that the bytes of a stream answer, or else memory without a reservation. On the event loop. */
    public CallMemory callOf(int stream, MemoryLimits memory) {
        CallMemory call = findCall(stream);
        return call == null ? new CallMemory(this, scope, memory) : call;
    }

    /** The last call that has begun on a stream; null if there is none. On the event loop. */
    public @Nullable CallMemory findCall(int stream) {
        Http2Intake own = intake;
        InboundStream known = own == null ? null : own.find(stream);
        return known != null ? known.call : own == null ? latest : null;
    }

    /** The stream whose frame is being passed on. gRPC starts a call meanwhile, and does not tell its stream. */
    public int currentStream() {
        Http2Intake own = intake;
        return own == null ? NO_STREAM : own.current();
    }

    public Arrivals arrivals() {
        return arrivals;
    }

    void speaksHttp2(Http2Intake own) {
        intake = own;
    }

    /** Null with HTTP/1.1. */
    public @Nullable Http2Intake intake() {
        return intake;
    }

    /** With HTTP/1.1, makes the client wait by leaving its bytes in the socket, or ends that. */
    public void reads(boolean reads) {
        if (!hasWindows()) {
            channel.config().setAutoRead(reads);
        }
    }

    /** Whether its requests wait by the flow control of HTTP/2. */
    boolean hasWindows() {
        Http2Intake own = intake;
        return own != null && !own.isUpgrading();
    }

    void sent(long bytes) {
        sent.addAndGet(bytes);
    }

    /** Grows while the client reads. */
    long sentBytes() {
        return sent.get();
    }

    public CredentialCheck credentials() {
        return credentials;
    }

    /** Counts the watchers of all its streams. */
    public Budget watchers() {
        return watchers;
    }

    /** Counts its calls of a kind. */
    public Budget calls(CallKind kind) {
        return switch (kind) {
            case SHORT -> shortCalls;
            case WAITING -> waitingCalls;
            case WATCH -> watchStreams;
        };
    }

    /** Whether it speaks HTTP/2. */
    public boolean isMultiplexed() {
        return http2() != null;
    }

    /** The context of its handler for HTTP/2; null if it has none, or is closed. */
    public @Nullable ChannelHandlerContext http2() {
        return channel.pipeline().context(Http2ConnectionHandler.class);
    }

    /** Tells a client of HTTP/2 to use a new connection for its next calls. On the event loop. */
    public void goAway() {
        ChannelHandlerContext context = http2();
        if (context != null
                && context.handler() instanceof Http2ConnectionHandler handler
                && !handler.connection().goAwaySent()) {
            var _ = handler.goAway(
                    context,
                    Integer.MAX_VALUE,
                    Http2Error.NO_ERROR.code(),
                    Unpooled.EMPTY_BUFFER,
                    context.newPromise());
            context.flush();
        }
    }

    /** Closes the socket if it is open. HTTP/2 and TLS would wait until the client has read its answers. Any thread. */
    public void close() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var _ = first == null ? channel.close() : first.close();
    }

    /** The address of the client. */
    @Override
    public String toString() {
        String address = CallAttributes.text(channel.remoteAddress());
        return address.isEmpty() ? "a local socket" : address;
    }
}
