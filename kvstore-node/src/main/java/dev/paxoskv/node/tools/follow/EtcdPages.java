package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.etcd.StoreMember;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Reads what etcd serves over HTTP and not over gRPC. It sends no login. Thread-safe. */
final class EtcdPages implements AutoCloseable {
    private static final int LARGEST_PAGE = 16 << 20;

    private final HttpClient http;

    /** Uses the certificates of the connection to this member. */
    EtcdPages(StoreMember member) {
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(member.tls().context())
                .build();
    }

    /** @throws IOException with a message of one line */
    HttpResponse<String> get(URI page, Duration timeout) throws IOException {
        try {
            HttpRequest request = HttpRequest.newBuilder(page).timeout(timeout).build();
            return http.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), LARGEST_PAGE))
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException | IllegalArgumentException failed) {
            throw new IOException(Visible.line(String.valueOf(failed.getMessage())), failed);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
