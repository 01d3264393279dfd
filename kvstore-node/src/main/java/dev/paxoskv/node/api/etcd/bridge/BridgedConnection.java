package dev.paxoskv.node.api.etcd.bridge;

import dev.paxoskv.node.api.etcd.EventLoops;
import dev.paxoskv.node.api.etcd.http.ClientConnection;
import dev.paxoskv.node.network.HttpChannels;
import io.grpc.Attributes;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A connection of the HTTP port that has carried a gRPC call. Runs on its event loop. */
final class BridgedConnection extends ChannelInboundHandlerAdapter {
    /** Less than the port's idle timeout, which would end a quiet watch or the wait for a lock. */
    private static final int PING_SECONDS = 45;

    private final HttpConnection http;
    private final EventLoop loop;
    private final Attributes attributes;
    private final Set<BridgedCall<?, ?>> calls = new HashSet<>();
    private boolean awaitsPong;

    private BridgedConnection(HttpServerRequest first, Channel channel) {
        http = first.connection();
        loop = channel.eventLoop();
        EventLoops.adopt(loop);
        attributes = ClientConnection.attributes(channel, first.sslSession());
    }

    static BridgedConnection of(HttpServerRequest request) {
        Channel channel = HttpChannels.of(request.connection());
        BridgedConnection connection = channel.pipeline().get(BridgedConnection.class);
        if (connection == null) {
            connection = new BridgedConnection(request, channel);
            channel.pipeline().addFirst(connection);
            Future<?> pings = channel.eventLoop()
                    .scheduleAtFixedRate(connection::ping, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
            var _ = channel.closeFuture().addListener(_ -> pings.cancel(false));
        }
        return connection;
    }

    EventLoop loop() {
        return loop;
    }

    Attributes attributes() {
        return attributes;
    }

    void add(BridgedCall<?, ?> call) {
        calls.add(call);
    }

    void remove(BridgedCall<?, ?> call) {
        calls.remove(call);
    }

    /** A client that does not answer gets no second ping, so its connection becomes idle. */
    private void ping() {
        if (!calls.isEmpty() && !awaitsPong) {
            awaitsPong = true;
            var _ = http.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(_ -> awaitsPong = false);
        }
    }

    /** Vert.x collects the parts of a message without telling anyone. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        List.copyOf(calls).forEach(BridgedCall::countArrived);
    }
}
