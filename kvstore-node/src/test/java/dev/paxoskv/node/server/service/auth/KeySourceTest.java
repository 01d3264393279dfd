package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.proxy.ForwardProxy;
import dev.paxoskv.node.platform.proxy.TunnelProxy;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the keys of an issuer are read through redirects and proxies. All servers are on this machine. */
@Timeout(120)
@Tag("ci")
class KeySourceTest {
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> authorizations = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    /** Starts a server that redirects all requests, and returns its URL. */
    private String redirectingTo(String location) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.getResponseHeaders().set("Location", location);
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/keys";
    }

    private static KeySource source(String url, @Nullable Path credentials, Map<String, String> environment) {
        return new KeySource(new IssuerOptions(url, "kv", "sub", "", null, "", url, null, credentials), environment);
    }

    @Test
    void followsRedirectsWithoutTheCredentials(@TempDir Path directory) throws Exception {
        Path credentials = Files.writeString(directory.resolve("token"), "secret");
        try (TestIssuer issuer = new TestIssuer()) {
            String url = redirectingTo(redirectingTo(issuer.url() + "/keys"));
            assertThat(new JsonObject(source(url, credentials, Map.of()).read()))
                    .isEqualTo(issuer.keys());
        }
        assertThat(authorizations).containsExactly("Bearer secret", "null");
    }

    @Test
    void aBodyThatStallsEndsAtTheDeadline() throws IOException {
        String url = redirectingTo("/unused");
        servers.getFirst().createContext("/keys", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        KeySource source = new KeySource(
                new IssuerOptions(url, "kv", "sub", "", null, "", url, null, null), Map.of(), Duration.ofMillis(500));
        assertThatThrownBy(source::read).hasMessageContaining("no complete response in 500 ms");
    }

    @Test
    void aFailedReadIsCountedAndRetriedBeforeTheNextRefresh(@TempDir Path directory) throws IOException {
        Path keys = directory.resolve("keys.json");
        AtomicLong millis = new AtomicLong();
        TokenIssuer issuer = new TokenIssuer(
                new IssuerOptions("issuer", "kv", "sub", "", null, "", keys.toString(), null, null), millis::get);
        awaitFailures(issuer, 1);
        try (TestIssuer provider = new TestIssuer()) {
            Files.writeString(keys, provider.keys().encode());
        }
        millis.addAndGet(TokenIssuer.PAUSE.toMillis() + 1);
        awaitFailures(issuer, 0);
    }

    private static void awaitFailures(TokenIssuer issuer, int count) {
        Await.until(count + " failures", Duration.ofMinutes(1), () -> {
            issuer.refreshIfOld();
            return issuer.failures() == count;
        });
    }

    @Test
    void rejectsEndlessRedirects() throws IOException {
        KeySource source = source(redirectingTo("/again"), null, Map.of());
        assertThatThrownBy(source::read).hasMessageContaining("redirects more than 5 times");
    }

    /** The server is both the proxy and the issuer, and ends each connection. */
    @Test
    void triesTheProxyAndThenADirectConnection() throws Exception {
        FutureTask<String> firstLine;
        String address;
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + server.getLocalPort();
            firstLine = new FutureTask<>(() -> rejectAll(server));
            Thread.ofVirtual().start(firstLine);
            KeySource source = source("https://" + address + "/keys", null, Map.of("https_proxy", address));
            assertThatThrownBy(source::read)
                    .hasMessageContaining("; through the proxy " + address + " of https_proxy: ");
        }
        assertThat(firstLine.get()).isEqualTo("CONNECT " + address + " HTTP/1.1");
    }

    /** Returns the first line of the first connection when the server is closed. */
    private static String rejectAll(ServerSocket server) throws IOException {
        String line;
        try (Socket first = server.accept()) {
            line = String.valueOf(
                    new BufferedReader(new InputStreamReader(first.getInputStream(), US_ASCII)).readLine());
        }
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException _) {
            return line;
        }
    }

    @Test
    void plainHttpNeverPassesAProxy() throws Exception {
        try (TestIssuer issuer = new TestIssuer()) {
            Map<String, String> environment =
                    Map.of("all_proxy", redirectingTo("/").replace("/keys", ""));
            assertThat(source(issuer.url() + "/keys", null, environment).read()).containsKey("keys");
        }
        assertThat(authorizations).as("the requests to the proxy").isEmpty();
    }

    @Test
    void onlyTheProxyGetsItsLogin() throws Exception {
        try (TestIssuer issuer = new TestIssuer();
                TunnelProxy proxy = new TunnelProxy(URI.create(issuer.url()).getPort())) {
            ProcessBuilder process = CommandLineProcess.withAllLibraries(
                    List.of(),
                    Reader.class,
                    issuer.url().replace("http:", "https:") + "/keys",
                    TestCertificates.NODE.authority().toString(),
                    TunnelProxy.LOGIN + "@" + proxy.address());

            CommandLineRun run = CommandLineRun.ofProcess(process, new byte[0]);

            assertThat(run.text()).as(run.errors()).contains("[keys]");
            assertThat(proxy.forwarded).singleElement().asString().doesNotContainIgnoringCase("Proxy-Authorization");
        }
    }

    /** Runs in its own process, because the HTTP client of the tests has already decided against logins. */
    static final class Reader {
        private Reader() {}

        public static void main(String[] arguments) throws Exception {
            ForwardProxy.allowLogins();
            String url = arguments[0];
            IssuerOptions options = new IssuerOptions(url, "kv", "sub", "", null, "", url, Path.of(arguments[1]), null);
            System.out.println(new KeySource(options, Map.of("HTTPS_PROXY", arguments[2]))
                    .read()
                    .keySet());
        }
    }
}
