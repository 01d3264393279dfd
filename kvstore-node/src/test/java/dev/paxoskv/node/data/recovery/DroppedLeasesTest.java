package dev.paxoskv.node.data.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class DroppedLeasesTest {
    private static final int LEASES = 250;

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1000", "false, 0"})
    void aRestoreCanRevokeAllLeases(boolean drops, int bump, @TempDir Path directory) throws Exception {
        ArchivedCluster old = ArchivedCluster.withId(1);
        old.write(ArchivedCluster.put("config", "stays"));
        for (int id = 1; id <= LEASES; id++) {
            byte[] key = ("locks/" + id).getBytes(UTF_8);
            old.write(new Operation.GrantLease(id, 3600), new Operation.Put(key, key, id, false, false, false));
        }
        Path file = directory.resolve("backup");
        try (InputStream snapshot = old.snapshot()) {
            Files.copy(snapshot, file);
        }
        Path data = directory.resolve("data");
        String options = "--name=n1 --peer=h:1 --http=h:2 --grpc=h:3 -o json --bump-revision=" + bump;

        CommandLineRun run = CommandLineRun.of(Stream.concat(
                        Stream.of("snapshot", "restore", file.toString(), "--data-dir=" + data),
                        Stream.of((options + (drops ? " --drop-leases" : "")).split(" ", -1)))
                .toArray(String[]::new));

        assertThat(run.exitCode()).as(run.errors()).isZero();
        long revision = old.revision() + bump + (drops ? LEASES : 0);
        assertThat(run.text()).contains("\"revision\":\"" + revision + "\"");
        try (SingleNode node = new SingleNode(data)) {
            ReadView view = node.read();
            assertThat(view.revision()).isEqualTo(revision);
            assertThat(view.get("config".getBytes(UTF_8))).isNotNull();
            assertThat(view.size()).isEqualTo(drops ? 1 : 1 + LEASES);
            assertThat(view.leases().all()).hasSize(drops ? 0 : LEASES);
        }
    }
}
