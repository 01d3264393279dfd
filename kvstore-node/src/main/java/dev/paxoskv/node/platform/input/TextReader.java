package dev.paxoskv.node.platform.input;

import dev.paxoskv.client.internal.input.SmallFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads text as editors and shells save it: UTF-8, or UTF-16 if a byte order mark says so, with any line end.
 *
 * <p>The mark is dropped, and CR LF and CR become LF. Invalid bytes and NUL characters cause an
 * {@link InvalidTextException} with the source and the line, after all text before them was returned. The reader buffers
 * a fixed amount. It is not thread-safe.
 */
public final class TextReader extends Reader {
    /** Small, because a directory of keys needs a reader for each file. The decoder has a larger buffer. */
    private static final int BUFFER_SIZE = 512;

    private final Reader in;
    private final Charset charset;
    private final String source;
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE).limit(0);
    private boolean afterCarriageReturn;
    private long line = 1;
    private long lineOfLastChar;

    /** @param source the name of the stream in messages, such as {@code standard input} */
    public TextReader(InputStream bytes, String source) throws IOException {
        BOMInputStream unmarked = withoutMark(bytes);
        this.charset = charsetOf(unmarked);
        this.source = source;
        // a decoder that throws would lose the text before an invalid byte, and with it the number of the line
        this.in = new InputStreamReader(
                unmarked,
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith("\0"));
    }

    static BOMInputStream withoutMark(InputStream bytes) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }

    static Charset charsetOf(BOMInputStream bytes) throws IOException {
        return bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : StandardCharsets.UTF_8;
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
        while (chars.hasRemaining() || fill()) {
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
            throw invalid("found a NUL character or a byte that is not valid " + charset
                    + "; save the text as UTF-8, or as UTF-16 with a byte order mark");
        }
        boolean dropped = c == '\n' && afterCarriageReturn;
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

    /** Returns false at the end of the text. */
    private boolean fill() throws IOException {
        int count = in.read(chars.array());
        chars.position(0).limit(Math.max(count, 0));
        return count >= 0;
    }

    private InvalidTextException invalid(String problem) {
        return new InvalidTextException(source + ", line " + line + ": " + problem);
    }
}
