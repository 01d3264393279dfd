package dev.paxoskv.node.server.service.auth;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.platform.proxy.ForwardProxy;
import dev.paxoskv.node.platform.tls.ClientTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the public keys of an issuer (JWKS) from a file or over HTTPS. Each request has a deadline for its whole response. */
final class KeySource {
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_REDIRECTS = 5;
    private static final int PROXY_LOGIN_REQUIRED = 407;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final IssuerOptions options;
    private final Map<String, String> environment;
    private final Duration timeout;

    KeySource(IssuerOptions options, Map<String, String> environment) {
        this(options, environment, TIMEOUT);
    }

    KeySource(IssuerOptions options, Map<String, String> environment, Duration timeout) {
        this.timeout = timeout;
        this.options = options;
        this.environment = environment;
    }

    /**
     * Reads the key set.
     *
     * @throws IOException if it cannot be read, or is no JSON
     */
    Map<String, Object> read() throws IOException, InterruptedException {
        String location = options.keys();
        if (location != null && !isUrl(location)) {
            try {
                return json(
                        TextReader.readString(Path.of(location), MAX_BYTES).getBytes(StandardCharsets.UTF_8), location);
            } catch (NoSuchFileException missing) {
                throw new IOException(location + " does not exist", missing);
            }
        }
        return get(location == null ? discover() : location);
    }

    static boolean isUrl(String location) {
        return location.startsWith("https://") || location.startsWith("http://");
    }

    /** The issuer says where its keys are. */
    private String discover() throws IOException, InterruptedException {
        String url = options.issuer().replaceFirst("/$", "") + DISCOVERY;
        Map<String, Object> configuration = get(url);
        Object issuer = configuration.get("issuer");
        if (!options.issuer().equals(issuer)) {
            throw new IOException(url + " is for the issuer " + issuer);
        }
        if (configuration.get("jwks_uri") instanceof String keys && isUrl(keys)) {
            return keys;
        }
        throw new IOException(url + " has no jwks_uri");
    }

    /** Follows redirects itself, so that each target is checked, and only the first server gets the credentials. */
    private Map<String, Object> get(String url) throws IOException, InterruptedException {
        URI first = uri(url);
        URI target = first;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            HttpResponse<byte[]> response = send(request(target, isSameServer(first, target)));
            if (response.statusCode() == 200) {
                return json(response.body(), url);
            }
            Optional<String> next = response.headers().firstValue("Location");
            if (!REDIRECTS.contains(response.statusCode()) || next.isEmpty()) {
                throw new IOException(target + " answered with status " + response.statusCode());
            }
            target = redirected(target, next.get());
        }
        throw new IOException(url + " redirects more than " + MAX_REDIRECTS + " times");
    }

    private static boolean isSameServer(URI one, URI other) {
        return one.resolve("/").equals(other.resolve("/"));
    }

    private static URI redirected(URI from, String location) throws IOException {
        URI to = from.resolve(location);
        if ("https".equals(from.getScheme()) && !"https".equals(to.getScheme())) {
            throw new IOException(from + " redirects to " + to + ", which is not an https URL");
        }
        return uri(to.toString());
    }

    private HttpRequest request(URI url, boolean withCredentials) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url);
        Path credentials = options.credentials();
        if (withCredentials && credentials != null && Files.exists(credentials)) {
            String token = TextReader.readString(credentials, MAX_BYTES).strip();
            request.header("Authorization", "Bearer " + token);
        }
        return request.build();
    }

    /** A proxy often cannot reach an issuer in the local network, so a direct connection is the second choice. */
    private HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        String ofProxy = "";
        try {
            // plain HTTP is trusted only because it stays on this machine
            Optional<ForwardProxy> proxy = "https".equals(request.uri().getScheme())
                    ? ForwardProxy.of(request.uri(), environment)
                    : Optional.empty();
            if (proxy.isPresent()) {
                return sendThrough(proxy.get(), request);
            }
        } catch (IOException failed) {
            ofProxy = "; " + failed.getMessage();
        }
        try {
            return send(request, client());
        } catch (IOException direct) {
            throw new IOException(direct.getMessage() + ofProxy, direct);
        }
    }

    /** The client gives the headers for a proxy only to the proxy. */
    private HttpResponse<byte[]> sendThrough(ForwardProxy proxy, HttpRequest request)
            throws IOException, InterruptedException {
        HttpRequest.Builder withLogin = HttpRequest.newBuilder(request, (_, _) -> true);
        proxy.authorization().ifPresent(login -> withLogin.header("Proxy-Authorization", login));
        try {
            HttpResponse<byte[]> response = send(withLogin.build(), client().proxy(ProxySelector.of(proxy.address())));
            if (response.statusCode() == PROXY_LOGIN_REQUIRED) {
                throw new IOException("it requires a valid login (HTTP 407)");
            }
            return response;
        } catch (IOException failed) {
            throw new IOException("through " + proxy + ": " + failed.getMessage(), failed);
        }
    }

    /** The timeout of a request would end with the headers, and closing the client would wait for the body. */
    private HttpResponse<byte[]> send(HttpRequest request, HttpClient.Builder client)
            throws IOException, InterruptedException {
        HttpClient http = client.build();
        try {
            return http.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_BYTES))
                    .get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            throw new IOException(request.uri() + " sent no complete response in " + timeout.toMillis() + " ms", late);
        } catch (ExecutionException failed) {
            throw new IOException(
                    failed.getCause() instanceof ConnectException
                            ? "cannot connect to " + request.uri()
                            : request.uri() + ": " + failed.getCause(),
                    failed);
        } finally {
            http.shutdownNow();
        }
    }

    private HttpClient.Builder client() throws IOException {
        HttpClient.Builder http = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER);
        Path authorities = options.authorities();
        return authorities == null
                ? http
                : http.sslContext(ClientTls.read(authorities, null, null).context());
    }

    /** Without TLS, an attacker in the network could replace the keys. */
    private static URI uri(String url) throws IOException {
        URI uri = URI.create(url);
        boolean local = Hosts.isLoopback(String.valueOf(uri.getHost()));
        if (!url.startsWith("https://") && !local) {
            throw new IOException(url + " must be an https URL");
        }
        return uri;
    }

    static Map<String, Object> json(byte[] text, String location) throws IOException {
        try {
            Map<String, Object> object = Parser.OBJECTS.readValue(new String(text, StandardCharsets.UTF_8));
            if (object == null) {
                throw new IOException(location + " has no JSON object");
            }
            return object;
        } catch (JsonProcessingException malformed) {
            throw new IOException(location + " has no JSON object", malformed);
        }
    }

    /** Holds the parser, so that the start of a node does not wait for it. */
    private static final class Parser {
        static final ObjectReader OBJECTS = JsonMapper.builder()
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build()
                .readerForMapOf(Object.class);
    }
}
