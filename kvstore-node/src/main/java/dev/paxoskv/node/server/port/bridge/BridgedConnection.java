package dev.paxoskv.node.server.port.bridge;

import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.api.etcd.EventLoops;
import io.grpc.Attributes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;

/** A connection of the HTTP port that has carried a gRPC call. Runs on its event loop. */
final class BridgedConnection extends ChannelInboundHandlerAdapter {
    /** Less than the port's idle timeout, which would end a quiet watch or the wait for a lock. */
    private static final int PING_SECONDS = 45;

    /** The bytes for each call that may arrive before all calls are counted. A count at each read would slow down many streams. */
    private static final int UNCOUNTED_BYTES = 64;

    private final HttpConnection http;
    private final Http2Connection http2;
    private final EventLoop loop;
    private final Attributes attributes;
    private final Set<BridgedCall<?, ?>> calls = new HashSet<>();
    private final Scope scope;
    private long uncounted;
    private boolean awaitsPong;

    private BridgedConnection(HttpServerRequest first, Channel channel) {
        http = first.connection();
        http2 = channel.pipeline().get(Http2ConnectionHandler.class).connection();
        loop = channel.eventLoop();
        EventLoops.adopt(loop);
        scope = ClientConnection.of(channel).scope();
        attributes = CallAttributes.of(channel, first.sslSession());
    }

    static BridgedConnection of(HttpServerRequest request) {
        Channel channel = HttpChannels.of(request.connection());
        BridgedConnection connection = channel.pipeline().get(BridgedConnection.class);
        if (connection == null) {
            connection = new BridgedConnection(request, channel);
            channel.pipeline().addFirst(connection);
            Future<?> pings = PeriodicTasks.repeatOn(
                    channel.eventLoop(), "ping", Duration.ofSeconds(PING_SECONDS), connection::ping);
            connection.scope.onEnd(() -> pings.cancel(false));
        }
        return connection;
    }

    EventLoop loop() {
        return loop;
    }

    Attributes attributes() {
        return attributes;
    }

    /** Runs a task when all that was written to a stream is on its way to the socket. */
    void whenSent(int id, Runnable task) {
        Http2Stream stream = http2.stream(id);
        if (stream != null && http2.remote().flowController().hasFlowControlled(stream)) {
            http2.remote().flowController().addFlowControlled(stream, new WriteBarrier(() -> loop.execute(task)));
        } else {
            task.run();
        }
    }

    /** Returns the scope of a new call. */
    Scope add(BridgedCall<?, ?> call) {
        calls.add(call);
        return scope.onEnd(() -> calls.remove(call));
    }

    /** A client that does not answer gets no second ping, so its connection becomes idle. */
    private void ping() {
        if (!calls.isEmpty() && !awaitsPong) {
            awaitsPong = true;
            var _ = http.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(_ -> awaitsPong = false);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            uncounted += bytes.readableBytes();
        }
        context.fireChannelRead(message);
    }

    /** Vert.x collects the parts of a message without telling anyone. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        if (uncounted >= (long) UNCOUNTED_BYTES * calls.size()) {
            uncounted = 0;
            List.copyOf(calls).forEach(BridgedCall::countArrived);
        }
    }
}
