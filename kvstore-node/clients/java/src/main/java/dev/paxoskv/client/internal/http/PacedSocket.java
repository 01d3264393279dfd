package dev.paxoskv.client.internal.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose reads share one timeout for each {@link #PART_BYTES}. A small response has a deadline, and a large one a
 * minimum speed. The timeout of a plain socket starts again with each byte. Only the time in reads counts, so the reader may
 * be slow. Used by one thread.
 *
 * <p>It wraps a channel, because only a channel reacts to interrupts, and shows without waiting that the server has closed it.
 * It passes on the methods that TLS calls.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // the channel has its own locks
final class PacedSocket extends Socket {
    static final int PART_BYTES = 16 << 10;

    private final @Nullable SocketChannel channel;
    private final Socket socket;
    private Check check = () -> {};
    private long checkMillis;
    private long timeoutNanos;
    private int partBytes;
    private long waitedNanos;
    private long received;

    /** Ends a read by throwing. */
    interface Check {
        void run() throws IOException;
    }

    private PacedSocket(@Nullable SocketChannel channel) {
        this.channel = channel;
        socket = channel == null ? new Socket() : channel.socket();
    }

    static PacedSocket open(InetSocketAddress address, int timeoutMillis, boolean direct) throws IOException {
        boolean socks = !direct && !System.getProperty("socksProxyHost", "").isEmpty(); // a channel would ignore it
        PacedSocket paced = new PacedSocket(socks ? null : SocketChannel.open());
        try {
            paced.socket.setTcpNoDelay(true);
            paced.socket.connect(address, timeoutMillis);
        } catch (IOException | UnsupportedAddressTypeException e) {
            paced.close();
            throw e instanceof IOException failure ? failure : new SocketException("Protocol family unavailable");
        }
        paced.expect(PART_BYTES, Duration.ofMillis(timeoutMillis));
        return paced;
    }

    /** Whether the server has neither closed the connection nor sent anything. Otherwise the socket is of no more use. */
    boolean isQuiet() {
        if (channel == null) {
            return false;
        }
        try {
            channel.configureBlocking(false);
            try {
                return channel.read(ByteBuffer.allocate(1)) == 0;
            } finally {
                channel.configureBlocking(true);
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a check after each such interval of a read, until the next call of {@link #expect}. */
    void whileSilent(Duration interval, Check check) {
        this.check = check;
        checkMillis = Math.min(interval.toMillis(), Integer.MAX_VALUE);
    }

    /** From now on, the server must send this many bytes in each such time. */
    void expect(int bytes, Duration timeout) {
        checkMillis = Integer.MAX_VALUE;
        partBytes = bytes;
        timeoutNanos = timeout.toNanos();
        waitedNanos = 0;
        received = 0;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(socket.getInputStream()) {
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
        long start = System.nanoTime();
        int count = readWithChecks(in, into, offset, length, leftMillis);
        waitedNanos += System.nanoTime() - start;
        received += Math.max(count, 0);
        if (received >= partBytes) {
            waitedNanos = 0;
            received = 0;
        }
        return count;
    }

    private int readWithChecks(InputStream in, byte[] into, int offset, int length, long millis) throws IOException {
        for (long left = millis; ; left -= checkMillis) {
            socket.setSoTimeout((int) Math.max(1, Math.min(left, checkMillis)));
            try {
                return in.read(into, offset, length);
            } catch (SocketTimeoutException silent) {
                if (left <= checkMillis) {
                    throw new SocketTimeoutException("Read timed out");
                }
                check.run();
            }
        }
    }

    @Override
    public void setSoTimeout(int timeout) {
        // each read sets its own
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return socket.getOutputStream();
    }

    @Override
    public InetAddress getInetAddress() {
        return socket.getInetAddress();
    }

    @Override
    public int getPort() {
        return socket.getPort();
    }

    @Override
    public boolean isConnected() {
        return socket.isConnected();
    }

    @Override
    public boolean isClosed() {
        return socket.isClosed();
    }

    @Override
    public int getSoLinger() throws SocketException {
        return socket.getSoLinger();
    }

    @Override
    public int getSoTimeout() throws SocketException {
        return socket.getSoTimeout();
    }

    @Override
    public boolean isInputShutdown() {
        return socket.isInputShutdown();
    }

    @Override
    public boolean isOutputShutdown() {
        return socket.isOutputShutdown();
    }

    @Override
    public void shutdownInput() throws IOException {
        socket.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
