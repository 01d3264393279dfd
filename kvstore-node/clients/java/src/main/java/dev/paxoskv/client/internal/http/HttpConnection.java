package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.client.internal.input.Hosts;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLProtocolException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** A connection to one endpoint. Used by one thread. */
final class HttpConnection implements Closeable, HttpBody.Connection {
    /** Well below the time after which servers close idle connections: a write on a closed one has an unknown outcome. */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A busy client must follow changes of DNS and of its certificate too. */
    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Socket buffers take this much at once, even if the server reads nothing. */
    private static final int PART_BYTES = 16 << 10;

    private final URI endpoint;
    private final Socket socket;
    /** The TCP connection below TLS. Closing it also ends a write that waits for the server. */
    private final PacedSocket transport;

    private final InputStream in;
    private final OutputStream out;
    private final long opened = System.nanoTime();
    private volatile boolean aborted;
    private boolean answered;
    private boolean reusable;
    private long idleSince;

    private HttpConnection(URI endpoint, Socket socket, PacedSocket transport) throws IOException {
        this.endpoint = endpoint;
        this.socket = socket;
        this.transport = transport;
        in = new BufferedInputStream(socket.getInputStream());
        out = socket.getOutputStream();
    }

    /** Connects to the first address of the host that accepts a connection. */
    static HttpConnection open(
            URI endpoint,
            @Nullable SSLSocketFactory tls,
            Duration timeout,
            Duration connectTimeout,
            boolean direct,
            Routes.Resolver resolver)
            throws IOException {
        boolean secure = Endpoints.isSecure(endpoint);
        String host = Hosts.bare(Endpoints.host(endpoint));
        int port = Endpoints.port(endpoint);
        PacedSocket socket = connect(resolver, host, port, Math.min(millis(connectTimeout), millis(timeout)), direct);
        try {
            socket.expect(PacedSocket.PART_BYTES, timeout);
            return new HttpConnection(endpoint, secure ? secured(socket, host, port, tls) : socket, socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static int millis(Duration timeout) {
        return (int) Math.max(1, Math.min(timeout.toMillis(), Integer.MAX_VALUE));
    }

    void allowSilence(Duration longest, Duration interval, PacedSocket.Check check) {
        transport.expect(1, longest);
        transport.whileSilent(interval, check);
    }

    private static PacedSocket connect(
            Routes.Resolver resolver, String host, int port, int timeoutMillis, boolean direct) throws IOException {
        IOException failure = null;
        for (InetAddress address : addresses(resolver, host)) {
            try {
                return PacedSocket.open(new InetSocketAddress(address, port), timeoutMillis, direct);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failed(String.valueOf(failure == null ? "no address" : failure.getMessage()), failure);
    }

    private static List<InetAddress> addresses(Routes.Resolver resolver, String host) throws IOException {
        try {
            return resolver.resolve(host);
        } catch (IOException e) {
            throw failed("unknown host " + host, e);
        }
    }

    private static ConnectException failed(String reason, @Nullable IOException cause) {
        ConnectException failure = new ConnectException(reason);
        failure.initCause(cause);
        return failure;
    }

    private static Socket secured(Socket plain, String host, int port, @Nullable SSLSocketFactory tls)
            throws IOException {
        if (tls == null) {
            throw new SSLHandshakeException("there are no TLS settings for " + host);
        }
        SSLSocket socket = (SSLSocket) tls.createSocket(plain, Hosts.canonical(host), port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // verifies that the certificate is for this host
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
            return socket;
        } catch (SSLHandshakeException e) {
            throw e;
        } catch (IOException e) { // such as a timeout; no request was sent yet
            boolean speaksTls = e instanceof SSLProtocolException;
            SSLHandshakeException failure = new SSLHandshakeException(
                    e.getMessage() + (speaksTls ? "" : "; for a node without TLS, write http:// before its address"));
            failure.initCause(e);
            throw failure;
        }
    }

    /** Whether the last response was read to its end a moment ago, and the server keeps the connection open. */
    boolean isReusableFor(URI other) {
        long now = System.nanoTime();
        return reusable
                && endpoint.equals(other)
                && now - idleSince < MAX_IDLE_NANOS
                && now - opened < MAX_AGE_NANOS
                && transport.isQuiet();
    }

    HttpReply exchange(String method, String path, byte[] body, Map<String, String> headers, Duration timeout)
            throws IOException {
        reusable = false;
        transport.expect(PacedSocket.PART_BYTES, timeout);
        try {
            write(head(method, path, body, headers), timeout);
            write(body, timeout);
            out.flush();
        } catch (IOException e) {
            if (aborted || Thread.currentThread().isInterrupted()) {
                throw e; // these also fail a write whose last byte was sent
            }
            return earlyReply(method, e);
        }
        return reply(method);
    }

    /** Writes in parts. The server has the time of the timeout for each of them. */
    private void write(byte[] bytes, Duration timeout) throws IOException {
        int first = Math.min(bytes.length, PART_BYTES);
        out.write(bytes, 0, first);
        for (int start = first; start < bytes.length; start += PART_BYTES) {
            CompletableFuture<Void> taken = new CompletableFuture<>();
            var _ = taken.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).whenComplete((nothing, late) -> {
                if (late != null) {
                    close(transport);
                }
            });
            out.write(bytes, start, Math.min(PART_BYTES, bytes.length - start));
            taken.complete(null);
        }
    }

    /**
     * Reads the response to a request that was not sent completely. A server may reject a request and close the connection
     * before it has read the whole body. Without a response, the server has not executed the request.
     */
    private HttpReply earlyReply(String method, IOException failure) throws IOException {
        try {
            return reply(method);
        } catch (IOException e) {
            failure.addSuppressed(e);
            throw failed("the server did not read the request", failure);
        }
    }

    private byte[] head(String method, String path, byte[] body, Map<String, String> headers) {
        StringBuilder head = new StringBuilder(method).append(' ');
        head.append(endpoint.getRawPath()).append(path).append(" HTTP/1.1\r\n");
        append(head, "Host", endpoint.getRawAuthority());
        if (body.length > 0 || !method.equals("GET")) {
            append(head, "Content-Length", Integer.toString(body.length));
        }
        headers.forEach((name, value) -> append(head, name, value));
        return head.append("\r\n").toString().getBytes(ISO_8859_1);
    }

    private static void append(StringBuilder head, String name, String value) {
        if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new IllegalArgumentException("the header " + name + " must be printable ASCII");
        }
        head.append(name).append(": ").append(value).append("\r\n");
    }

    private HttpReply reply(String method) throws IOException {
        return ReplyReader.read(method, statusLine(), in, this);
    }

    /** The port for peers, and a port with TLS, close the connection at the first bytes of plain HTTP. */
    private String statusLine() throws IOException {
        try {
            String line = HttpBody.line(in);
            answered = true;
            return line;
        } catch (EOFException | SocketException closed) {
            if (answered || Endpoints.isSecure(endpoint)) {
                throw closed;
            }
            EOFException failure = new EOFException(
                    closed.getMessage() + "; if this repeats, check the port, and whether the node needs https://");
            failure.initCause(closed);
            throw failure;
        }
    }

    @Override
    public void ended(boolean kept) {
        reusable = kept;
        idleSince = System.nanoTime();
    }

    /** Ends the reads and writes of another thread. */
    void abort() {
        aborted = true;
        close(transport);
    }

    @Override
    public void close() {
        reusable = false;
        transport.expect(1, Duration.ZERO); // TLS would wait for a last message of the server
        close(socket);
        close(transport);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // the connection is of no more use in any case
        }
    }
}
