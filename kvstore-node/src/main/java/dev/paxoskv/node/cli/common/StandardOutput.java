package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The standard output of this process. Java ignores SIGPIPE, and tells the cause of a failed write only in the language of the
 * locale, so this class finds a closed pipe by the type of the file.
 */
final class StandardOutput extends PrintStream {
    private static final int FILE_TYPE = 0xf000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xc000;

    private final Batch batch;

    StandardOutput() {
        this(new Batch(System.out));
    }

    private StandardOutput(Batch batch) {
        super(batch, false, UTF_8);
        this.batch = batch;
    }

    /** Passes on what is printed in a few large writes, until the end of the batch. */
    Console.Batch beginBatch() {
        batch.isOpen = true;
        return () -> {
            batch.isOpen = false;
            flush();
        };
    }

    @Override
    public boolean checkError() {
        return super.checkError() || batch.target.checkError();
    }

    /** Returns whether a write has failed because the reader has closed the pipe, as {@code head} does. */
    boolean hasLostReader() {
        return checkError() && isPipe() && rejectsWrites();
    }

    /** Some shells, and Node.js, connect processes with sockets. */
    private static boolean isPipe() {
        try {
            int type = (Integer) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & FILE_TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    /** A write also fails if a non-blocking pipe is full, and that loses output. A channel reports no error in this case. */
    private static boolean rejectsWrites() {
        try {
            new FileOutputStream(FileDescriptor.out).getChannel().write(ByteBuffer.wrap(new byte[] {'\n'}));
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /** Buffers only while it is open. */
    private static final class Batch extends BufferedOutputStream {
        private static final int BYTES = 64 << 10;

        private final PrintStream target;
        private volatile boolean isOpen;

        Batch(PrintStream target) {
            super(target, BYTES);
            this.target = target;
        }

        @Override
        public synchronized void write(int single) throws IOException {
            super.write(single);
            flush();
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            super.write(bytes, offset, length);
            flush();
        }

        @Override
        public synchronized void flush() throws IOException {
            if (!isOpen) {
                super.flush();
            }
        }
    }
}
