package dev.paxoskv.node.data.peer;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.network.FastRetransmission;
import dev.paxoskv.node.platform.network.GrpcChannels;
import dev.paxoskv.node.platform.network.LargeFrames;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.NodeTls;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Creates the connections to peers. They and their callbacks run on one thread, {@link #loop()}. Snapshots have another one,
 * so that heartbeats do not wait while they are copied and encrypted.
 */
public final class PeerChannels implements AutoCloseable {
    private static final int MAX_REPLY_BYTES = 1 << 20;

    private final EventLoopGroup group = Sockets.eventLoops(1, "peers");
    private final EventLoop loop = group.next();
    private final EventLoopGroup snapshots = Sockets.eventLoops(1, "peer-snapshots");
    private final NodeTls tls;
    private final InstantSource clock;

    /** Creates connections that use the TLS settings of this node's ports. */
    public PeerChannels(NodeTls tls) {
        this(tls, InstantSource.system());
    }

    public PeerChannels(NodeTls tls, InstantSource clock) {
        this.tls = tls;
        this.clock = clock;
    }

    public NodeTls tls() {
        return tls;
    }

    /** Whether the certificate at the other end of a connection has expired or was revoked; false for plain text. */
    public boolean hasLapsed(@Nullable SSLSession session) {
        return session != null && tls.hasLapsed(session, clock.instant());
    }

    /** The thread, for tasks that run now or later. */
    public EventLoop loop() {
        return loop;
    }

    /** The thread for the connections of snapshots. It starts with the first one. */
    public EventLoop snapshotLoop() {
        return snapshots.next();
    }

    /**
     * Returns a connection that opens with the first call. It does not reconnect: close it after a failed call.
     *
     * @param address host:port
     */
    public ManagedChannel open(String address) {
        return open(GrpcChannels.to(address), address, MAX_REPLY_BYTES, loop);
    }

    /**
     * Returns a connection like {@link #open(String)}. The certificate of the peer must be valid for the host in any case.
     *
     * @param detour the IP address to use instead of resolving the host; null to resolve it
     */
    public ManagedChannel open(String address, @Nullable InetAddress detour) {
        if (detour == null) {
            return open(address);
        }
        InetSocketAddress target = new InetSocketAddress(detour, Hosts.port(address));
        // A detour that fails says nothing about whether the peer uses TLS at its address.
        String route = address + target;
        return open(NettyChannelBuilder.forAddress(target).overrideAuthority(address), route, MAX_REPLY_BYTES, loop);
    }

    /**
     * Returns a connection for a snapshot.
     *
     * @param maxReplyBytes the maximum size of a message
     */
    public ManagedChannel openForSnapshot(String address, int maxReplyBytes) {
        return open(GrpcChannels.to(address), address, maxReplyBytes, snapshotLoop());
    }

    private ManagedChannel open(NettyChannelBuilder target, String route, int maxReplyBytes, EventLoop thread) {
        NettyChannelBuilder channel = target.eventLoopGroup(thread)
                .channelType(Sockets.connection())
                .executor(thread)
                .proxyDetector(_ -> null)
                .disableRetry()
                .disableServiceConfigLookUp()
                .withOption(ChannelOption.WRITE_BUFFER_WATER_MARK, LargeFrames.WRITES)
                .maxInboundMessageSize(maxReplyBytes);
        FastRetransmission.forOutgoing().forEach(channel::withOption);
        return tls.connect(channel, route);
    }

    /** Ends the threads; closes open connections. */
    @Override
    public void close() {
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var _ = snapshots.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
