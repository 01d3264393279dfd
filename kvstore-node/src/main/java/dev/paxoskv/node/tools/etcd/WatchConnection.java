package dev.paxoskv.node.tools.etcd;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.node.platform.network.Sockets;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * The bytes that a member of etcd sends on a watch. One message holds up to 1,000 revisions, which can be more than a gigabyte,
 * and gRPC's library delivers only whole messages. So this speaks HTTP/2, whose window limits the bytes that wait in memory.
 * Further ones wait in a file, because etcd stops its writes to reread the history for a watcher that has fallen behind. Used
 * by one thread.
 */
public final class WatchConnection implements AutoCloseable {
    private static final int WINDOW = 4 << 20;
    private static final int STREAM = 3;
    private static final long SPOOLED_BYTES = 256 << 20;

    private final StoreMember member;
    private final Duration silence;
    private final Spool frames;
    private final CompletableFuture<Status> ended = new CompletableFuture<>();
    private final Http2ConnectionHandler http = new Http2ConnectionHandlerBuilder()
            .server(false)
            .initialSettings(Http2Settings.defaultSettings().pushEnabled(false).initialWindowSize(WINDOW))
            .gracefulShutdownTimeoutMillis(0)
            .frameListener(new Frames())
            .build();
    private final Channel channel;
    private final FrameInput input = new FrameInput(this::awaitFrame);
    private int unacknowledged;

