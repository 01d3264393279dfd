package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.HeadLimit;
import dev.paxoskv.node.server.admission.Ledger;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One call of the JSON gateway over a WebSocket, as etcd offers it. Each message of the client is a request, and each line of
 * the response is a text message. The call starts with the first message, and the connection ends with the call.
 *
 * <p>Runs on the event loop of the connection, except where {@link GatewayAnswer} allows any thread.
 */
final class GatewaySocket extends SimpleChannelInboundHandler<WebSocketFrame> implements GatewayAnswer {
    /** Up to this size, the {@link HeadLimit} limits the memory and the time of a message that is arriving. */
    static final int MAX_MESSAGE_BYTES = 128 << 10;

    private static final int MAX_WAITING_BYTES = 4 << 20;

    /** The subprotocol that precedes a token. */
    static final String BEARER = "Bearer";

    /** The approximate memory for a waiting message, without its bytes. */
    private static final int OBJECT_BYTES = 64;

    // The head of a frame, from section 5.2 of RFC 6455. Netty's encoder needs the whole payload at once.
    private static final int FINAL_TEXT_FRAME = 0x81;
    private static final int LENGTH_IN_16_BITS = 126;
    private static final int LENGTH_IN_64_BITS = 127;

    private final Gateway gateway;
    private final String path;
    private final CallHeaders headers;
    private final Channel channel;
    private final HeadLimit headLimit;
    private final Ledger.Charge charge;
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private @Nullable ByteArrayOutputStream arriving;
    private boolean started;
    private boolean closed;
    private boolean inFrame;

    /** The latest pong, or the close frame, while it waits for the end of a text frame. */
    private @Nullable WebSocketFrame control;

    private @Nullable GatewayCall call;
    private Runnable whenReady = () -> {};
    private Runnable whenGone = () -> {};

    /** @param memory limits the messages that the service has not asked for yet */
    GatewaySocket(Gateway gateway, String path, CallHeaders headers, Channel channel, Ledger memory) {
        this.gateway = gateway;
        this.path = path;
        this.headers = headers;
        this.channel = channel;
        ClientConnection connection = ClientConnection.of(channel);
        charge = memory.claim(connection, connection.scope()).charge(connection.scope());
        headLimit = Objects.requireNonNull(HeadLimit.of(channel));
    }

