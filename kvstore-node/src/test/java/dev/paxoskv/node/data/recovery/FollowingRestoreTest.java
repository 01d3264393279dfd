package dev.paxoskv.node.data.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Deleted;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of an etcd that has lost its quorum. */
class FollowingRestoreTest {
    private static final ClusterId OLD = new ClusterId(1);
    private static final FirstMember FOUNDER = new FirstMember("first", "f:1", "f:2", "f:3");

    @TempDir
    private Path temporary;

    @TempDir
    private Path data;

    @BeforeEach
    void follow() throws Exception {
        try (EtcdSnapshot etcd = EtcdSnapshot.open(EtcdSnapshots.in(temporary))) {
            Restore.following(etcd, Cluster.ENGINE, data, FOUNDER, OLD);
        }
        try (SingleNode node = new SingleNode(data)) {
            Deleted all = new Deleted("\0".getBytes(UTF_8), new byte[1], 0, 114);
            Operation copy = new ApplyRevisions(Phase.FOLLOWING, 0, 5, 13, List.of(), List.of(List.of(all)), List.of());
            assertThat(node.write(new Operation.OnBehalf(Principal.ofCertificate("guest"), copy))
                            .revision())
                    .isEqualTo(13);
            assertThat(node.write(new Operation.OnBehalf(Principal.ofCertificate("root"), copy))
                            .revision())
                    .isEqualTo(14);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1000})
    void staysClosedAndContinuesOnlyWithTheSameRevision(long added) throws Exception {
        try (QuorumLoss loss = QuorumLoss.in(data, Cluster.ENGINE)) {
            loss.createCluster(OLD, FOUNDER, new ClusterId(2), _ -> added);
        }
        try (SingleNode node = new SingleNode(data)) {
            assertThat(node.configuration().featureLevel())
                    .isEqualTo(FeatureLevel.newest().number());
            assertThat(node.read().size()).isZero();
            assertThat(node.read().follow().phase()).isEqualTo(Phase.FOLLOWING);
            assertThat(node.read().follow().hasFailed()).isEqualTo(added != 0);
        }
    }
}
