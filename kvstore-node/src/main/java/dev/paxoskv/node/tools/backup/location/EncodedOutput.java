package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** Compresses or encrypts a snapshot before it reaches a disk or a bucket. A check gets the bytes as they are stored. */
final class EncodedOutput extends SnapshotOutput {
    private final SnapshotOutput stored;
    private final IOFunction<OutputStream, OutputStream> encoder;
    private @Nullable OutputStream plain;
    private long length;

    /** @param encoder returns a stream whose closing completes the data, and leaves its target open */
    EncodedOutput(SnapshotOutput stored, IOFunction<OutputStream, OutputStream> encoder) {
        this.stored = stored;
        this.encoder = encoder;
    }

    private OutputStream plain() throws IOException {
        if (plain == null) {
            plain = encoder.apply(stored);
        }
        return plain;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        plain().write(bytes, offset, count);
        length += count;
    }

    @Override
    public boolean canRestart() {
        return stored.canRestart();
    }

    /** The new attempt gets a new encoder, and so a new file key. */
    @Override
    public void restart() throws IOException {
        plain = null;
        length = 0;
        stored.restart();
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void complete(@Nullable Check check) throws IOException {
        plain().close();
        stored.complete(check);
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
