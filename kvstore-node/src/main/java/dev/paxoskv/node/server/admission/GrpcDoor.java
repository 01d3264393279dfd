package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.network.Refusals;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Keeps gRPC clients away from a node that is out, or has no data yet, on any port. etcd's clients spread their calls over all connections that
 * complete the start of HTTP/2, and do not repeat a rejected write. So such connections must fail, while the same port still
 * answers probes and people. Thread-safe.
 */
public final class GrpcDoor {
    private final BooleanSupplier isOut;
    private final Consumer<Channel> onEntry;
    private final Set<ClientConnection> inside = ConcurrentHashMap.newKeySet();

    /** @param onEntry gets each connection that arrives while the node is in */
    public GrpcDoor(BooleanSupplier isOut, Consumer<Channel> onEntry) {
        this.onEntry = onEntry;
        this.isOut = isOut;
    }

    /** Call it for each accepted connection, before it has an event loop. */
    public void accepted(Channel channel) {
        if (isOut.getAsBoolean()) {
            channel.pipeline().addFirst(new OnlyHttp1Clients());
        } else {
            ClientConnection connection = ClientConnection.of(channel);
            inside.add(connection);
            connection.scope().onEnd(() -> inside.remove(connection));
            onEntry.accept(channel);
        }
    }

    /** Asks the clients of HTTP/2 to leave. Repeat it while the node is out, for connections that were still starting. */
    public void clear() {
        inside.stream().filter(ClientConnection::hasLoop).forEach(connection -> connection.later(connection::goAway));
    }

    /** Closes a connection whose client speaks only HTTP/2: it begins with its preface, or offers nothing else in TLS. */
    private static final class OnlyHttp1Clients extends ByteToMessageDecoder {
        private static final int TLS_HANDSHAKE = 22;
        private static final int TLS_HEADER_BYTES = 5;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < TLS_HEADER_BYTES) {
                return;
            }
            int start = in.readerIndex();
            boolean isTls = in.getByte(start) == TLS_HANDSHAKE;
            int length = TLS_HEADER_BYTES + (isTls ? in.getUnsignedShort(start + 3) : 0);
            if (in.readableBytes() < length) {
                return;
            }
            // in the list of ALPN, each name follows its length
            String first = in.toString(start, length, StandardCharsets.ISO_8859_1);
            if (isTls ? first.contains("\2h2") && !first.contains("\10http/1.1") : first.startsWith("PRI ")) {
                in.skipBytes(in.readableBytes());
                Refusals.log(
                        context.channel(),
                        "this node has not finished joining its cluster or is excluded, and serves no gRPC");
                var _ = context.close();
            } else {
                context.pipeline().remove(this);
            }
        }
    }
}