    static boolean isRequested(HttpRequest request) {
        return request.method().equals(HttpMethod.GET)
                && request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    /** Takes over the connection, or rejects an invalid handshake. */
    void open(HttpRequest request, HttpAnswer rejection) {
        if (!"13".equals(request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_VERSION))) {
            rejection.sendText(400, "only version 13 of WebSocket is supported\n");
            return;
        }
        FullHttpRequest whole = new DefaultFullHttpRequest(
                request.protocolVersion(), request.method(), request.uri(), Unpooled.EMPTY_BUFFER);
        whole.headers().set(request.headers());
        try {
            var _ = new WebSocketServerHandshaker13(request.uri(), BEARER, false, MAX_MESSAGE_BYTES)
                    .handshake(channel, whole);
        } catch (WebSocketHandshakeException invalid) {
            rejection.sendText(400, invalid.getMessage() + "\n");
            return;
        }
        headLimit.requestEnded();
        channel.pipeline().replace(GatewayConnection.class, "gateway-socket", this);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        if (closed) {
            return;
        }
        if (frame instanceof CloseWebSocketFrame) {
            close(WebSocketCloseStatus.NORMAL_CLOSURE);
        } else if (frame instanceof PingWebSocketFrame) {
            if (inFrame || channel.isWritable()) { // answers to a client that does not read would pile up
                control = new PongWebSocketFrame(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(frame.content())));
                writeControl();
            }
        } else if (!(frame instanceof PongWebSocketFrame)) {
            receive(frame);
        }
        if (arriving == null) {
            headLimit.complete(false);
        }
    }

    private void receive(WebSocketFrame frame) {
        ByteArrayOutputStream message = arriving == null ? new ByteArrayOutputStream() : arriving;
        message.writeBytes(ByteBufUtil.getBytes(frame.content()));
        arriving = frame.isFinalFragment() ? null : message;
        if (message.size() > MAX_MESSAGE_BYTES) {
            close(WebSocketCloseStatus.MESSAGE_TOO_BIG);
        } else if (frame.isFinalFragment() && started) {
            enqueue(message.toByteArray());
        } else if (frame.isFinalFragment()) {
            started = true;
            call = gateway.call(path, headers, this);
            if (call != null) {
                call.start(message.toByteArray(), this::next);
            }
        }
    }

    private void enqueue(byte[] message) {
        int bytes = message.length + OBJECT_BYTES;
        if (waitingBytes + bytes > MAX_WAITING_BYTES
                || !ClientConnection.of(channel).countArrived(charge, waitingBytes + bytes)) {
            close(WebSocketCloseStatus.TRY_AGAIN_LATER);
            return;
        }
        waitingBytes += bytes;
        waiting.add(message);
        pace();
        if (call != null) {
            call.moreArrived();
        }
    }

    private void pace() {
        ClientConnection.of(channel).reads(waitingBytes < MAX_MESSAGE_BYTES);
    }

    /** Returns the next message; null if none waits. */
    private byte @Nullable [] next() {
        byte[] message = waiting.poll();
        if (message != null) {
            waitingBytes -= message.length + OBJECT_BYTES;
            var _ = charge.set(waitingBytes);
            pace();
        }
        return message;
    }

    private void close(WebSocketCloseStatus status) {
        if (!closed) {
            closed = true;
            control = new CloseWebSocketFrame(status);
            writeControl();
        }
    }

    private void writeControl() {
        WebSocketFrame frame = control;
        if (frame != null && !inFrame) {
            control = null;
            var _ = channel.writeAndFlush(frame)
                    .addListener(closed ? ChannelFutureListener.CLOSE : ChannelFutureListener.CLOSE_ON_FAILURE);
        }
    }

    @Override
    public void send(int status, String contentType, byte[] body) {
        execute(() -> {
            beginMessage(body.length, false);
            writePiece(body, true);
            end();
        });
    }

    @Override
    public void beginMessage(long length, boolean inStream) {
        if (closed) {
            return;
        }
        ByteBuf head = channel.alloc().buffer(2 + Long.BYTES).writeByte(FINAL_TEXT_FRAME);
        if (length < LENGTH_IN_16_BITS) {
            head.writeByte((int) length);
        } else if (length < 1 << Short.SIZE) {
            head.writeByte(LENGTH_IN_16_BITS).writeShort((int) length);
        } else {
            head.writeByte(LENGTH_IN_64_BITS).writeLong(length);
        }
        inFrame = true;
        var _ = channel.write(head);
    }

    @Override
    public void writePiece(byte[] piece, boolean isLast) {
        if (inFrame) {
            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(piece));
            inFrame = !isLast;
            writeControl();
        }
    }

    @Override
    public void end() {
        close(WebSocketCloseStatus.NORMAL_CLOSURE);
    }

    @Override
    public boolean isWritable() {
        return channel.isWritable();
    }

    @Override
    public ByteBufAllocator allocator() {
        return channel.alloc();
    }

    @Override
    public void onChange(Runnable ready, Runnable gone) {
        whenReady = ready;
        whenGone = gone;
    }

    @Override
    public void execute(Runnable task) {
        channel.eventLoop().execute(task);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (isWritable()) {
            whenReady.run();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!started && (event.equals(GatewayConnection.DRAIN) || event instanceof IdleStateEvent)) {
            close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closed = true;
        whenGone.run();
    }

    /** The connection broke, or the client has violated the protocol. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
        var _ = context.close();
    }
}
