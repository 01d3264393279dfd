package dev.paxoskv.node.tools.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The readers of past keys reject a snapshot whose feature level they do not know. */
class NewerSnapshotTest {
    private static final int NEWEST = Envelope.PROTOCOL_VERSION;

    @TempDir
    Path work;

    private static ArchivedCluster clusterAt(int level) {
        Member only = new Member(new MemberId(1), "n1", Member.Role.VOTER, "n1:3000", "n1:4000", "n1:5000");
        return new ArchivedCluster(
                new Genesis(new ClusterId(1), 8, new Configuration(1, List.of(only), List.of(), level)));
    }

    private static void read(ArchivedCluster cluster, SnapshotSink sink) {
        try {
            var _ = SnapshotFile.read(cluster.snapshot(), sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long revisionOfSnapshot(int level) throws IOException {
        ArchivedCluster cluster = clusterAt(level);
        try (LoadedSnapshot snapshot =
                LoadedSnapshot.of(sink -> read(cluster, sink), KeyRange.ofPrefix(new byte[0]), work, _ -> {})) {
            return snapshot.keysAt(null, cluster.clock(), work).revision();
        }
    }

    private long revisionOfArchive(int level) throws IOException {
        ArchivedCluster cluster = clusterAt(level);
        MemoryArchiveStore store = new MemoryArchiveStore();
        new Archiving(cluster, store).step();
        try (PastKeys keys = Archiving.open(store).keysAt(null, cluster.clock(), work)) {
            return keys.revision();
        }
    }

    @Test
    void inAFile() throws IOException {
        assertThat(revisionOfSnapshot(NEWEST)).isEqualTo(1);
        assertThatThrownBy(() -> revisionOfSnapshot(NEWEST + 1))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("supports only levels up to " + NEWEST);
    }

    @Test
    void inAnArchive() throws IOException {
        assertThat(revisionOfArchive(NEWEST)).isEqualTo(1);
        assertThatThrownBy(() -> revisionOfArchive(NEWEST + 1))
                .isInstanceOf(DamagedFileException.class)
                .hasMessageContaining("supports only levels up to " + NEWEST);
    }
}
