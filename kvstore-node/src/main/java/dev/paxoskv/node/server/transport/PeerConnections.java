package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.platform.network.EmptyFlushes;
import dev.paxoskv.node.platform.network.LargeFrames;
import dev.paxoskv.node.platform.network.Refusals;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.SocketAddress;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connections to the peer port. The first handler of the port.
 *
 * <p>Not only members can connect: anyone without TLS, and with TLS every client with a certificate of the same authority. So a
 * new connection above the limit replaces the oldest one that no member uses. Thread-safe.
 */
final class PeerConnections extends ChannelInboundHandlerAdapter {
    static final int MAX_CONNECTIONS = 256;

    private static final AttributeKey<CompletableFuture<Void>> MOVED =
            AttributeKey.valueOf(PeerConnections.class, "moved");

    private final Predicate<SocketAddress> isMember;
    private final SequencedSet<Connection> open = new LinkedHashSet<>();

    /** @param isMember whether a member has its stream on the connection from this address */
    PeerConnections(Predicate<SocketAddress> isMember) {
        this.isMember = isMember;
    }

    /** All ports for peers have this handler. An annotation would need reflection. */
    @Override
    public boolean isSharable() {
        return true;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Connection added = new Connection((Channel) accepted);
        replaced(added).ifPresent(oldest -> oldest.close("the peer port has too many connections"));
        Refusals.watchTls(added.channel);
        var _ = added.channel.closeFuture().addListener(_ -> remove(added));
        context.fireChannelRead(accepted);
    }

    private synchronized Optional<Connection> replaced(Connection added) {
        Optional<Connection> oldest = open.size() < MAX_CONNECTIONS
                ? Optional.empty()
                : open.stream().filter(each -> !isMember.test(each.address())).findFirst();
        oldest.ifPresent(open::remove);
        open.add(added);
        return oldest;
    }

    private synchronized void remove(Connection closed) {
        open.remove(closed);
    }

    /** Returns the connection of a call; empty if it is being closed. */
    Optional<Connection> of(Attributes call) {
        return from(call.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    /**
     * Moves a connection to another thread, unless a member has its stream on it. The port cannot choose the thread when it
     * accepts a connection, because only the first call shows its purpose. Send nothing until the result is complete.
     */
    CompletableFuture<Void> move(@Nullable SocketAddress address, EventLoop thread) {
        return from(address)
                .filter(each -> !isMember.test(each.address()))
                .map(each -> each.moveTo(thread))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private synchronized Optional<Connection> from(@Nullable SocketAddress address) {
        return open.stream()
                .filter(each -> Objects.equals(address, each.address()))
                .findFirst();
    }

    /** Only members may send large frames, because no limit counts a frame before it is complete. */
    void allowLargeFrames(Connection connection) {
        connection.channel.eventLoop().execute(() -> {
            if (isMember.test(connection.address())) {
                LargeFrames.allow(connection.channel);
                EmptyFlushes.skip(connection.channel);
            }
        });
    }

    /** A connection to the peer port. */
    record Connection(Channel channel) {

        private SocketAddress address() {
            return channel.remoteAddress();
        }

        /** Moves it once, after the current read. Netty closes a connection that it cannot register, which ends its calls. */
        private CompletableFuture<Void> moveTo(EventLoop thread) {
            CompletableFuture<Void> moved = new CompletableFuture<>();
            CompletableFuture<Void> earlier = channel.attr(MOVED).setIfAbsent(moved);
            if (earlier != null) {
                return earlier;
            }
            var _ = channel.deregister().addListener(_ -> {
                var _ = thread.register(channel).addListener(_ -> moved.complete(null));
            });
            return moved;
        }

        /** Closes it after this time, unless the result is canceled. */
        ScheduledFuture<?> closeAfter(int seconds) {
            return channel.eventLoop()
                    .schedule(() -> close("the caller did not introduce itself in time"), seconds, TimeUnit.SECONDS);
        }

        /** Closes it at once. HTTP/2 would wait for the calls. */
        private void close(String cause) {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first != null) { // a connection that has ended has no handlers
                Refusals.log(channel, cause);
                var _ = first.close();
            }
        }
    }
}
