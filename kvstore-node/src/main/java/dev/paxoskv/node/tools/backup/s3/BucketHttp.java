package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.platform.proxy.ForwardProxy;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** The SDK's HTTP client, with the CAs of the user, and with the proxy that {@link ForwardProxy} chooses for each URL. */
final class BucketHttp implements SdkHttpClient {
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration SILENCE = Duration.ofSeconds(60);

    private final Map<String, String> environment;

    // Java reuses a connection only with the same two objects.
    private final SSLSocketFactory tls;
    private final TunnelLogin tunnelLogin = new TunnelLogin();

    /** A request through a proxy got no response of the service. */
    static final class ProxyFailure extends IOException {
        ProxyFailure(URI url, ForwardProxy proxy, IOException cause) {
            super("cannot reach " + url.getAuthority() + " through " + proxy + ": " + cause, cause);
        }
    }

    BucketHttp(@Nullable Path authorities, Map<String, String> environment) {
        this.environment = environment;
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    SystemPropertyTlsKeyManagersProvider.create().keyManagers(),
                    authorities == null ? null : Bucket.trust(authorities),
                    null);
            tls = context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw LocationException.ofSetting("cannot use TLS for S3: " + e.getMessage());
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        URI url = request.httpRequest().getUri();
        Optional<ForwardProxy> proxy = proxyFor(url);
        ExecutableHttpRequest prepared =
                UrlConnectionHttpClient.create(_ -> open(url, proxy)).prepareRequest(request);
        return proxy.isEmpty() ? prepared : new ThroughProxy(prepared, url, proxy.get());
    }

    private Optional<ForwardProxy> proxyFor(URI url) {
        try {
            return ForwardProxy.of(url, environment);
        } catch (IOException invalid) {
            throw LocationException.ofSetting(String.valueOf(invalid.getMessage()));
        }
    }

    private HttpURLConnection open(URI url, Optional<ForwardProxy> proxy) {
        HttpURLConnection connection;
        try {
            connection = (HttpURLConnection) url.toURL()
                    .openConnection(proxy.map(chosen -> new Proxy(Proxy.Type.HTTP, chosen.address()))
                            .orElse(Proxy.NO_PROXY));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        connection.setConnectTimeout((int) CONNECT.toMillis());
        connection.setReadTimeout((int) SILENCE.toMillis());
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
            if (proxy.flatMap(ForwardProxy::login).isPresent()) {
                secure.setAuthenticator(tunnelLogin); // a header would go through the tunnel, to the service
            }
        } else {
            proxy.flatMap(ForwardProxy::authorization)
                    .ifPresent(login -> connection.setRequestProperty("Proxy-Authorization", login));
        }
        return connection;
    }

    @Override
    public String clientName() {
        return "UrlConnection";
    }

    @Override
    public void close() {}

    private record ThroughProxy(ExecutableHttpRequest request, URI url, ForwardProxy proxy)
            implements ExecutableHttpRequest {
        @Override
        public HttpExecuteResponse call() throws IOException {
            TunnelLogin.UNUSED.set(proxy.login().orElse(null));
            try {
                HttpExecuteResponse response = request.call();
                if (response.httpResponse().statusCode() == HttpURLConnection.HTTP_PROXY_AUTH) {
                    request.abort();
                    throw new IOException("the proxy requires a valid login (HTTP 407)");
                }
                return response;
            } catch (IOException e) {
                throw new ProxyFailure(url, proxy, e);
            } finally {
                TunnelLogin.UNUSED.remove();
            }
        }

        @Override
        public void abort() {
            request.abort();
        }
    }

    /** Answers a proxy once for each request. Java would repeat a wrong password 20 times, which can lock an account. */
    private static final class TunnelLogin extends Authenticator {
        static final ThreadLocal<@Nullable PasswordAuthentication> UNUSED = new ThreadLocal<>();

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            PasswordAuthentication login = UNUSED.get();
            UNUSED.remove();
            return getRequestorType() == RequestorType.PROXY ? login : null;
        }
    }
}
