package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.network.FastRetransmission;
import dev.paxoskv.node.platform.network.LargeFrames;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.Sockets;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The gRPC server for peers, with its own ports. With TLS, peers need certificates.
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

    private final List<Server> servers = new ArrayList<>();

    /**
     * Creates a server that is not listening.
     *
     * @param listeners the TCP ports, which share all limits
     * @param endpoint the service
     * @param maxFrameBytes the maximum size of a message
     * @param channels has the thread and the TLS settings; the caller closes it after {@link #stop}
     */
    public PeerServer(List<Listener> listeners, PeerEndpoint endpoint, int maxFrameBytes, PeerChannels channels) {
        this(
                listeners,
                endpoint,
                maxFrameBytes,
                channels,
                MemoryPlan.ofProcess().firstMessageBytes());
    }

    /** @param firstMessageBytes the memory limit for the incomplete first messages of all calls */
    PeerServer(
            List<Listener> listeners,
            PeerEndpoint endpoint,
            int maxFrameBytes,
            PeerChannels channels,
            int firstMessageBytes) {
        PeerConnections connections = new PeerConnections(endpoint::isMember);
        endpoint.beforeSnapshot(caller -> connections.move(caller.address(), channels.snapshotLoop()));
        ServerStreamTracer.Factory firstMessages = FirstMessageLimit.factory(connections, firstMessageBytes);
        for (Listener listener : listeners) {
            servers.add(builder(listener, connections, channels)
                    .maxInboundMessageSize(maxFrameBytes)
                    .addStreamTracerFactory(firstMessages)
                    .addService(ServerInterceptors.intercept(endpoint, new Caller.Interceptor()))
                    .build());
        }
    }

    private static NettyServerBuilder builder(Listener listener, PeerConnections connections, PeerChannels channels) {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(listener.address());
        FastRetransmission.forAccepted().forEach(builder::withChildOption);
        builder.withChildOption(ChannelOption.RCVBUF_ALLOCATOR, LargeFrames.reads());
        return (listener.security() == Listener.Security.PLAIN
                        ? builder
                        : channels.tls().secure(builder))
                .channelFactory(() -> port(connections))
                .bossEventLoopGroup(channels.loop())
                .workerEventLoopGroup(channels.loop())
                .directExecutor()
                .keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .maxRstFramesPerWindow(MAX_RESETS, RESETS_SECONDS);
    }

    private static ServerChannel port(PeerConnections connections) {
        ServerChannel port = Sockets.newPort();
        port.pipeline().addLast(connections);
        return port;
    }

    /** Starts to listen. */
    public void start() throws IOException {
        for (Server server : servers) {
            server.start();
        }
    }

    /** Returns the first port. */
    int port() {
        return servers.getFirst().getPort();
    }

    /** Closes the port and all connections. */
    public void stop(Duration patience) {
        servers.forEach(Server::shutdownNow);
        try {
            for (Server server : servers) {
                server.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
