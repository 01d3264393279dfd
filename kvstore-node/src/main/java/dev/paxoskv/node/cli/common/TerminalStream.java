package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.platform.input.Visible;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.HexFormat;

/** A stream that people read. All text passes {@link Visible}, so that no command can forget to escape what others stored. */
public final class TerminalStream extends PrintStream {
    private final PrintStream terminal;

    public TerminalStream(PrintStream terminal) {
        super(new Escaping(terminal), true, UTF_8);
        this.terminal = terminal;
    }

    /** Returns the stream for a command's own control sequences. The caller escapes the text between them. */
    public static PrintStream unescaped(PrintStream stream) {
        return stream instanceof TerminalStream escaping ? escaping.terminal : stream;
    }

    @Override
    public boolean checkError() {
        return terminal.checkError();
    }

    /** Decodes each write by itself, so two writes cannot form a character. A print stream writes whole characters. */
    private static final class Escaping extends OutputStream {
        private final PrintStream terminal;

        Escaping(PrintStream terminal) {
            this.terminal = terminal;
        }

        @Override
        public void write(int single) {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
            CharBuffer text = CharBuffer.allocate(length);
            CharsetDecoder decoder = UTF_8.newDecoder();
            StringBuilder shown = new StringBuilder();
            while (in.hasRemaining()) {
                boolean malformed = decoder.decode(in, text.clear(), true).isError();
                shown.append(Visible.lines(text.flip().toString()));
                if (malformed) {
                    shown.append("\\x").append(HexFormat.of().toHexDigits(in.get()));
                }
            }
            terminal.print(shown);
        }

        @Override
        public void flush() {
            terminal.flush();
        }
    }
}
