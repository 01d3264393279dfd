package dev.paxoskv.node.server.runtime;

import static dev.paxoskv.node.server.service.auth.Applicant.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedTokenUsesTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final AtomicLong minutes = new AtomicLong(100);
    private String token = "";

    @TempDir
    Path directory;

    /** Starts a node after a pause, and stops it again. */
    private void runAfter(int pauseMinutes, Consumer<Authenticator> clients) {
        minutes.addAndGet(pauseMinutes);
        try (Authenticator node = new Authenticator(store, 10, () -> minutes.get() * 60_000, List.of());
                SavedTokenUses uses = new SavedTokenUses(directory, node)) {
            uses.start();
            clients.accept(node);
        }
    }

    @BeforeEach
    void logInAndUseTheToken() {
        runAfter(0, node -> {
            Stream.of(
                            new AddUser("root", node.hash(NODE, "word").join()),
                            new GrantRole("root", "root"),
                            new SwitchAuth(true))
                    .forEach(change ->
                            store.write(new OnBehalf(Principal.NODE, change)).join());
            token = node.login(NODE, "root", "word").join();
            minutes.addAndGet(4);
            node.ofToken(token);
        });
    }

    @Test
    void aTokenInUseOutlastsRestarts() {
        runAfter(2, _ -> {});
        runAfter(2, node -> assertThat(node.ofToken(token).user()).isEqualTo("root"));
        runAfter(4, node -> assertThat(node.ofToken(token).user()).isEqualTo("root"));
    }

    @Test
    void restartsNeitherExtendNorReviveAToken() {
        runAfter(3, _ -> {});
        runAfter(3, node -> assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID));
        runAfter(0, node -> assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID));
    }

    @Test
    void aDamagedFileRevivesNoToken() throws IOException {
        Path file = directory.resolve("token-uses");
        byte[] damaged = Arrays.copyOf(Files.readAllBytes(file), 21);
        damaged[Long.BYTES] = 1;
        Files.write(file, damaged);
        runAfter(6, node -> assertThat(node.ofToken(token)).isEqualTo(Principal.INVALID));
    }
}