    /** Sends the request. A read fails if it, or a ping, gets nothing for the time {@code silence}. */
    public WatchConnection(
            StoreMember member, WatchRequest request, EventLoopGroup threads, Duration silence, Path workDirectory) {
        frames = new Spool(workDirectory, WINDOW / 4, SPOOLED_BYTES);
        this.member = member;
        this.silence = silence;
        URI address = member.address();
        Sender sender = new Sender(headers(member), request.toByteArray());
        SslHandler tls = Endpoints.isSecure(address) ? tls(member) : null;
        channel = new Bootstrap()
                .group(threads)
                .channel(Sockets.connection())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel created) {
                        created.pipeline()
                                .addLast(
                                        new IdleStateHandler(member.maxIdle().toMillis(), 0, 0, TimeUnit.MILLISECONDS));
                        if (tls != null) {
                            created.pipeline().addLast(tls);
                        }
                        created.pipeline().addLast(http, sender, new Pinger());
                    }
                })
                .connect(Endpoints.host(address), Endpoints.port(address))
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        end(Status.UNAVAILABLE.withCause(connected.cause()));
                    }
                })
                .channel();
    }

    /** Fails if the bytes of a watch cannot wait in this directory. */
    public static void checkWorkDirectory(Path directory) throws IOException {
        Spool.create(directory, SPOOLED_BYTES).close();
    }

    private static Http2Headers headers(StoreMember member) {
        Http2Headers headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme(member.address().getScheme())
                .authority(member.address().getRawAuthority())
                .path("/" + WatchGrpc.getWatchMethod().getFullMethodName())
                .add("content-type", "application/grpc")
                .add("te", "trailers")
                .add("hasleader", "true"); // a member that is cut off ends the watch
        String token = member.freshToken();
        return token.isEmpty() ? headers : headers.add("token", token);
    }

    private static SslHandler tls(StoreMember member) {
        URI address = member.address();
        SSLEngine engine = member.tls().context().createSSLEngine(Endpoints.host(address), Endpoints.port(address));
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setApplicationProtocols(new String[] {"h2"});
        engine.setSSLParameters(parameters);
        return new SslHandler(engine);
    }

    public boolean hasBytes() {
        return input.hasBytes() || frames.isReady();
    }

    /** Returns whether etcd has had to keep bytes back, because the file is full. */
    public boolean hasOverflowed() {
        return frames.hasOverflowed();
    }

    /** Ends the watch in etcd. Reads fail after the bytes that have arrived. */
    public void hangUp() {
        var _ = channel.close();
    }

    /** Returns the next bytes as a stream of their own, whose reads throw {@link StoreFailure}. */
    public InputStream next(int size) {
        return input.next(size);
    }

    private byte[] awaitFrame() {
        try {
            Spool.Chunk next = frames.take(nanosLeft(silence));
            if (next == null) {
                throw member.failure(ended.getNow(Status.DEADLINE_EXCEEDED));
            }
            acknowledge(next.fromFile() ? 0 : next.bytes().length);
            return next.bytes();
        } catch (IOException e) {
            throw member.failure(Status.UNAVAILABLE.withCause(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw member.failure(Status.CANCELLED);
        }
    }

    /** Shortens a wait to the deadline of the thread's gRPC context, if there is one. */
    private static long nanosLeft(Duration wait) {
        Deadline deadline = Context.current().getDeadline();
        return Math.min(
                wait.toNanos(), deadline == null ? Long.MAX_VALUE : deadline.timeRemaining(TimeUnit.NANOSECONDS));
    }

    private void acknowledge(int bytes) {
        unacknowledged += bytes;
        if (unacknowledged < WINDOW / 8) {
            return;
        }
        int consumed = unacknowledged;
        unacknowledged = 0;
        channel.eventLoop().execute(() -> {
            try {
                http.decoder().flowController().consumeBytes(http.connection().stream(STREAM), consumed);
                channel.flush();
            } catch (Http2Exception e) {
                end(Status.UNAVAILABLE.withCause(e));
            }
        });
    }

    private void end(Status status) {
        if (ended.complete(status)) {
            frames.finish();
        }
    }

    @Override
    public void close() {
        hangUp();
        frames.close();
    }

    private final class Sender extends ChannelInboundHandlerAdapter {
        private final Http2Headers headers;
        private final byte[] request;

        Sender(Http2Headers headers, byte[] request) {
            this.headers = headers;
            this.request = request;
        }

        @Override
        public void channelActive(ChannelHandlerContext own) throws Http2Exception {
            ChannelHandlerContext context = own.pipeline().context(http);
            ByteBuf message =
                    Unpooled.buffer().writeByte(0).writeInt(request.length).writeBytes(request);
            http.decoder()
                    .flowController()
                    .incrementWindowSize(http.connection().connectionStream(), WINDOW);
            var _ = http.encoder().writeHeaders(context, STREAM, headers, 0, false, context.newPromise());
            var _ = http.encoder().writeData(context, STREAM, message, 0, false, context.newPromise());
            own.flush();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(Status.UNAVAILABLE.withDescription("the connection of the watch was closed"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(Status.UNAVAILABLE.withCause(cause));
        }
    }

    /** Keeps a quiet watch known to firewalls, and ends one that they have forgotten before a revision is late. */
    private final class Pinger extends ChannelInboundHandlerAdapter {
        private long pingedAt;

        @Override
        public void userEventTriggered(ChannelHandlerContext own, Object event) {
            if (!(event instanceof IdleStateEvent idle)) {
                own.fireUserEventTriggered(event);
            } else if (idle.isFirst()) {
                pingedAt = System.nanoTime();
                ChannelHandlerContext context = own.pipeline().context(http);
                var _ = http.encoder().writePing(context, false, 0, context.newPromise());
                own.flush();
            } else if (System.nanoTime() - pingedAt >= silence.toNanos()) {
                end(Status.DEADLINE_EXCEEDED);
                var _ = own.close();
            }
        }
    }

    private final class Frames extends Http2FrameAdapter {
        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean last) {
            boolean inFile = data.isReadable() && frames.add(ByteBufUtil.getBytes(data));
            return padding + (inFile ? data.readableBytes() : 0);
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean last) {
            if (last || !"200".contentEquals(Objects.requireNonNullElse(headers.status(), ""))) {
                end(Status.fromCodeValue(headers.getInt("grpc-status", Status.Code.UNAVAILABLE.value()))
                        .withDescription(headers.get("grpc-message", "the watch has ended")
                                .toString()));
            }
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int stream, long error) {
            end(Status.UNAVAILABLE.withDescription("the watch was reset"));
        }
    }
}
