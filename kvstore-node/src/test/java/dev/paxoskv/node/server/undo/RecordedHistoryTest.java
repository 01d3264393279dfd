package dev.paxoskv.node.server.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.SimulatedDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.Selection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the files that the first build with an undo history wrote for the changes below. Never record them again. */
class RecordedHistoryTest {
    private static final Path RECORDED = Path.of("src/test/resources/undo-history/format-1");

    @Test
    void format1HasItsValuesTimesAuthorsAndErasures() throws IOException {
        SimulatedCluster cluster = new SimulatedCluster(1, 1);
        cluster.put("ann", "kept", "first");
        cluster.put("ann", "secret", "leaked");
        cluster.put(null, "gone", "last");
        cluster.pass(Duration.ofHours(1));
        cluster.put("bob", "kept", "second");
        cluster.put("bob", "secret", "new");
        cluster.deletePrefix("bob", "gone");
        cluster.put("ann", "later", "value");
        cluster.settle();
        SimulatedMember member = cluster.members.getFirst();
        cluster.erase(member, "secret");
        cluster.settle();
        cluster.settle();
        member.disk = new SimulatedDisk();
        try (Stream<Path> files = Files.list(RECORDED)) {
            for (Path recorded : files.toList()) {
                try (Disk.File file = member.disk.open(recorded.getFileName().toString(), Disk.Access.CREATE)) {
                    file.write(ByteBuffer.wrap(Files.readAllBytes(recorded)), 0);
                }
            }
        }

        member.start();
        member.step();

        Selection all = Selection.below(new byte[0]);
        assertThat(member.machine.view().compactRevision()).isEqualTo(8);
        assertThat(SimulatedCluster.plan(member, Comparison.of(4, 8, all), 10))
                .hasSize(4)
                .isEqualTo(cluster.model.plan(4, 8, all));
    }
}
