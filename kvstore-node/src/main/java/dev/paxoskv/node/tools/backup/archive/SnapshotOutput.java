package dev.paxoskv.node.tools.backup.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** A snapshot that is being written. Closing it before it is complete discards it, except what a pipe has passed on. */
public abstract class SnapshotOutput extends OutputStream {

    /**
     * Reads the written bytes again. It throws a {@code LocationException} if they are not what was written, and an
     * {@link IOException} if it cannot read them.
     */
    public interface Check {
        void of(InputStream written) throws IOException;
    }

    /** Whether {@link #restart} is possible. It is not after a pipe has passed bytes on. */
    public boolean canRestart() {
        return true;
    }

    /** Discards the bytes written so far, and starts again. */
    public abstract void restart() throws IOException;

    /** Returns the number of bytes written so far. */
    public abstract long length() throws IOException;

    /**
     * Makes the snapshot durable, and gives it its name.
     *
     * @param check a check that must succeed; null for none
     */
    public abstract void complete(@Nullable Check check) throws IOException;

    @Override
    public final void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public abstract void write(byte[] bytes, int offset, int length) throws IOException;
}
