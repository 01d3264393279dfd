package dev.paxoskv.node.backup;

import dev.paxoskv.node.input.Causes;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Copies everything that is read to a second stream. Read failures are thrown as {@link ReadFailure}, so that callers can
 * tell them from write failures.
 */
final class CopyingInput extends FilterInputStream {
    private final OutputStream copy;

    /**
     * Creates a copying stream.
     *
     * @param in the source
     * @param copy where the bytes are copied to
     */
    CopyingInput(InputStream in, OutputStream copy) {
        super(in);
        this.copy = copy;
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count;
        try {
            count = in.read(into, offset, length);
        } catch (IOException e) {
            throw new ReadFailure(e);
        }
        if (count > 0) {
            copy.write(into, offset, count);
        }
        return count;
    }

    /** The source failed. */
    static final class ReadFailure extends IOException {
        ReadFailure(IOException cause) {
            super(Causes.of(cause), cause);
        }
    }
}
