package dev.paxoskv.node.platform.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextReaderTest {
    private static final String MARK = Character.toString(0xFEFF);

    /** Longer than the buffers, so that characters and line ends are split between them. */
    private static final String TEXT = "{\"größe\": \"鍵😀\"}\n\n".repeat(1500) + "last";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsTheSameTextWithAMarkAndAnyLineEnd(String encoding) throws IOException {
        for (String mark : encoding.equals("UTF-8") ? List.of("", MARK) : List.of(MARK)) {
            for (String end : List.of("\n", "\r\n", "\r")) {
                byte[] saved = (mark + TEXT.replace("\n", end)).getBytes(Charset.forName(encoding));
                assertThat(readInBlocks(saved)).isEqualTo(TEXT);
                assertThat(new TextReader(byteByByte(saved), "in").readRest(TEXT.length()))
                        .isEqualTo(TEXT);
            }
        }
    }

    @Test
    void countsLines() throws IOException {
        TextReader reader = reader("a\r\n\r\nb".getBytes(UTF_8));
        assertThat(reader.readLine(1)).isEqualTo("a");
        assertThat(reader.lineNumber()).isEqualTo(1);
        assertThat(reader.readLine(1)).isEmpty();
        assertThat(reader.readLine(1)).isEqualTo("b");
        assertThat(reader.lineNumber()).isEqualTo(3);
        assertThat(reader.readLine(1)).isNull();
        assertThat(reader(new byte[0]).readLine(1)).isNull();
        assertThat(reader(MARK.getBytes(UTF_16LE)).readLine(1)).isNull();
    }

    @Test
    void returnsTheTextBeforeAnInvalidByteAndNamesItsLine() throws IOException {
        TextReader reader = reader("one\r\nzwölf\r\n".getBytes(ISO_8859_1));
        assertThat(reader.readLine(10)).isEqualTo("one");
        assertThatExceptionOfType(InvalidTextException.class)
                .isThrownBy(() -> reader.readLine(10))
                .withMessageStartingWith(
                        "in, line 2: found a NUL character or a byte that is not valid UTF-8; save the text");
    }

    @Test
    void rejectsTruncatedAndBinaryInput() {
        rejects(Arrays.copyOf("a\nä".getBytes(UTF_8), 3), "line 2: found a NUL character or a byte that is not valid");
        rejects(Arrays.copyOf((MARK + "abc").getBytes(UTF_16LE), 7), "is not valid UTF-16LE");
        rejects(Arrays.copyOf((MARK + "ab😀").getBytes(UTF_16LE), 8), "is not valid UTF-16LE");
        rejects("þa".getBytes(ISO_8859_1), "is not valid UTF-8");
        rejects("a\0bcdefg".getBytes(UTF_8), "line 1: found a NUL character");
        rejects((MARK + "a").getBytes(Charset.forName("UTF-32LE")), "NUL character");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void rejectsUtf16WithoutAMark(String encoding) {
        rejects("secret".getBytes(Charset.forName(encoding)), "as UTF-16 with a byte order mark");
    }

    @Test
    void keepsAReplacementCharacterThatIsInTheText() throws IOException {
        assertThat(readInBlocks("a\uFFFD".getBytes(UTF_8))).isEqualTo("a\uFFFD");
    }

    @Test
    void limitsLinesAndTexts() {
        assertThatExceptionOfType(InvalidTextException.class)
                .isThrownBy(() -> reader("abcd\n".getBytes(UTF_8)).readLine(3))
                .withMessage("in, line 1: the line is longer than 3 characters");
        assertThatExceptionOfType(InvalidTextException.class)
                .isThrownBy(() -> reader("abcd".getBytes(UTF_8)).readRest(3))
                .withMessage("in is longer than 3 characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "a longer line"})
    void returnsATypedLineWithoutWaitingForMore(String line) throws IOException {
        InputStream silent = new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("a terminal would block here");
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                return read();
            }
        };
        InputStream terminal = new SequenceInputStream(new ByteArrayInputStream((line + "\n").getBytes(UTF_8)), silent);
        assertThat(new TextReader(terminal, "in").readLine(100)).isEqualTo(line);
    }

    private static void rejects(byte[] bytes, String reason) {
        assertThatExceptionOfType(InvalidTextException.class)
                .isThrownBy(() -> readInBlocks(bytes))
                .withMessageContaining(reason);
    }

    private static String readInBlocks(byte[] bytes) throws IOException {
        StringWriter text = new StringWriter();
        reader(bytes).transferTo(text);
        return text.toString();
    }

    private static TextReader reader(byte[] bytes) throws IOException {
        return new TextReader(new ByteArrayInputStream(bytes), "in");
    }

    private static InputStream byteByByte(byte[] bytes) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1));
            }
        };
    }
}
