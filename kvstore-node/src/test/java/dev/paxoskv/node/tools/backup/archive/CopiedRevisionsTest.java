package dev.paxoskv.node.tools.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of a cluster that copies many revisions of etcd with one command. */
class CopiedRevisionsTest {
    private static final byte[] KEY = {'k'};

    private static ApplyRevisions copy(long after, int value, long... versions) {
        List<List<Change>> revisions = Arrays.stream(versions)
                .mapToObj(version -> List.<Change>of(new Written(KEY, new byte[] {(byte) value}, 0, 2, version)))
                .toList();
        return new ApplyRevisions(Phase.FOLLOWING, 0, 5, after, List.of(), revisions, List.of());
    }

    @Test
    void reachesEachRevisionAndNoPartOfARejectedCommand(@TempDir Path work) throws IOException {
        ArchivedCluster cluster = ArchivedCluster.following();
        MemoryArchiveStore store = new MemoryArchiveStore();
        Archiving archiving = new Archiving(cluster, store);
        archiving.step();
        archiving.write(copy(1, 1, 1, 2));
        ApplyRevisions rejected = copy(3, 0, 3, 2);
        archiving.write(rejected, new Operation.OnBehalf(Principal.ofCertificate("root"), copy(3, 1, 3, 4, 5)));
        Archive archive = Archiving.open(store);

        for (long revision = 2; revision <= 6; revision++) {
            PointInTime point = new PointInTime.Revision(revision);
            try (Replay state = archive.stateAt(point, cluster.clock(), work);
                    PastKeys keys = archive.keysAt(point, cluster.clock(), work)) {
                KeyValue found = Objects.requireNonNull(state.view().get(KEY));
                assertThat(List.of(state.view().revision(), found.modRevision()))
                        .containsOnly(revision);
                assertThat(found.value()).containsExactly(1);
                KeyRange all = KeyRange.ofPrefix(new byte[0]);
                assertThat(keys.in(all))
                        .toIterable()
                        .containsExactlyElementsOf(
                                () -> new PastKeys(state.view(), state.view().revision(), () -> {}).in(all));
            }
        }
        assertThatThrownBy(() -> archive.keysAt(new PointInTime.Revision(7), cluster.clock(), work))
                .hasMessageContaining("after the newest restorable revision, 6");
    }
}
