package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Requests about users and permissions to etcd's JSON gateway, with the answers of etcd 3.7.4 with an empty store. Each line
 * has the user ({@code -} for none), the path, the body, {@code =>} and the answer. The user has logged in on an earlier
 * line.
 */
final class AuthScript {
    private static final String ANSWER = " => ";
    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");
    private static final Pattern NAME = Pattern.compile("\"name\":\"([^\"]+)\"");

    private AuthScript() {}

    static List<String> recorded() {
        try (InputStream file = AuthScript.class.getResourceAsStream("/etcd-auth.txt")) {
            if (file == null) {
                throw new IllegalStateException("etcd-auth.txt is missing");
            }
            return new String(file.readAllBytes(), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the recorded requests to another server, and returns them with its answers. */
    static List<String> run(int port) throws IOException, InterruptedException {
        Map<String, String> tokens = new HashMap<>();
        List<String> lines = new ArrayList<>();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (String recorded : recorded()) {
                String line = recorded.substring(0, recorded.indexOf(ANSWER));
                String[] parts = line.split(" ", 3);
                HttpRequest.Builder request = HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + port + "/v3/" + parts[1]))
                        .timeout(Duration.ofSeconds(60))
                        .POST(HttpRequest.BodyPublishers.ofString(parts[2]));
                if (!parts[0].equals("-")) {
                    request.header("Authorization", tokens.getOrDefault(parts[0], parts[0]));
                }
                HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
                Matcher token = TOKEN.matcher(answer.body());
                Matcher name = NAME.matcher(parts[2]);
                if (token.find() && name.find()) {
                    tokens.put(name.group(1), token.group(1));
                }
                lines.add(line + ANSWER + answer.statusCode() + " " + comparable(answer.body()));
            }
        }
        return lines;
    }

    /** Removes the values that differ between runs. */
    private static String comparable(String body) {
        return body.strip()
                .replaceAll("\"(cluster_id|member_id|raft_term)\":\"[0-9]+\",?", "")
                .replaceAll("\"token\":\"[^\"]+\"", "\"token\":\"\"")
                .replaceAll("\"TTL\":\"[0-9]+\",\"grantedTTL\"", "\"TTL\":\"\",\"grantedTTL\"");
    }
}
