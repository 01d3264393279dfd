package dev.paxoskv.node.platform.network;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;

/** An HTTP/2 and gRPC client that can send incomplete requests and leave answers unread. Libraries cannot do this. */
public final class RawHttp2 implements AutoCloseable {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int END_STREAM = 1;
    private static final int WINDOW_UPDATE = 8;
    private static final int CONTINUATION = 9;
    private static final int INITIAL_WINDOW = 4;
    private static final int CANCEL = 8;
    private static final int FRAME_BYTES = 16_000;

    private final Socket socket;
    private final DataOutputStream out;
    private int nextStream = 1;
    private int resets;
    private int lastFlags;
    private int lastStream;
    private byte[] lastPayload = {};

    /** @param window bytes of an answer that the server may send */
    public RawHttp2(int port, int window) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        ByteArrayOutputStream settings = new ByteArrayOutputStream();
        DataOutputStream setting = new DataOutputStream(settings);
        setting.writeShort(INITIAL_WINDOW);
        setting.writeInt(window);
        frame(SETTINGS, 0, 0, settings.toByteArray());
    }

    /** Begins a call and returns its stream. */
    public int begin(String method) throws IOException {
        int stream = nextStream;
        nextStream += 2;
        frame(HEADERS, END_HEADERS, stream, headers(method));
        return stream;
    }

    /** Begins a call with a {@code grpc-timeout}, and returns its stream. */
    public int begin(String method, String timeout) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        headers.writeBytes(headers(method));
        header(headers, "grpc-timeout", timeout);
        int stream = nextStream;
        nextStream += 2;
        frame(HEADERS, END_HEADERS, stream, headers.toByteArray());
        return stream;
    }

    /** Begins a call with a whole message, but does not {@link #end} its stream. Returns the stream. */
    public int beginWithMessage(String method, byte[] request, boolean compresses) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        headers.writeBytes(headers(method));
        header(headers, "grpc-encoding", compresses ? "gzip" : "identity");
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        try (OutputStream encoder = compresses ? new GZIPOutputStream(encoded) : encoded) {
            encoder.write(request);
        }
        byte[] message = message(encoded.toByteArray());
        message[0] = (byte) (compresses ? 1 : 0);

        int stream = nextStream;
        nextStream += 2;
        frame(HEADERS, END_HEADERS, stream, headers.toByteArray());
        send(stream, 0, message);
        return stream;
    }

    /** Tells the server that no more data follows. */
    public void end(int stream) throws IOException {
        frame(DATA, END_STREAM, stream, new byte[0]);
    }

    /** Sends a complete GET request and returns its stream. */
    public int get(String target) throws IOException {
        int stream = queueGet(target);
        out.flush();
        return stream;
    }

    /** Sends a request and cancels it in one packet, so that the stream is gone before the server has its answer. */
    public void getAndReset(String target) throws IOException {
        reset(queueGet(target));
    }

    /** Begins a POST request whose body does not arrive, and returns its stream. */
    public int beginPost(String target) throws IOException {
        int stream = queueHead("POST", target, 0);
        out.flush();
        return stream;
    }

    private int queueGet(String target) throws IOException {
        return queueHead("GET", target, END_STREAM);
    }

    private int queueHead(String method, String target, int flags) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        header(headers, ":method", method);
        header(headers, ":scheme", "http");
        header(headers, ":path", target);
        header(headers, ":authority", "localhost");
        int stream = nextStream;
        nextStream += 2;
        queue(HEADERS, END_HEADERS | flags, stream, headers.toByteArray());
        return stream;
    }

    /** Sends headers that do not end, until the server closes the connection or all CONTINUATION frames are sent. */
    public void sendEndlessHeaders(String method, int frames, int bytesOfFrame) throws IOException {
        frame(HEADERS, 0, nextStream, headers(method));
        try {
            for (int i = 0; i < frames; i++) {
                frame(CONTINUATION, 0, nextStream, new byte[bytesOfFrame]);
            }
        } catch (IOException closed) {
            // the server has had enough
        }
    }

    private static byte[] headers(String method) {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        header(headers, ":method", "POST");
        header(headers, ":scheme", "http");
        header(headers, ":path", "/" + method);
        header(headers, ":authority", "test");
        header(headers, "content-type", "application/grpc");
        header(headers, "te", "trailers");
        return headers.toByteArray();
    }

    /** A literal header without indexing. */
    private static void header(ByteArrayOutputStream headers, String name, String value) {
        headers.write(0);
        headers.write(name.length());
        headers.writeBytes(name.getBytes(US_ASCII));
        headers.write(value.length());
        headers.writeBytes(value.getBytes(US_ASCII));
    }

    /** Sends the beginning of a message. */
    public void sendPart(int stream, int announced, int sent) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream message = new DataOutputStream(bytes);
        message.write(0);
        message.writeInt(announced);
        message.write(new byte[sent]);
        send(stream, 0, bytes.toByteArray());
    }

    /** Sends the only request of a call. */
    public void sendRequest(int stream, byte[] request) throws IOException {
        send(stream, END_STREAM, message(request));
    }

    /** Sends the whole body of a POST request. */
    public void sendBody(int stream, String body) throws IOException {
        send(stream, END_STREAM, body.getBytes(US_ASCII));
    }

    /** Sends a request of a stream. */
    public void sendMessage(int stream, byte[] request) throws IOException {
        send(stream, 0, message(request));
    }

    private static byte[] message(byte[] request) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream message = new DataOutputStream(bytes);
        message.write(0);
        message.writeInt(request.length);
        message.write(request);
        return bytes.toByteArray();
    }

    private void send(int stream, int flags, byte[] bytes) throws IOException {
        for (int from = 0; from < bytes.length; from += FRAME_BYTES) {
            int to = Math.min(bytes.length, from + FRAME_BYTES);
            frame(DATA, to == bytes.length ? flags : 0, stream, Arrays.copyOfRange(bytes, from, to));
        }
    }

    public void reset(int stream) throws IOException {
        frame(RST_STREAM, 0, stream, new byte[] {0, 0, 0, CANCEL});
    }

    /** Opens all windows and cancels a call in one packet, so that the server is in the middle of writing. */
    public void widenAndReset(int stream) throws IOException {
        queue(WINDOW_UPDATE, 0, 0, new byte[] {1, 0, 0, 0});
        queue(SETTINGS, 0, 0, new byte[] {0, INITIAL_WINDOW, 1, 0, 0, 0});
        reset(stream);
    }

    private void frame(int type, int flags, int stream, byte[] payload) throws IOException {
        queue(type, flags, stream, payload);
        out.flush();
    }

    private void queue(int type, int flags, int stream, byte[] payload) throws IOException {
        out.writeByte(payload.length >> 16);
        out.writeShort(payload.length);
        out.writeByte(type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    /** Waits until the server answers a call. */
    public void awaitAnswer() throws IOException {
        await(HEADERS);
    }

    /** Waits until the server answers this call, and returns whether a message follows. */
    public boolean awaitsMessage(int stream) throws IOException {
        do {
            await(HEADERS);
        } while (lastStream != stream);
        return (lastFlags & END_STREAM) == 0;
    }

    /** Waits until the server rejects a call without an answer. */
    public void awaitReset() throws IOException {
        await(RST_STREAM);
    }

    /** Waits until the server sends a ping, and returns its data. */
    public byte[] awaitPing() throws IOException {
        await(PING);
        return lastPayload;
    }

    public void answerPing(byte[] data) throws IOException {
        frame(PING, ACK, 0, data);
    }

    /** Waits until the server announces this window for new streams. */
    public void awaitFirstWindow(int bytes) throws IOException {
        byte[] setting = ByteBuffer.allocate(6)
                .putShort((short) INITIAL_WINDOW)
                .putInt(bytes)
                .array();
        do {
            await(SETTINGS);
        } while (!Arrays.equals(lastPayload, setting));
    }

    /** The number of resets that it has read. */
    public int resets() {
        return resets;
    }

    private void await(int expected) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int type;
        do {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            type = in.readUnsignedByte();
            resets += type == RST_STREAM ? 1 : 0;
            lastFlags = in.readUnsignedByte();
            lastStream = in.readInt();
            lastPayload = new byte[length];
            in.readFully(lastPayload);
        } while (type != expected);
    }

    /** Waits until the server closes the connection. */
    public void awaitEnd() {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketTimeoutException open) {
            throw new AssertionError("the connection is still open", open);
        } catch (IOException reset) {
            // a reset also closes the connection
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
