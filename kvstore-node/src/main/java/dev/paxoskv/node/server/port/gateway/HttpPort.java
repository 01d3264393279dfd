package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.platform.network.PortProtocols;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.HeadLimit;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadBytes;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests to the port of a gRPC server that are not gRPC calls, over HTTP/1.1 and HTTP/2. They run on the event loops
 * of that server and call the same services. Any thread.
 */
public final class HttpPort {
    /** The ALPN protocols that TLS clients can choose. HTTP/2 comes first, because a proxy that offers both may send gRPC. */
    public static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    /** The limit for the headers of a request, also of gRPC and, by Quarkus' default, of REST. A token can have 16 KiB. */
    public static final int MAX_HEADER_BYTES = 20 << 10;

    private static final int IDLE_SECONDS = 120;
    private static final int MAX_LINE_BYTES = 8192;

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final HttpRequests requests;
    private final HttpLimits limits;

    /**
     * The port for these services.
     *
     * @param guard rejects the requests of web pages
     * @param services the services of the JSON gateway; empty for a port without it
     * @param rest null for a port without REST
     */
    public HttpPort(
            WebPageGuard guard,
            List<ServerServiceDefinition> services,
            @Nullable RestRelay rest,
            Probes probes,
            HttpLimits limits) {
        this.limits = limits;
        Gateway gateway = services.isEmpty() ? null : new Gateway(services, limits);
        requests = new HttpRequests(guard, gateway, rest, probes, limits);
    }

    public HttpLimits limits() {
        return limits;
    }

    /** Decides for each connection of the gRPC server which protocol it speaks. With TLS, it needs {@link #PROTOCOLS}. */
    public PortProtocols protocols() {
        return PortProtocols.grpcOrHttp(this::share, CallAttributes::addTo, this::serve);
    }

    private ChannelHandler share(Channel channel, Http2ConnectionHandler http2) {
        // gRPC enforces its limit only if the client confirms the settings
        http2.connection().remote().maxActiveStreams(limits.streams());
        http2.decoder().frameListener(new Http2Requests(http2, requests, limits));
        return new Http2Intake(channel, http2, limits.memory(), true).turns();
    }

    private void serve(Channel channel) {
        connections.add(channel);
        MemoryLimits memory = limits.memory();
        UnreadBytes.count(channel, memory);
        HeadLimit headLimit = new HeadLimit(memory.requests(), memory.arrival());
        int lineBytes = requests.rest() == null ? MAX_LINE_BYTES : RestRelay.MAX_LINE_BYTES;
        channel.pipeline()
                .addLast(headLimit)
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(lineBytes)
                        .setMaxHeaderSize(MAX_HEADER_BYTES)))
                .addLast(new IdleStateHandler(0, 0, IDLE_SECONDS))
                .addLast(new GatewayConnection(channel, requests, headLimit, limits));
    }

    /** Closes each connection after its next response, or if it has no request after this time. A later call does not shorten that. */
    public void drain(Duration linger) {
        if (linger.isPositive()) {
            connections.forEach(
                    channel -> channel.pipeline().fireUserEventTriggered(new GatewayConnection.Linger(linger)));
        }
        connections.forEach(channel -> channel.pipeline().fireUserEventTriggered(GatewayConnection.DRAIN));
    }

    /** Waits until the connections have ended, and closes those that have not when the time is over. */
    public void stop(Duration patience) throws InterruptedException {
        connections.newCloseFuture().await(patience.toMillis(), TimeUnit.MILLISECONDS);
        var _ = connections.close();
    }
}
