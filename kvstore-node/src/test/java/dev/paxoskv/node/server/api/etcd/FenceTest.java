package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmRequest.AlarmAction;
import dev.paxoskv.etcd.AlarmType;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.insight.ClusterStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The alarm CORRUPT that an administrator sets. */
class FenceTest {
    private static final AlarmMember FENCE =
            AlarmMember.newBuilder().setMemberID(1).setAlarm(AlarmType.CORRUPT).build();

    private final LocalEtcd etcd = new LocalEtcd(0);
    private final EtcdConnection connection = new EtcdConnection(etcd.port);
    private final MaintenanceGrpc.MaintenanceBlockingStub maintenance =
            MaintenanceGrpc.newBlockingStub(connection.channel());

    FenceTest() throws IOException {
        etcd.store.featureLevel(FeatureLevel.MIGRATION.number());
    }

    @AfterEach
    void stop() {
        connection.close();
        etcd.close();
    }

    private List<AlarmMember> alarm(AlarmAction action, long id) {
        return maintenance
                .alarm(AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(id)
                        .setAlarm(AlarmType.CORRUPT)
                        .build())
                .getAlarmsList();
    }

    private boolean passes(String path, String... excluded) {
        return EtcdProbe.of(path, false, List.of(excluded), etcd.store.status())
                .orElseThrow()
                .good();
    }

    private List<Alarm> diagnosed() {
        return new ClusterStatus(etcd.store.status(), List.of(), Map.of()).alarms();
    }

    @Test
    void isVisibleUntilItIsDisarmed() {
        assertThat(alarm(AlarmAction.ACTIVATE, 1)).containsExactly(FENCE);
        assertThat(alarm(AlarmAction.DEACTIVATE, 2)).isEmpty();
        assertThat(alarm(AlarmAction.GET, 0)).containsExactly(FENCE);
        assertThat(maintenance.status(StatusRequest.getDefaultInstance()).getErrorsList())
                .containsExactly("memberID:1 alarm:CORRUPT");
        assertThat(diagnosed()).map(Alarm::code).contains("fenced").doesNotContain("diverged");
        assertThat(List.of("/health", "/readyz")).noneMatch(this::passes).allMatch(path -> passes(path, "CORRUPT"));
        assertThat(List.of("/livez", "/readyz/data_corruption")).allMatch(this::passes);

        assertThat(alarm(AlarmAction.DEACTIVATE, 1)).containsExactly(FENCE);
        assertThat(alarm(AlarmAction.GET, 0)).isEmpty();
        assertThat(diagnosed()).map(Alarm::code).doesNotContain("fenced");
        assertThat(List.of("/health", "/readyz")).allMatch(this::passes);
    }

    @Test
    void theListAsksAQuorumButNeedsNone() {
        etcd.store.write(new SetFence(1, true)).join();
        etcd.store.failWith(RequestException.Kind.NO_LEADER);
        assertThat(alarm(AlarmAction.GET, 0)).containsExactly(FENCE);
        assertThat(etcd.store.reads()).contains(Consistency.LINEARIZABLE);
    }

    @Test
    void needsAnInventedIdAndALiveCluster() {
        for (long id : List.of(0L, LocalKeyValueService.MEMBER.value())) {
            assertThatThrownBy(() -> alarm(AlarmAction.ACTIVATE, id))
                    .hasMessageContainingAll("INVALID_ARGUMENT", "invented");
            assertThat(alarm(AlarmAction.DEACTIVATE, id)).isEmpty();
        }
        etcd.store.follow();
        etcd.store.featureLevel(FeatureLevel.MIGRATION.number());
        assertThatThrownBy(() -> alarm(AlarmAction.ACTIVATE, 1)).hasMessageContaining("follows an etcd");
    }

    @Test
    void failsIfTheLevelDoesNotRise() {
        etcd.store.featureLevel(FeatureLevel.FOLLOW.number());
        assertThatThrownBy(() -> alarm(AlarmAction.ACTIVATE, 1))
                .hasMessageContainingAll("FAILED_PRECONDITION", "feature level for the fence");
        assertThat(alarm(AlarmAction.GET, 0)).isEmpty();
    }
}
