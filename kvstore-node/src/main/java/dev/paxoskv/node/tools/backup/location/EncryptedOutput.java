package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Encrypts a snapshot before it reaches a disk or a bucket. A check gets the bytes as they are stored. */
final class EncryptedOutput extends SnapshotOutput {
    private final SnapshotOutput stored;
    private final KeyRing keys;
    private @Nullable OutputStream plain;

    EncryptedOutput(SnapshotOutput stored, KeyRing keys) {
        this.stored = stored;
        this.keys = keys;
    }

    private OutputStream plain() throws IOException {
        if (plain == null) {
            plain = Age.encrypt(keys, stored);
        }
        return plain;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        plain().write(bytes, offset, length);
    }

    @Override
    public boolean canRestart() {
        return stored.canRestart();
    }

    /** The new attempt gets a new file key. */
    @Override
    public void restart() throws IOException {
        plain = null;
        stored.restart();
    }

    @Override
    public long length() throws IOException {
        return stored.length();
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
