package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Writes to a pipe or a device. Its reader gets each byte at once, so nothing can be taken back or read again. */
final class StreamOutput extends SnapshotOutput {
    private final OutputStream stream;
    private long length;

    StreamOutput(OutputStream stream) {
        this.stream = stream;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        length += count;
        stream.write(bytes, offset, count);
    }

    @Override
    public boolean canRestart() {
        return length == 0;
    }

    @Override
    public void restart() {
        if (!canRestart()) {
            throw new IllegalStateException("the reader already has " + length + " bytes");
        }
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void complete(@Nullable Check check) throws IOException {
        if (check != null) {
            throw new IOException("a pipe or a device cannot be read again");
        }
        stream.flush();
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
