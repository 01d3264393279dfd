package dev.paxoskv.node.tools.backup;

import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.commons.io.input.TeeInputStream;

/**
 * Copies everything that is read to a second stream. Read failures are thrown as {@link ReadFailure}, so that callers can
 * tell them from write failures.
 */
final class CopyingInput extends TeeInputStream {
    CopyingInput(InputStream in, OutputStream copy) {
        super(in, copy);
    }

    @Override
    protected void handleIOException(IOException failure) throws ReadFailure {
        throw new ReadFailure(failure);
    }

    /** The source failed. */
    static final class ReadFailure extends IOException {
        ReadFailure(IOException cause) {
            super(Causes.of(cause), cause);
        }
    }
}
