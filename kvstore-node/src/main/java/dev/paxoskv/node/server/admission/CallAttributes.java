package dev.paxoskv.node.server.admission;

import dev.paxoskv.client.internal.input.Hosts;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The gRPC attributes that lead from a call to its connection. */
public final class CallAttributes {
    private static final Attributes.Key<ClientConnection> KEY = Attributes.Key.create("client-connection");

    /** The stream of a call that does not start while its headers are read. */
    public static final Attributes.Key<Integer> STREAM = Attributes.Key.create("stream");

    /** Marks the connections that gRPC has accepted itself, unlike those of the gateway and the HTTP port. */
    public static final Attributes.Key<Boolean> OWN_TRANSPORT = Attributes.Key.create("own-transport");

    private CallAttributes() {}

    /** Adds a new connection to the attributes of its calls. */
    public static Attributes addTo(Attributes attributes, Channel channel) {
        return attributes.toBuilder()
                .set(KEY, ClientConnection.of(channel))
                .set(OWN_TRANSPORT, true)
                .build();
    }

    /** The attributes of a new connection that gRPC has not accepted itself. */
    public static Attributes of(Channel channel, @Nullable SSLSession session) {
        Attributes.Builder known =
                Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress());
        if (session != null) {
            known.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        return known.set(KEY, ClientConnection.of(channel)).build();
    }

    /** The address of a client, for the audit log. */
    public static String text(@Nullable SocketAddress client) {
        return client instanceof InetSocketAddress address
                ? Hosts.join(address.getHostString(), address.getPort())
                : "";
    }

    /** The connection of a call. */
    public static ClientConnection connectionOf(ServerCall<?, ?> call) {
        ClientConnection connection = call.getAttributes().get(KEY);
        if (connection == null) {
            throw new IllegalStateException("a call without a connection");
        }
        return connection;
    }

    /** The stream of a call that is starting. */
    public static int streamOf(ServerCall<?, ?> call) {
        Integer stream = call.getAttributes().get(STREAM);
        return stream == null ? connectionOf(call).currentStream() : stream;
    }
}
