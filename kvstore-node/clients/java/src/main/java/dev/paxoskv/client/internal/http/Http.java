package dev.paxoskv.client.internal.http;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP/1.1 requests, one at a time, and keeps the last connection open for the next request. It never repeats a
 * request by itself. Used by one thread; an interrupt ends its request.
 *
 * <p>The JDK's HTTP client is not used, because it takes longer to start than most commands take to run, and does not
 * tell whether a request that failed was sent.
 */
public final class Http implements Closeable {
    private @Nullable SSLSocketFactory tls;
    private UnaryOperator<SSLSocketFactory> renewal = UnaryOperator.identity();
    private boolean first = true;
    private Duration timeout;
    private Duration connectTimeout = Duration.ofSeconds(2);
    private boolean direct;
    private Routes.Resolver resolver = Routes.Resolver.SYSTEM;
    private int address;
    private Login login = Login.NONE;
    private volatile @Nullable HttpConnection connection;
    private volatile boolean aborted;

    /**
     * A client without a connection.
     *
     * @param tls makes the connections to https endpoints; null if there are none
     * @param timeout the time for a whole response, or for each 16 KiB of a larger one
     */
    public Http(@Nullable SSLSocketFactory tls, Duration timeout) {
        this.tls = tls;
        this.timeout = timeout;
    }

    /**
     * Sends a request. The caller reads the body of the response to its end, or closes it, before the next request.
     *
     * @param endpoint scheme, host and port, and a path before the request's own if there is one
     * @param path the path and the query, escaped
     * @throws ConnectException if the server did not get the whole request, so it has not executed it
     * @throws javax.net.ssl.SSLHandshakeException if there is no TLS connection; the server has not executed the request
     * @throws IOException if the connection failed later: the server may have carried out the request
     */
    public HttpReply send(URI endpoint, String method, String path, byte[] body, Map<String, String> headers)
            throws IOException {
        return login.send(this::send, new Login.Request(endpoint, method, path, body, headers));
    }

    /** Sends a request to one address of its endpoint. A check for readiness needs no login. */
    HttpReply send(Routes routes, Route route, Call call) throws IOException {
        if (address != route.address()) {
            close();
        }
        address = route.address();
        resolver = host -> routes.resolve(route, host);
        Login used = call.target().equals(ClusterCalls.NODE_READY.target()) ? Login.NONE : login;
        return used.send(
                this::send,
                new Login.Request(route.endpoint(), call.method(), call.target(), call.body(), call.headers()));
    }

    private HttpReply send(Login.Request request) throws IOException {
        HttpConnection used = connection;
        if (used == null || !used.isReusableFor(request.endpoint())) {
            close();
            tls = first || tls == null ? tls : renewal.apply(tls);
            first = false;
            used = HttpConnection.open(request.endpoint(), tls, timeout, connectTimeout, direct, resolver);
            connection = used;
        }
        if (aborted) {
            used.abort();
            throw new ConnectException("the client is closed");
        }
        return used.exchange(request.method(), request.path(), request.body(), request.headers(), timeout);
    }

    /** Lets a function replace the TLS settings before each connection but the first, since a client can outlive a certificate. */
    public void setTlsRenewal(UnaryOperator<SSLSocketFactory> renewal) {
        this.renewal = renewal;
    }

    /** Sends each request with this login. */
    public void setLogin(Login login) {
        this.login = login;
    }

    /** Changes the timeout for the next requests. */
    public void setTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    /** Changes the time to connect to one address. The timeout limits it too. */
    public void setConnectTimeout(Duration connectTimeout) {
        this.connectTimeout = connectTimeout;
    }

    /** Ignores the property {@code socksProxyHost}. Through that proxy, an interrupt would not end a request. */
    public void connectDirectly() {
        direct = true;
    }

    Duration timeout() {
        return timeout;
    }

    /** Lets the response that is being read continue without an end, while the server is never silent for this time. */
    public void allowSilence(Duration longest) {
        allowSilence(longest, longest, () -> {});
    }

    /** The same, and runs a check after each interval of silence. */
    void allowSilence(Duration longest, Duration interval, PacedSocket.Check check) {
        HttpConnection used = connection;
        if (used != null) {
            used.allowSilence(longest, interval, check);
        }
    }

    /** Fails the current request and all later ones. Any thread may call this. */
    void abort() {
        aborted = true;
        HttpConnection used = connection;
        if (used != null) {
            used.abort();
        }
    }

    /** Closes the connection. The next request opens another one. */
    @Override
    public void close() {
        HttpConnection used = connection;
        if (used != null) {
            used.close();
            connection = null;
        }
    }
}
