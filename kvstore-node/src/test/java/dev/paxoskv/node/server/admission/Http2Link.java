package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Netty's HTTP/2 client, connected in memory to a server with an {@link Http2Intake}. The test moves the bytes and the server's
 * clock. The server counts each call in the budgets of its port, and answers only when the test says so.
 */
final class Http2Link {
    static final int USUAL_STREAMS = 1024;

    final ClientConnection connection;
    final Http2Intake intake;

    /** The streams whose head the server has read, those whose body it has read, and those that it has reset. */
    final List<Integer> begun = new ArrayList<>();

    final List<Integer> complete = new ArrayList<>();
    final List<Integer> reset = new ArrayList<>();

    /** How many bodies the server has read each time before another task of its event loop could run. */
    final List<Integer> completeBeforeOtherTasks = new ArrayList<>();

    private final EmbeddedChannel serverChannel = new EmbeddedChannel();
    private final EmbeddedChannel clientChannel = new EmbeddedChannel();
    private final Http2ConnectionHandler server;
    private final Http2ConnectionHandler client;
    private final PortBudgets port;
    private int nextStream = 1;
    private int answered;

    /** @param refills see {@link Http2Intake#Http2Intake} */
    Http2Link(PortBudgets port, boolean refills) {
        this.port = port;
        serverChannel.freezeTime();
        connection = ClientConnection.of(serverChannel);
        server = handler(true, new Server());
        client = handler(false, new Client());
        intake = new Http2Intake(serverChannel, server, port.memory(), refills);
        serverChannel.pipeline().addLast(intake.turns(), server);
        clientChannel.pipeline().addLast(client);
        roundTrip();
        roundTrip();
    }

    private static Http2ConnectionHandler handler(boolean isServer, Http2FrameListener listener) {
        return new Http2ConnectionHandlerBuilder()
                .server(isServer)
                .initialSettings(new Http2Settings().maxConcurrentStreams(USUAL_STREAMS))
                .frameListener(listener)
                .build();
    }

    /** Lets the client send this much more on all streams together, as for a distant client. */
    void widen(int bytes) {
        intake.widen(server.connection().connectionStream(), bytes);
        serverChannel.flush();
        toClient();
    }

    /** Begins a request with these names and values of headers, and returns its stream. */
    int head(String... fields) {
        Http2Headers headers =
                new DefaultHttp2Headers().method("POST").scheme("http").path("/");
        for (int i = 0; i < fields.length; i += 2) {
            headers.add(fields[i], fields[i + 1]);
        }
        int stream = nextStream;
        nextStream += 2;
        var _ = client.encoder().writeHeaders(context(), stream, headers, 0, false, clientChannel.newPromise());
        return stream;
    }

    /** Sends a body that is also a message of gRPC, as far as the windows allow it. */
    void body(int stream, int bytes, boolean isLast) {
        ByteBuf body = bytes == 0
                ? Unpooled.EMPTY_BUFFER
                : Unpooled.buffer().writeByte(0).writeInt(bytes - 5).writeZero(bytes - 5);
        write(stream, body, isLast);
    }

    /** Sends the next bytes of a body that has a {@code Content-Length}, as far as the windows allow it. */
    void part(int stream, int bytes, boolean isLast) {
        write(stream, Unpooled.buffer().writeZero(bytes), isLast);
    }

    private void write(int stream, ByteBuf data, boolean isLast) {
        var _ = client.encoder().writeData(context(), stream, data, 0, isLast, clientChannel.newPromise());
        clientChannel.flush();
    }

    /** Answers the oldest open calls, and passes that to the client. */
    void answer(int calls) {
        ChannelHandlerContext context = Objects.requireNonNull(connection.http2());
        Http2Headers ok = new DefaultHttp2Headers().status("200");
        for (int i = 0; i < calls; i++) {
            var _ = server.encoder().writeHeaders(context, begun.get(answered++), ok, 0, true, context.newPromise());
        }
        toClient();
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(clientChannel.pipeline().context(client));
    }

    /** Passes all that the client has sent to the server, as one read of its socket. */
    void toServer() {
        move(clientChannel, serverChannel);
    }

    void toClient() {
        move(serverChannel, clientChannel);
    }

    void roundTrip() {
        toServer();
        toClient();
    }

    private static void move(EmbeddedChannel from, EmbeddedChannel to) {
        from.flush();
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf part = from.readOutbound(); part != null; part = from.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        to.writeInbound(all);
    }

    void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 10) {
            serverChannel.advanceTimeBy(10, TimeUnit.MILLISECONDS);
            serverChannel.runPendingTasks();
        }
    }

    /** The limit for streams that the client knows. */
    int streams() {
        return client.connection().local().maxActiveStreams();
    }

    /** Lets the client open any number of streams, until the server announces another limit. */
    void ignoreStreamLimit() {
        client.connection().local().maxActiveStreams(Integer.MAX_VALUE);
    }

    /** What the client may still send on all streams together. */
    int connectionWindow() {
        return client.encoder().flowController().windowSize(client.connection().connectionStream());
    }

    /** The window that the client assumes for a new stream. */
    int firstWindow() {
        return client.encoder().flowController().initialWindowSize();
    }

    private final class Server extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean isLast)
                throws Http2Exception {
            Scope call = Objects.requireNonNull(intake.scopeOf(id));
            if (port.admit(connection, call, CallKind.SHORT)) {
                begun.add(id);
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
            if (isLast) {
                complete.add(id);
                connection.later(() -> completeBeforeOtherTasks.add(complete.size()));
            }
            return data.readableBytes() + padding;
        }
    }

    private final class Client extends Http2FrameAdapter {
        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int id, long error) {
            reset.add(id);
        }
    }
}
