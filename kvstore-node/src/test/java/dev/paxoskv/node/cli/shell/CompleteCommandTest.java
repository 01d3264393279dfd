package dev.paxoskv.node.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.shell.Completer.Candidate;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.main.PaxosKv;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests the completion that all shells use. */
@Tag("ci")
class CompleteCommandTest {
    private final FakeNode node = new FakeNode();

    private final Completer completer = new Completer(
            new Commands() {
                @Override
                public List<String> names() {
                    return List.of("get", "member", "keys");
                }

                @Override
                public CommandLine create(List<String> words) {
                    return PaxosKv.commandLine(Console.ofProcess());
                }
            },
            new EndpointOptions(),
            Duration.ofMinutes(1));

    @AfterEach
    void stop() {
        node.close();
    }

    private Stream<String> complete(String... words) {
        return completer.complete(List.of(words)).stream().map(Candidate::value);
    }

    private void lists(String... keys) {
        List<String> items =
                Stream.of(keys).map(key -> "{\"key\":\"" + key + "\"}").toList();
        node.answeringTo("GET /api/v1/kv", 200, "{\"items\":" + items + "}");
    }

    @Test
    void completesCommandsAndOptions() {
        assertThat(complete("")).containsExactly("get", "member", "keys");
        assertThat(complete("m")).containsExactly("member");
        assertThat(complete("member", "pro")).containsExactly("promote");
        assertThat(complete("get", "--pre")).containsExactly("--prefix");
        assertThat(complete("get", "-o", "j")).containsExactly("json");
        assertThat(complete("get", "--consistency", "")).containsExactly("linearizable", "stale");
        assertThat(complete("frob", "")).isEmpty();
    }

    @Test
    void completesKeysOfTheClusterThatTheLineNames() {
        lists("app/a", "app/b");
        lists("b");

        assertThat(complete("get", "--endpoints", node.url(), "app/")).containsExactly("app/a", "app/b");
        assertThat(complete("keys", "--endpoints", node.url(), "--prefix", "b")).containsExactly("b");
        assertThat(complete("get", "--endpoints", node.url(), "b", "")).isEmpty();
        assertThat(node.requests())
                .satisfiesExactly(
                        request -> assertThat(request).contains("prefix=app%2F&"),
                        request -> assertThat(request).contains("prefix=b&"));
    }

    @Test
    void completesAfterGlobalOptionsAndAliases() {
        lists("app/a");
        lists("app/a");

        assertThat(complete("--endpoints", node.url(), "m")).containsExactly("member");
        assertThat(complete("--endp")).containsExactly("--endpoints");
        assertThat(complete("--endpoints", "")).isEmpty();
        assertThat(complete("--endpoints", node.url(), "rm", "a")).containsExactly("app/a");
        assertThat(complete("--endpoints", node.url(), "ls", "a")).containsExactly("app/a");
        assertThat(complete("help", "k")).containsExactly("keys");
        assertThat(complete("snapshot", "restore", "--pe")).containsExactly("--peer");
    }

    @Test
    void withoutAClusterThereAreNoKeys() {
        node.close();

        assertThat(complete("get", "--endpoints", node.url(), "")).isEmpty();
        assertThat(complete("get", "--endpoints", "ftp://x", "")).isEmpty();
    }

    @Test
    void leavesFilesToTheShell() {
        assertThat(complete("snapshot", "status", "")).containsExactly(":files");
        assertThat(complete("put", "a", "--file", "")).containsExactly(":files");
    }
}
