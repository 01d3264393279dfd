package dev.paxoskv.node.api.limits;

import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.scope.Scope;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.AttributeKey;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** The connection of a client, on any port and with any protocol. Its scope is the parent of the scopes of its calls. */
public final class ClientConnection {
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
    private final Congestion congestion = new Congestion();
    private long firstStreamLimit = Integer.MAX_VALUE;
    private long addedStreams;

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

    public Congestion congestion() {
        return congestion;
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

    private @Nullable ChannelHandlerContext http2() {
        return channel.pipeline().context(Http2ConnectionHandler.class);
    }

    /**
     * Raises HTTP/2's limit for concurrent streams by the calls that last, in steps of a quarter. The limit starts low,
     * because it makes a client queue a burst of short calls, which the node would have to reject.
     */
    void keepRoomForShortCalls() {
        ChannelHandlerContext context = http2();
        if (context != null && context.handler() instanceof Http2ConnectionHandler handler) {
            firstStreamLimit =
                    Math.min(firstStreamLimit, handler.connection().remote().maxActiveStreams());
            long lasting = waitingCalls.used() + watchStreams.used();
            if (lasting - addedStreams > firstStreamLimit / 4) {
                addedStreams = lasting;
                Http2Settings raised = new Http2Settings().maxConcurrentStreams(firstStreamLimit + addedStreams);
                var _ = handler.encoder().writeSettings(context, raised, context.newPromise());
                context.flush();
            }
        }
    }

    /** Tells a client of HTTP/2 to use a new connection for its next calls. */
    void goAway() {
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
}
