package dev.paxoskv.node.api.auth;

import dev.paxoskv.node.input.TextReader;
import dev.paxoskv.node.tls.ClientTls;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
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

/** Reads the public keys of an issuer (JWKS) from a file or over HTTPS. Blocks for at most some seconds. */
final class KeySource {
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 1 << 20;

    private final IssuerOptions options;

    KeySource(IssuerOptions options) {
        this.options = options;
    }

    /**
     * Reads the key set.
     *
     * @throws IOException if it cannot be read, or is no JSON
     */
    JsonObject read() throws IOException, InterruptedException {
        String location = options.keys();
        if (location != null && !isUrl(location)) {
            try {
                return json(
                        TextReader.readString(Path.of(location), MAX_BYTES).getBytes(StandardCharsets.UTF_8), location);
            } catch (NoSuchFileException missing) {
                throw new IOException(location + " does not exist", missing);
            }
        }
        try (HttpClient http = client()) {
            return get(http, location == null ? discover(http) : location);
        }
    }

    static boolean isUrl(String location) {
        return location.startsWith("https://") || location.startsWith("http://");
    }

    private HttpClient client() throws IOException {
        HttpClient.Builder http =
                HttpClient.newBuilder().connectTimeout(TIMEOUT).followRedirects(HttpClient.Redirect.NEVER);
        Path authorities = options.authorities();
        return authorities == null
                ? http.build()
                : http.sslContext(ClientTls.read(authorities, null, null).context())
                        .build();
    }

    /** The issuer says where its keys are. */
    private String discover(HttpClient http) throws IOException, InterruptedException {
        String url = options.issuer().replaceFirst("/$", "") + DISCOVERY;
        JsonObject configuration = get(http, url);
        Object issuer = configuration.getValue("issuer");
        if (!options.issuer().equals(issuer)) {
            throw new IOException(url + " is for the issuer " + issuer);
        }
        if (configuration.getValue("jwks_uri") instanceof String keys && isUrl(keys)) {
            return keys;
        }
        throw new IOException(url + " has no jwks_uri");
    }

    private JsonObject get(HttpClient http, String url) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(url)).timeout(TIMEOUT);
        Path credentials = options.credentials();
        if (credentials != null && Files.exists(credentials)) {
            String token = TextReader.readString(credentials, MAX_BYTES).strip();
            request.header("Authorization", "Bearer " + token);
        }
        HttpResponse<byte[]> response;
        try {
            response = http.send(request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_BYTES));
        } catch (ConnectException refused) {
            throw new IOException("cannot connect to " + url, refused);
        }
        if (response.statusCode() != 200) {
            throw new IOException(url + " answered with status " + response.statusCode());
        }
        return json(response.body(), url);
    }

    /** Without TLS, an attacker in the network could replace the keys. */
    private static URI uri(String url) throws IOException {
        URI uri = URI.create(url);
        String host = String.valueOf(uri.getHost());
        boolean local = host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
        if (!url.startsWith("https://") && !local) {
            throw new IOException(url + " must be an https URL");
        }
        return uri;
    }

    static JsonObject json(byte[] text, String location) throws IOException {
        try {
            return new JsonObject(new String(text, StandardCharsets.UTF_8));
        } catch (DecodeException malformed) {
            throw new IOException(location + " has no JSON object", malformed);
        }
    }
}
