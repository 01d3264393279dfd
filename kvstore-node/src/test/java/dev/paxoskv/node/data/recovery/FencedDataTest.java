package dev.paxoskv.node.data.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Reply;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class FencedDataTest {
    private static final FirstMember FOUNDER = new FirstMember("a", "a.invalid:1", "a:2", "a:3");
    private static final ClusterId RESTORED = new ClusterId(1);
    private static final Put PUT = Put.of(Cluster.key(1), Cluster.value(1));

    @Test
    void aRestoreRemovesTheFenceButARestartAndARecoveryKeepIt(@TempDir Path directory) throws Exception {
        byte[] file = fencedSnapshot();
        Restore.run(
                sink -> SnapshotFile.read(new ByteArrayInputStream(file), sink),
                Cluster.ENGINE,
                directory,
                FOUNDER,
                RESTORED,
                RevisionBump.NONE,
                Continuation.LIVE);
        try (SingleNode node = new SingleNode(directory)) {
            assertThat(node.write(PUT)).isInstanceOf(Reply.PutReply.class);
            node.write(new SetFence(1, true));
        }
        assertFenced(directory);
        try (QuorumLoss loss = QuorumLoss.in(directory, Cluster.ENGINE)) {
            loss.createCluster(RESTORED, FOUNDER, new ClusterId(2), RevisionBump.NONE);
        }
        assertFenced(directory);
    }

    private static void assertFenced(Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            assertThat(node.write(PUT)).isEqualTo(new Reply.Failure(ErrorCode.FENCED, 2));
        }
    }

    private static byte[] fencedSnapshot() {
        LocalKeyValueService store = new LocalKeyValueService();
        store.featureLevel(FeatureLevel.MIGRATION.number());
        assertThat(store.write(new SetFence(1, true)).join()).isInstanceOf(Reply.FenceReply.class);
        store.watches().close();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (var snapshot = store.snapshot().join()) {
            SnapshotStream stream = new SnapshotStream(snapshot);
            for (Rope part = stream.next(); part != null; part = stream.next()) {
                file.writeBytes(part.toArray());
            }
        }
        return file.toByteArray();
    }
}
