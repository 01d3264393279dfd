package dev.paxoskv.client.internal.http;

import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.ScriptedNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TokenLoginTest {
    @Test
    void replacesATokenThatIsOldOrRejected() throws IOException {
        AtomicLong now = new AtomicLong();
        try (ScriptedNode node = new ScriptedNode();
                Http http = new Http(null, Duration.ofMinutes(1))) {
            node.answers(json("{'token':'t1'}"), json(""), json(""));
            node.answers(
                    json("{'token':'t2'}"), problem(401, "invalid_token", "none"), json("{'token':'t3'}"), json(""));
            http.setLogin(new TokenLogin(new UserPassword("team:ann", "word"), now::get));
            for (int seconds : new int[] {0, 59, 60, 61}) {
                now.set(Duration.ofSeconds(seconds).toNanos());
                http.send(URI.create(node.url()), "GET", "/api/v1/kv/k", new byte[0], Map.of())
                        .body()
                        .close();
            }

            assertThat(node.requests().stream().flatMap(String::lines).filter(line -> line.startsWith("Authorization")))
                    .map(line -> line.replace("Authorization: Bearer ", ""))
                    .containsExactly("t1", "t1", "t2", "t3");
        }
    }
}
