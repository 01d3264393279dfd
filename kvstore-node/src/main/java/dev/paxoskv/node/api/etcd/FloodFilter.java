package dev.paxoskv.node.api.etcd;

import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;
import static io.netty.handler.codec.http2.Http2Flags.END_HEADERS;
import static io.netty.handler.codec.http2.Http2Flags.END_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Settings;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Answers rejected calls, and takes their frames out of the bytes of a connection with HTTP/2. Netty needs a tenth of the CPU of a
 * small put only to open and close its stream.
 *
 * <p>Until it is started, it only follows the bounds of the frames. Calls that it cannot read cheaply pass unchanged. It must be
 * directly before the handler for HTTP/2, from the first byte on.
 */
final class FloodFilter extends ChannelInboundHandlerAdapter {
    private static final int PREFACE_BYTES = 24;
    private static final int LONGEST_BLOCK = 4096;
    private static final int MOST_UNFINISHED = 4096;
    private static final int WINDOW_BYTES = 1 << 30;

    private final Http2ConnectionHandler http2;
    private final Predicate<Http2Headers> rejects;
    private final StatelessHeaders headers = new StatelessHeaders();

    /** Rejected calls that get their answer at the end of the request, and whether they have got a larger window. */
    private final Map<Integer, Boolean> unfinished = new HashMap<>();

    private byte[] answer = {};
    private int newestTaken;

    // The current frame. A header that ends in a later read is held back.
    private final byte[] header = new byte[FRAME_HEADER_LENGTH];
    private final ByteBuffer fields = ByteBuffer.wrap(header);
    private int held;
    private int remaining = PREFACE_BYTES;
    private boolean takes;

    FloodFilter(Http2ConnectionHandler http2, Predicate<Http2Headers> rejects) {
        this.http2 = http2;
        this.rejects = rejects;
    }

    /** Asks the client for {@link StatelessHeaders}, for the rest of the connection. */
    void start(ChannelHandlerContext ofHttp2, Http2Headers rejection) throws Http2Exception {
        ByteBuf block = Unpooled.buffer();
        try (var encoder = new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.ALWAYS_SENSITIVE)) {
            encoder.encodeHeaders(1, rejection, block);
        }
        answer = ByteBufUtil.getBytes(block);
        // Past the encoder, because Netty would close the connections of clients and proxies that ignore this setting.
        var _ = http2.encoder()
                .frameWriter()
                .writeSettings(ofHttp2, new Http2Settings().headerTableSize(0), ofHttp2.newPromise());
    }

    /** The handler for HTTP/2 flushes after each read. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Http2Exception {
        ByteBuf in = (ByteBuf) message;
        try {
            new Read(context, in).run();
        } catch (Http2Exception | RuntimeException e) {
            in.release();
            throw e;
        }
        context.fireChannelRead(in);
    }

    /** One buffer. The bytes from its reader index to the position are still to be passed on. */
    private final class Read {
        private final ChannelHandlerContext context;
        private final ByteBuf in;
        private int position;
        private int takenData;
        private @Nullable ByteBuf answers;

        Read(ChannelHandlerContext context, ByteBuf in) {
            this.context = context;
            this.in = in;
            position = in.readerIndex();
        }

        void run() throws Http2Exception {
            while (position < in.writerIndex()) {
                if (remaining == 0) {
                    readHeader();
                } else {
                    int length = Math.min(remaining, in.writerIndex() - position);
                    remaining -= length;
                    takenData += takes && header[3] == DATA ? length : 0;
                    advance(length, takes);
                }
            }
            if (answers != null) {
                var _ = context.write(answers);
            }
            if (takenData > 0) { // without a stream, this only returns the bytes to the window of the connection
                http2.decoder().flowController().receiveFlowControlledFrame(null, in.slice(0, takenData), 0, false);
            }
        }

        private void readHeader() {
            int length = Math.min(FRAME_HEADER_LENGTH - held, in.writerIndex() - position);
            boolean isSplit = length < FRAME_HEADER_LENGTH;
            in.getBytes(position, header, held, length);
            held = (held + length) % FRAME_HEADER_LENGTH;
            if (held == 0) {
                remaining = fields.getInt(0) >>> 8;
                takes = answer.length > 0 && takesFrame(position + length);
                if (isSplit && !takes) {
                    context.fireChannelRead(Unpooled.copiedBuffer(header));
                }
            }
            advance(length, isSplit || takes);
        }

        private boolean takesFrame(int payload) {
            pass(); // the decision depends on the streams that earlier frames open
            int stream = fields.getInt(5) & Integer.MAX_VALUE;
            byte type = header[3];
            if (type == HEADERS) {
                return takesCall(stream, payload);
            }
            if ((type != DATA && type != RST_STREAM && type != WINDOW_UPDATE)
                    || stream > newestTaken
                    || http2.connection().stream(stream) != null) {
                return false;
            }
            if (type == RST_STREAM) {
                unfinished.remove(stream);
            } else if (type == DATA && (header[4] & END_STREAM) != 0 && unfinished.remove(stream) != null) {
                beginFrame(answer.length, HEADERS, END_HEADERS | END_STREAM, stream)
                        .writeBytes(answer);
            } else if (type == DATA && unfinished.replace(stream, false, true)) {
                beginFrame(Integer.BYTES, WINDOW_UPDATE, 0, stream).writeInt(WINDOW_BYTES);
            }
            return true;
        }

        private ByteBuf beginFrame(int length, byte type, int flags, int stream) {
            if (answers == null) {
                answers = context.alloc().buffer();
            }
            return answers.writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream);
        }

        private boolean takesCall(int stream, int payload) {
            if (header[4] != END_HEADERS
                    || stream % 2 == 0
                    || stream
                            <= Math.max(newestTaken, http2.connection().remote().lastStreamCreated())
                    || remaining > Math.min(LONGEST_BLOCK, in.writerIndex() - payload)
                    || unfinished.size() >= MOST_UNFINISHED
                    || !context.channel().isWritable()) {
                return false;
            }
            Http2Headers call = headers.read(ByteBufUtil.getBytes(in, payload, remaining));
            if (call == null || !rejects.test(call)) {
                return false;
            }
            newestTaken = stream;
            unfinished.put(stream, false);
            return true;
        }

        private void advance(int length, boolean isLeftOut) {
            if (isLeftOut) {
                pass();
                in.skipBytes(length);
            }
            position += length;
        }

        private void pass() {
            if (position > in.readerIndex()) {
                context.fireChannelRead(in.readRetainedSlice(position - in.readerIndex()));
            }
        }
    }
}
