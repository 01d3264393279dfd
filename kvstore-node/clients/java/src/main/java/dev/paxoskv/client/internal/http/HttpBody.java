package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** The body of a response. It ends with its length, its last chunk or the connection. */
final class HttpBody extends InputStream {
    static final int MAX_LINE = 64 << 10;
    private static final long UNTIL_CLOSE = Long.MAX_VALUE;
    private static final int HEXADECIMAL = 16;

    private final InputStream in;
    private final Connection connection;
    private final boolean kept;
    private final boolean chunked;
    /** Bytes that remain of the body, or of the current chunk. */
    private long left;

    private boolean first = true;
    private boolean ended;

    /** What a body tells its connection. */
    interface Connection {
        /** The body was read to its end. */
        void ended(boolean kept);

        void close();
    }

    /**
     * A body that was not read yet.
     *
     * @param headers describe how it ends
     * @param kept whether the server keeps the connection open after it
     */
    HttpBody(InputStream in, Map<String, String> headers, Connection connection, boolean kept) throws IOException {
        this.in = in;
        this.connection = connection;
        this.kept = kept;
        chunked = "chunked".equalsIgnoreCase(headers.get("Transfer-Encoding"));
        String length = headers.get("Content-Length");
        left = chunked ? 0 : length == null ? UNTIL_CLOSE : number(length, 10);
        if (left == 0 && !chunked) {
            end();
        }
    }

    private static long number(String text, int radix) throws IOException {
        try {
            long number = Long.parseLong(text.strip(), radix);
            if (number >= 0 && number != UNTIL_CLOSE) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IOException("the answer has an invalid length");
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (chunked && left == 0 && !ended) {
            beginChunk();
        }
        if (ended) {
            return -1;
        }
        int count = in.read(into, offset, (int) Math.min(length, left));
        if (count < 0 && left == UNTIL_CLOSE) {
            ended = true;
            return -1;
        }
        if (count < 0) {
            throw new EOFException("the connection was closed before the end of the answer");
        }
        left -= left == UNTIL_CLOSE ? 0 : count;
        if (left == 0 && !chunked) {
            end();
        }
        return count;
    }

    private void beginChunk() throws IOException {
        if (!first && !line(in).isEmpty()) {
            throw new IOException("a chunk of the answer is longer than its length");
        }
        first = false;
        left = number(line(in).replaceFirst(";.*", ""), HEXADECIMAL);
        if (left == 0) {
            while (!line(in).isEmpty()) {
                // trailers carry nothing that a client reads
            }
            end();
        }
    }

    private void end() {
        ended = true;
        connection.ended(kept);
    }

    /** Reads a line without its end. */
    static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed before the end of the answer");
            }
            if (line.size() == MAX_LINE) {
                throw new IOException("the answer has invalid headers");
            }
            line.write(next);
        }
        String text = line.toString(ISO_8859_1);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    @Override
    public void close() {
        if (!ended) {
            connection.close();
        }
    }
}
