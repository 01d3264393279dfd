package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Locale;

/** A persistent HTTP/1.1 connection. It uses no library, which would hide how the connection ends. Not thread-safe. */
public final class KeptConnection implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private boolean ended;
    private long revision;

    /** Connects; fails with {@link java.net.ConnectException} if no process listens. */
    public KeptConnection(int port) throws IOException {
        socket = new Socket(InetAddress.ofLiteral(NodePorts.HOST), port);
        socket.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Writes a key. Returns the HTTP status. */
    public int put(String key, String value) throws IOException {
        send(head(key, value.length()) + value);
        return answer();
    }

    /** The head of a request that writes a key, without the body. */
    static String head(String key, int length) {
        return "PUT /api/v1/kv/" + key + " HTTP/1.1\r\nHost: node\r\nContent-Length: " + length + "\r\n\r\n";
    }

    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /** Reads a response and skips its body. Returns the HTTP status. */
    int answer() throws IOException {
        int status = Integer.parseInt(line().split(" ", -1)[1]);
        int length = 0;
        for (String header = line(); !header.isEmpty(); header = line()) {
            String lower = header.toLowerCase(Locale.ROOT);
            ended |= lower.equals("connection: close");
            if (lower.startsWith("etag:")) {
                revision = Long.parseLong(lower.replaceAll("\\D", ""));
            }
            if (lower.startsWith("content-length:")) {
                length = Integer.parseInt(
                        lower.substring("content-length:".length()).strip());
            }
        }
        in.skipNBytes(length);
        return status;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended before the end of the response: \"" + line + "\"");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** The revision of the last successful write. */
    public long revision() {
        return revision;
    }

    /** Whether the node marked a response as the last one. */
    public boolean hasEnded() {
        return ended;
    }

    /** Waits until the node closes the connection. Returns false if the node sends another byte. */
    public boolean endsQuietly() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
