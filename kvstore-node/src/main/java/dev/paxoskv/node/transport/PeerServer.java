package dev.paxoskv.node.transport;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.network.FastRetransmission;
import dev.paxoskv.node.network.LargeFrames;
import dev.paxoskv.node.network.Sockets;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The gRPC server for peers, with its own port. With TLS, peers need certificates.
 *
 * <p>It runs on the thread of the outgoing connections, so that a message and its response need one wake-up.
 */
public final class PeerServer {
    /** The concurrent calls of a connection. */
    static final int MAX_CALLS = 16;

    /** A caller that sends nothing for this time must answer a ping. */
    private static final int SILENCE_SECONDS = 10;

    private static final int PING_TIMEOUT_SECONDS = 5;
    private static final int MAX_RESETS = 200;
    private static final int RESETS_SECONDS = 30;

    private final Server server;

    /**
     * Creates a server that is not listening.
     *
     * @param host the address to listen on
     * @param port the port
     * @param endpoint the service
     * @param maxFrameBytes the maximum size of a message
     * @param channels has the thread and the TLS settings; the caller closes it after {@link #stop}
     */
    public PeerServer(String host, int port, PeerEndpoint endpoint, int maxFrameBytes, PeerChannels channels) {
        this(
                host,
                port,
                endpoint,
                maxFrameBytes,
                channels,
                MemoryPlan.ofProcess().firstMessageBytes());
    }

    /** @param firstMessageBytes the memory limit for the incomplete first messages of all calls */
    PeerServer(
            String host,
            int port,
            PeerEndpoint endpoint,
            int maxFrameBytes,
            PeerChannels channels,
            int firstMessageBytes) {
        PeerConnections connections = new PeerConnections(endpoint::isMember);
        endpoint.beforeSnapshot(caller -> connections.move(caller.address(), channels.snapshotLoop()));
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress(host, port));
        FastRetransmission.forAccepted().forEach(builder::withChildOption);
        builder.withChildOption(ChannelOption.RCVBUF_ALLOCATOR, LargeFrames.reads());
        server = channels.tls()
                .secure(builder)
                .channelFactory(() -> port(connections))
                .bossEventLoopGroup(channels.loop())
                .workerEventLoopGroup(channels.loop())
                .directExecutor()
                .maxInboundMessageSize(maxFrameBytes)
                .keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .maxRstFramesPerWindow(MAX_RESETS, RESETS_SECONDS)
                .addStreamTracerFactory(FirstMessageLimit.factory(connections, firstMessageBytes))
                .addService(ServerInterceptors.intercept(endpoint, new Caller.Interceptor()))
                .build();
    }

    private static ServerChannel port(PeerConnections connections) {
        ServerChannel port = Sockets.newPort();
        port.pipeline().addLast(connections);
        return port;
    }

    /** Starts to listen. */
    public void start() throws IOException {
        server.start();
    }

    /** Returns the port. */
    int port() {
        return server.getPort();
    }

    /** Closes the port and all connections. */
    public void stop(Duration patience) {
        server.shutdownNow();
        try {
            server.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
