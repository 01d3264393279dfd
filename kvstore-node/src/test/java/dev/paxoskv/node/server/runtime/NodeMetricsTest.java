package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.space.DataMemory;
import dev.paxoskv.node.statemachine.command.Operation;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

/** Tests metrics that are more than a count of the reported events. */
class NodeMetricsTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId OTHER = new MemberId(2);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final NodeMetrics metrics = new NodeMetrics(registry);

    private double leaderChanges() {
        return registry.get("paxoskv.leader.changes").counter().count();
    }

    @Test
    void countsEachNewLeaderOnce() {
        metrics.leadershipChanged(Role.CANDIDATE, new Ballot(1, SELF));
        assertThat(leaderChanges()).isZero();
        metrics.leadershipChanged(Role.LEADER, new Ballot(1, SELF));
        assertThat(leaderChanges()).isEqualTo(1);

        metrics.leadershipChanged(Role.FOLLOWER, new Ballot(1, SELF));
        assertThat(leaderChanges()).isEqualTo(1);
        metrics.leadershipChanged(Role.FOLLOWER, new Ballot(2, OTHER));
        assertThat(leaderChanges()).isEqualTo(2);
    }

    @Test
    void countsEventsFromBeforeTheHttpServerHasStarted() {
        CompositeMeterRegistry global = new CompositeMeterRegistry();
        NodeMetrics early = new NodeMetrics(global);
        early.installed(7);
        SimpleMeterRegistry late = new SimpleMeterRegistry();
        global.add(late);
        early.installed(8);
        FunctionCounter installed = late.get("paxoskv.snapshots.installed").functionCounter();
        assertThat(installed.count()).isEqualTo(2);
    }

    @Test
    void showsTheIndexesTheRoleAndTheConnections() {
        LocalKeyValueService store = new LocalKeyValueService();
        metrics.watch(store::status);
        store.write(Operation.Put.of(new byte[] {1}, new byte[0])).join();
        assertThat(gauge("paxoskv.commit.index")).isPositive().isEqualTo(gauge("paxoskv.applied.index"));
        assertThat(gauge("paxoskv.is.leader")).isEqualTo(1);
        store.lead(false);
        assertThat(gauge("paxoskv.is.leader")).isZero();

        metrics.connected(OTHER);
        metrics.connected(OTHER);
        assertThat(registry.get("paxoskv.peer.connections")
                        .tag("peer", OTHER.toString())
                        .counter()
                        .count())
                .isEqualTo(2);
    }

    @Test
    void showsTheKeysAndTheMemoryOfTheData() {
        LocalKeyValueService store = new LocalKeyValueService();
        metrics.data(store, () -> new DataMemory(10, 20, 100));
        for (byte key : new byte[] {1, 2, 2}) {
            store.write(Operation.Put.of(new byte[] {key}, new byte[0])).join();
        }
        assertThat(gauge("paxoskv.keys")).isEqualTo(2);
        assertThat(gauge("paxoskv.memory.index.bytes")).isEqualTo(10);
        assertThat(gauge("paxoskv.memory.leases.bytes")).isEqualTo(20);
        assertThat(gauge("paxoskv.memory.limit.bytes")).isEqualTo(100);
    }

    private double gauge(String name) {
        return registry.get(name).gauge().value();
    }

    @Test
    void doesNotCountFailedCandidate() {
        metrics.leadershipChanged(Role.CANDIDATE, new Ballot(3, SELF));
        metrics.leadershipChanged(Role.FOLLOWER, new Ballot(3, SELF));
        assertThat(leaderChanges()).isZero();
    }
}
