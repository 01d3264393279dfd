package dev.paxoskv.node.api.etcd.http;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a client, which its calls share.
 *
 * @param channel the connection itself
 * @param calls the number of its calls
 * @param lastingCalls the number of its calls that can last
 * @param watchers the number of its watchers
 */
public record ClientConnection(
        Channel channel, AtomicInteger calls, AtomicInteger lastingCalls, AtomicInteger watchers) {
    private static final Attributes.Key<ClientConnection> KEY = Attributes.Key.create("client-connection");

    private ClientConnection(Channel channel) {
        this(channel, new AtomicInteger(), new AtomicInteger(), new AtomicInteger());
    }

    /** Adds a new connection to the attributes of its calls. */
    public static Attributes addTo(Attributes attributes, Channel channel) {
        return attributes.toBuilder().set(KEY, new ClientConnection(channel)).build();
    }

    /** The attributes of a new connection that gRPC has not accepted itself. */
    public static Attributes attributes(Channel channel, @Nullable SSLSession session) {
        Attributes.Builder known =
                Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress());
        if (session != null) {
            known.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        return addTo(known.build(), channel);
    }

    /** Closes the connection at once. HTTP/2 would wait until the client has read its answers. Any thread. */
    public void close() {
        var _ = channel.pipeline().firstContext().close();
    }

    /** The address of a client, for the audit log. */
    public static String text(@Nullable SocketAddress client) {
        return client instanceof InetSocketAddress address ? address.getHostString() + ":" + address.getPort() : "";
    }

    /** The connection of a call. */
    public static ClientConnection of(ServerCall<?, ?> call) {
        ClientConnection connection = call.getAttributes().get(KEY);
        if (connection == null) {
            throw new IllegalStateException("a call without a connection");
        }
        return connection;
    }
}
