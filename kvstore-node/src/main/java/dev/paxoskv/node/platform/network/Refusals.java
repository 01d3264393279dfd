package dev.paxoskv.node.platform.network;

import com.google.common.base.Throwables;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Logs why a connection to any port was refused, because its client often sees only a timeout. A cause is logged once a
 * minute for each host, so that a client which retries does not hide the others. Thread-safe.
 */
public final class Refusals {
    static final int MOST_LINES = 20;
    static final Duration PERIOD = Duration.ofMinutes(1);

    private static final int LONGEST_CAUSE = 400;
    private static final Logger LOG = Logger.getLogger(Refusals.class);
    private static final Refusals OF_PROCESS = new Refusals(System::nanoTime, LOG::warn);

    private final LongSupplier nanoTime;
    private final Consumer<String> warn;
    private final Set<String> logged = new HashSet<>();
    private long periodStart;

    Refusals(LongSupplier nanoTime, Consumer<String> warn) {
        this.nanoTime = nanoTime;
        this.warn = warn;
    }

    /** Reports a connection that the caller closes, or on which it serves nothing. */
    public static void log(Channel connection, String cause) {
        log(connection.remoteAddress(), connection.localAddress(), cause);
    }

    /** The same for the addresses of a connection, as far as they are known. */
    public static void log(@Nullable SocketAddress client, @Nullable SocketAddress port, String cause) {
        OF_PROCESS.report(client, port, cause);
    }

    /** Reports that the caller ends what it has served so far: a whole connection, or one of its streams. */
    public static void logEviction(Channel connection, boolean isWhole, String cause) {
        OF_PROCESS.report(
                isWhole ? "closed a connection" : "reset a stream",
                connection.remoteAddress(),
                connection.localAddress(),
                cause);
    }

    void report(@Nullable SocketAddress client, @Nullable SocketAddress port, String cause) {
        report("refused a connection", client, port, cause);
    }

    private synchronized void report(
            String action, @Nullable SocketAddress client, @Nullable SocketAddress port, String cause) {
        long now = nanoTime.getAsLong();
        if (logged.isEmpty() || now - periodStart >= PERIOD.toNanos()) {
            periodStart = now;
            logged.clear();
        }
        if (logged.size() > MOST_LINES) {
            return;
        }
        String line = action
                + (client instanceof InetSocketAddress from ? " from " + from.getHostString() : "")
                + (port instanceof InetSocketAddress to ? " to port " + to.getPort() : "")
                + ": " + cause.substring(0, Math.min(cause.length(), LONGEST_CAUSE));
        if (logged.add(line)) {
            warn.accept(
                    logged.size() > MOST_LINES
                            ? "further refused connections are not logged in this minute"
                            : line.replaceAll("[^ -~]", "?")); // a cause can quote the client's certificate
        }
    }

    /** Reports it if TLS fails on a connection that was just accepted, whichever library runs the handshake. */
    public static void watchTls(Channel accepted) {
        TlsWatch watch = new TlsWatch(accepted.remoteAddress(), accepted.localAddress());
        accepted.pipeline().addFirst(watch);
        var _ = accepted.closeFuture()
                .addListener(_ -> watch.closed(accepted.pipeline().get(SslHandler.class)));
    }

    /**
     * Returns why a handshake was refused. A client that just leaves was not: the health check of a load balancer, or a member
     * that gives up on a slow one.
     */
    static Optional<String> causeOfHandshake(@Nullable Throwable failure) {
        if (failure instanceof NotSslRecordException) { // its message can have the request, with a password
            return Optional.of("this port needs TLS, but the client sent plain text");
        }
        if (!(failure instanceof SSLException)) {
            return Optional.empty();
        }
        Throwable cause = Throwables.getRootCause(failure);
        String text = String.valueOf(failure.getMessage());
        String root = String.valueOf(cause.getMessage());
        return cause instanceof ClosedChannelException || root.contains("user_canceled")
                ? Optional.empty()
                : Optional.of("the TLS handshake failed: " + (text.contains(root) ? text : text + ": " + root));
    }

    /** Reports it if a library ends a connection of HTTP/2 with an error. */
    public static void watchHttp2(Channel channel, Http2Connection connection) {
        connection.addListener(new Http2ConnectionAdapter() {
            @Override
            public void onGoAwaySent(int lastStream, long code, ByteBuf details) {
                if (code == Http2Error.ENHANCE_YOUR_CALM.code()) {
                    log(channel, "the client sends too many pings, resets or empty frames");
                } else if (code != Http2Error.NO_ERROR.code() && code != Http2Error.INTERNAL_ERROR.code()) {
                    log(channel, "the client violates HTTP/2: " + Http2Error.valueOf(code));
                }
            }
        });
    }

    /** Leaves the pipeline after the first byte. */
    private static final class TlsWatch extends ChannelInboundHandlerAdapter {
        private static final int TLS_HANDSHAKE = 22;

        private final @Nullable SocketAddress client;
        private final @Nullable SocketAddress port;
        private boolean beganWithTls;

        TlsWatch(@Nullable SocketAddress client, @Nullable SocketAddress port) {
            this.client = client;
            this.port = port;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            beganWithTls = message instanceof ByteBuf bytes
                    && bytes.isReadable()
                    && bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE;
            context.fireChannelRead(message);
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
            }
        }

        void closed(@Nullable SslHandler tls) {
            if (tls != null) {
                var _ = tls.handshakeFuture().addListener(handshake -> ended(handshake.cause()));
            } else if (beganWithTls) {
                log(client, port, "the client uses TLS, but this port does not");
            }
        }

        private void ended(@Nullable Throwable failure) {
            causeOfHandshake(failure).ifPresent(cause -> log(client, port, cause));
        }
    }
}
