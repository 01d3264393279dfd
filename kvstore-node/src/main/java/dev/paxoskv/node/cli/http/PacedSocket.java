package dev.paxoskv.node.cli.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A socket whose reads share one timeout for each {@link #PART_BYTES}. A small response has a deadline, and a large one a
 * minimum speed. The timeout of a plain socket starts again with each byte. Only the time in reads counts, so the reader may
 * be slow. Used by one thread.
 */
final class PacedSocket extends Socket {
    static final int PART_BYTES = 16 << 10;

    private long timeoutNanos;
    private int partBytes;
    private long waitedNanos;
    private long received;

    /** From now on, the server must send this many bytes in each such time. */
    void expect(int bytes, Duration timeout) {
        partBytes = bytes;
        timeoutNanos = timeout.toNanos();
        waitedNanos = 0;
        received = 0;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                byte[] single = new byte[1];
                return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return readInTime(in, into, offset, length);
            }
        };
    }

    private int readInTime(InputStream in, byte[] into, int offset, int length) throws IOException {
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(timeoutNanos - waitedNanos);
        // bytes that have arrived count, because this process may have been paused
        if (leftMillis <= 0 && in.available() == 0) {
            throw new SocketTimeoutException("Read timed out");
        }
        setSoTimeout(Math.clamp(leftMillis, 1, Integer.MAX_VALUE));
        long start = System.nanoTime();
        int count = in.read(into, offset, length);
        waitedNanos += System.nanoTime() - start;
        received += Math.max(count, 0);
        if (received >= partBytes) {
            waitedNanos = 0;
            received = 0;
        }
        return count;
    }
}
