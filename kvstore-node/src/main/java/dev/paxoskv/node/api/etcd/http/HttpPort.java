package dev.paxoskv.node.api.etcd.http;

import dev.paxoskv.node.api.limits.ClientConnection;
import dev.paxoskv.node.api.limits.HeadLimit;
import dev.paxoskv.node.api.limits.MemoryLimits;
import dev.paxoskv.node.api.limits.UnreadBytes;
import dev.paxoskv.node.network.PortProtocols;
import dev.paxoskv.node.replica.NodeStatus;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The HTTP/1.1 side of the port of the gRPC API. Requests run on the event loops of the gRPC server and call the same services.
 *
 * <p>A body has at most {@value GatewayConnection#MAX_BODY_BYTES} bytes. Any thread.
 */
public final class HttpPort {
    /**
     * The ALPN protocols that TLS clients can choose. HTTP/1.1 comes first: programs such as curl offer both, and would
     * send JSON to gRPC. Clients of gRPC offer HTTP/2 only.
     */
    public static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_1_1,
            ApplicationProtocolNames.HTTP_2);

    /** The limit for the headers of a request, also of gRPC and, by Quarkus' default, of REST. A token can have 16 KiB. */
    public static final int MAX_HEADER_BYTES = 20 << 10;

    private static final int IDLE_SECONDS = 120;

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final HttpRequests requests;
    private final int calls;
    private final MemoryLimits limits;

    /**
     * The port for these services.
     *
     * @param guard rejects the requests of web pages
     * @param services the services of the gRPC server
     * @param status the state of the node, for probes
     * @param metrics all metrics in the text format of Prometheus; empty if nothing collects them yet
     * @param worker runs slow work
     * @param calls the number of concurrent calls of a gRPC connection
     * @param limits the memory limits for bodies and responses
     */
    public HttpPort(
            WebPageGuard guard,
            List<ServerServiceDefinition> services,
            Supplier<NodeStatus> status,
            Supplier<Optional<String>> metrics,
            Executor worker,
            int calls,
            MemoryLimits limits) {
        this.calls = calls;
        this.limits = limits;
        requests = new HttpRequests(
                guard, new Gateway(services, limits.json()), status, metrics, worker, limits.requests());
    }

    /** Decides for each connection of the gRPC server which protocol it speaks. With TLS, it needs {@link #PROTOCOLS}. */
    public PortProtocols protocols() {
        return PortProtocols.grpcOrHttp(calls, CallAttributes::addTo, this::serve);
    }

    private void serve(Channel channel) {
        connections.add(channel);
        UnreadBytes.count(channel, limits.answers());
        HeadLimit headLimit = new HeadLimit(limits.requests(), limits.arrival());
        channel.pipeline()
                .addLast(headLimit)
                .addLast(new HttpServerCodec(
                        new HttpDecoderConfig().setMaxInitialLineLength(8192).setMaxHeaderSize(MAX_HEADER_BYTES)))
                .addLast(new IdleStateHandler(0, 0, IDLE_SECONDS))
                .addLast(new GatewayConnection(
                        ClientConnection.of(channel), requests, headLimit, limits.requests(), limits.arrival()));
    }

    /** Closes connections without a request. Other connections close after their response. */
    public void drain() {
        connections.forEach(channel -> channel.pipeline().fireUserEventTriggered(GatewayConnection.DRAIN));
    }

    /** Waits until the connections have ended, and closes those that have not when the time is over. */
    public void stop(Duration patience) throws InterruptedException {
        connections.newCloseFuture().await(patience.toMillis(), TimeUnit.MILLISECONDS);
        var _ = connections.close();
    }
}
