package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A private temporary file that grows at its end, and has any number of readers. On POSIX systems it has no name once it is
 * open, so not even a killed process leaves it behind. For one thread.
 */
final class ScratchFile implements Closeable {
    private static final int WRITE_BUFFER_BYTES = 64 << 10;
    private static final int READ_BUFFER_BYTES = 8 << 10;

    private final FileChannel channel;
    private final DataOutputStream out;

    ScratchFile(Path directory) throws IOException {
        channel = create(directory);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), WRITE_BUFFER_BYTES));
    }

    static FileChannel create(Path directory) throws IOException {
        return FileChannel.open(Files.createTempFile(directory, "paxoskv-", ".tmp"), READ, WRITE, DELETE_ON_CLOSE);
    }

    /** Appends to the file. */
    DataOutputStream out() {
        return out;
    }

    /** Returns the position of the next appended byte. */
    long end() throws IOException {
        out.flush();
        return channel.position();
    }

    /** Returns a reader that starts at a position. It needs no closing. */
    DataInputStream from(long position) throws IOException {
        out.flush();
        return new DataInputStream(new BufferedInputStream(new Part(position), READ_BUFFER_BYTES));
    }

    static void writeBytes(DataOutputStream to, byte[] bytes) throws IOException {
        to.writeInt(bytes.length);
        to.write(bytes);
    }

    static byte[] readBytes(DataInputStream from) throws IOException {
        byte[] bytes = new byte[from.readInt()];
        from.readFully(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private final class Part extends InputStream {
        private long position;

        Part(long position) {
            this.position = position;
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = channel.read(ByteBuffer.wrap(into, offset, length), position);
            position += Math.max(0, count);
            return count;
        }
    }
}
