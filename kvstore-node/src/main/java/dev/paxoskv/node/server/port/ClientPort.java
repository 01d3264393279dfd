package dev.paxoskv.node.server.port;

import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.PortProtocols;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.admission.GrpcDoor;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.port.gateway.HttpPort;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.port.grpc.ConnectionLimit;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** One socket of the {@link EtcdServer}, with the gRPC server that owns its connections. */
record ClientPort(Listener listener, Server server) {
    /** Returns a server with the protocols and the limits of a socket, but without threads and services. */
    static NettyServerBuilder builder(
            Listener listener, HttpPort http, NodeTls tls, ClientLimits limits, Gate gate, GrpcDoor door) {
        PortProtocols plain = http.protocols();
        PortProtocols protocols = switch (listener.security()) {
            case PLAIN -> plain;
            case TLS -> tls.secure(plain, HttpPort.PROTOCOLS);
            case BOTH -> tls.secure(plain, HttpPort.PROTOCOLS).orPlaintext(plain);
        };
        return protocols
                .serve(NettyServerBuilder.forAddress(listener.address()))
                .channelFactory(() -> {
                    ServerChannel port = Sockets.newPort(listener);
                    port.pipeline().addLast(new ConnectionLimit(gate, door));
                    return port;
                })
                .withChildOption(ChannelOption.SO_KEEPALIVE, null) // left to TcpKeepalive: Unix sockets lack it
                .directExecutor()
                .flowControlWindow(Http2Intake.FIRST_WINDOW)
                .maxInboundMetadataSize(HttpPort.MAX_HEADER_BYTES)
                .maxConcurrentCallsPerConnection(http.limits().streams())
                .maxRstFramesPerWindow(
                        limits.resets(), (int) limits.resetWindow().toSeconds())
                .permitKeepAliveTime(limits.pingInterval().toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    /**
     * Starts to listen.
     *
     * @param kind of the port, for the message
     * @throws IOException if it cannot; the message says where, why, and what to do
     */
    void open(String kind) throws IOException {
        String failure = "cannot listen for " + kind + " on " + listener + ": ";
        if (listener.address() instanceof InetSocketAddress address && address.isUnresolved()) {
            throw new IOException(failure
                    + "there is no such host; configure an address of this machine, or 0.0.0.0 for all of them");
        }
        try {
            server.start();
        } catch (IOException e) {
            throw new IOException(
                    failure + Objects.requireNonNullElse(e.getCause(), e).getMessage()
                            + "; stop what uses that port, or give this node another " + kind + " port",
                    e);
        }
        if (listener.port() == 0) {
            Logger.getLogger(ClientPort.class)
                    .infof("the %s port on %s is %d", kind, listener.host(), server.getPort());
        }
    }
}
