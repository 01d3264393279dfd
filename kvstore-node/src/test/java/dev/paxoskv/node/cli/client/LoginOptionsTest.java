package dev.paxoskv.node.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.node.cli.login.LoginOptions;
import dev.paxoskv.node.main.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LoginOptionsTest {
    private final List<String> prompts = Collections.synchronizedList(new ArrayList<>());

    private EndpointOptions options(String... arguments) {
        LoginOptions login = new LoginOptions(prompt -> {
            prompts.add(prompt);
            return "secret";
        });
        return CommandLine.populateCommand(new EndpointOptions(login), arguments);
    }

    @Test
    void asksOnceForAllNodes() {
        try (FakeNode first = new FakeNode();
                FakeNode second = new FakeNode()) {
            EndpointOptions options = options("--user", "alice", "--endpoints", first.url() + "," + second.url());

            List<UserPassword> asked = options.askEach(options.addresses(), node -> {
                assertThat(prompts).as("before the first request").hasSize(1);
                return options.credentials();
            });

            assertThat(asked).containsExactly(new UserPassword("alice", "secret"), new UserPassword("alice", "secret"));
        }
        assertThat(prompts).containsExactly("Password of alice: ");
    }

    @Test
    void doesNotAskWithoutAUserOrWithAToken() {
        assertThat(options().askForLogin()).isNull();
        assertThat(options("--user", "alice", "--token", "x").askForLogin()).isNull();
        assertThat(options("--user", "alice:known").askForLogin()).isEqualTo(new UserPassword("alice", "known"));
        assertThat(prompts).isEmpty();
    }

    @Test
    void readsATokenFileForEachRequest(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("token");
        try (FakeNode node = new FakeNode()) {
            EndpointOptions options = options("--token-file", file.toString(), "--endpoints", node.url());
            try (Http http = options.http()) {
                for (String content : List.of("\ufeffold\r\n", "", "new")) {
                    Files.writeString(file, content);
                    http.send(options.addresses().getFirst(), "GET", "/api/v1/kv/k", new byte[0], Map.of())
                            .body()
                            .close();
                }
            }
            assertThat(node.authorizations()).containsExactly("Bearer old", "Bearer old", "Bearer new");
        }
    }
}
