package dev.paxoskv.client.internal.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads text as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark, with any line end.
 *
 * <p>The mark is dropped, and CR LF and CR become LF. Invalid bytes and NUL characters cause an
 * {@link InvalidTextException} with the source and the line, after all text before them was returned. The reader buffers
 * a fixed amount, and returns a line as soon as it has arrived. It is not thread-safe.
 */
public final class TextReader extends Reader {
    private static final int BUFFER_SIZE = 8192;
    private static final int BYTES_TO_DETECT = 4;
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private final InputStream in;
    private final String source;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).limit(0);
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE).limit(0);
    private @Nullable CharsetDecoder decoder;
    private boolean ended;
    private boolean started;
    private boolean afterCarriageReturn;
    private long line = 1;
    private long lineOfLastChar;

    /** @param source the name of the stream in messages, such as {@code standard input} */
    public TextReader(InputStream in, String source) {
        this.in = in;
        this.source = source;
    }

    /** Opens a file. */
    public static TextReader open(Path file) throws IOException {
        return new TextReader(Files.newInputStream(file), file.toString());
    }

    /** Reads a whole file of at most {@code maxChars} characters. A pipe is {@linkplain SmallFiles read once}. */
    public static String readString(Path file, int maxChars) throws IOException {
        // a character takes at most four bytes, also as CR LF in UTF-16
        byte[] start = SmallFiles.read(file, (int) Math.min(Integer.MAX_VALUE, 4L * maxChars + 16));
        try (TextReader reader = new TextReader(new ByteArrayInputStream(start), file.toString())) {
            return reader.readRest(maxChars);
        }
    }

    /** Reads the remaining text, which may have at most {@code maxChars} characters. */
    public String readRest(int maxChars) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int c = read(); c >= 0; c = read()) {
            if (text.length() == maxChars) {
                throw new InvalidTextException(source + " is longer than " + maxChars + " characters");
            }
            text.append((char) c);
        }
        return text.toString();
    }

    /** Reads a line of at most {@code maxChars} characters, without its line end; null at the end of the text. */
    public @Nullable String readLine(int maxChars) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int c = read(); c != '\n'; c = read()) {
            if (c < 0) {
                return text.isEmpty() ? null : text.toString();
            }
            if (text.length() == maxChars) {
                throw invalid("the line is longer than " + maxChars + " characters");
            }
            text.append((char) c);
        }
        return text.toString();
    }

    /** The number of the line that was read last, from 1; 0 before the first character. */
    public long lineNumber() {
        return lineOfLastChar;
    }

    @Override
    public int read() throws IOException {
        while (chars.hasRemaining() || decode()) {
            int c = take();
            if (c >= 0) {
                return c;
            }
        }
        return -1;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        int first = read();
        if (first < 0) {
            return -1;
        }
        target[offset] = (char) first;
        int count = 1;
        while (count < length && chars.hasRemaining() && chars.get(chars.position()) != 0) {
            int c = take();
            if (c >= 0) {
                target[offset + count++] = (char) c;
            }
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Consumes a decoded character; returns -1 if it is not part of the text. */
    private int take() throws InvalidTextException {
        char c = chars.get();
        if (c == 0) {
            throw invalid("found a NUL character, so this is not text; save it as UTF-8");
        }
        boolean dropped = (c == BYTE_ORDER_MARK && !started) || (c == '\n' && afterCarriageReturn);
        started = true;
        afterCarriageReturn = c == '\r';
        if (dropped) {
            return -1;
        }
        lineOfLastChar = line;
        if (c == '\r' || c == '\n') {
            line++;
            return '\n';
        }
        return c;
    }

    /** Decodes at least one character; returns false at the end of the text. */
    private boolean decode() throws IOException {
        CharsetDecoder current = decoder();
        while (true) {
            CoderResult result = current.decode(bytes, chars.clear(), ended);
            if (chars.flip().hasRemaining()) {
                return true;
            }
            if (result.isError()) {
                throw invalid("byte 0x%02X is not valid %s; save the text as UTF-8"
                        .formatted(bytes.get(bytes.position()), current.charset()));
            }
            if (ended) {
                return false;
            }
            fill();
        }
    }

    private CharsetDecoder decoder() throws IOException {
        if (decoder == null) {
            while (!ended && bytes.remaining() < BYTES_TO_DETECT && !holdsWholeLine()) {
                fill();
            }
            decoder = Encoding.of(bytes).newDecoder();
        }
        return decoder;
    }

    /** Whether a short line was typed, after which a terminal sends nothing more. */
    private boolean holdsWholeLine() {
        return bytes.hasRemaining() && bytes.get(bytes.limit() - 1) == '\n';
    }

    private void fill() throws IOException {
        bytes.compact();
        try {
            int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
            ended = count < 0;
            bytes.position(bytes.position() + Math.max(count, 0));
        } finally {
            bytes.flip();
        }
    }

    private InvalidTextException invalid(String problem) {
        return new InvalidTextException(source + ", line " + line + ": " + problem);
    }
}
