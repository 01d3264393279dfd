package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.ScriptedCluster;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One client on a simulated cluster that node 0 leads. Times are simulated ticks. */
@Tag("ci")
class DispatchTest {
    private static final int REQUESTS = 200;

    private ScriptedCluster cluster = new ScriptedCluster(1, 8, Tuning.defaults(), 1, Tamper.Factory.NONE);
    private final Set<MemberId> reached = new TreeSet<>();
    private final Map<MemberId, Long> told = new TreeMap<>();
    private int fetches;
    private int number;

    private void start(int size) {
        cluster = new ScriptedCluster(size, 64, Tuning.defaults(), 1, Tamper.Factory.NONE);
        cluster.delay(0.02);
        cluster.run(100);
        cluster.transfer("first", 0, 0);
        for (int node = 0; node < size; node++) {
            cluster.patient(node, true);
        }
        cluster.run(50);
        assertThat(cluster.leader()).isZero();
        cluster.hold(envelope -> {
            if (envelope.message() instanceof Message.Accept || envelope.message() instanceof Message.Heartbeat) {
                reached.add(envelope.to());
            }
            switch (envelope.message()) {
                case Message.Accept accept -> told.merge(envelope.to(), accept.chosenUpTo(), Math::max);
                case Message.Commit commit -> told.merge(envelope.to(), commit.chosenUpTo(), Math::max);
                case Message _ -> {}
            }
            fetches += envelope.message() instanceof Message.FetchChosen ? 1 : 0;
            return false;
        });
        var _ = mean(() -> put(0));
    }

    @AfterEach
    void historyIsLinearizable() {
        cluster.finish();
    }

    private double put(int node) {
        cluster.put("put", node, "k" + ++number, "v");
        return cluster.await("put");
    }

    private double read(int node) {
        cluster.read("read", node, "k" + ++number);
        return cluster.await("read");
    }

    private static double mean(DoubleSupplier request) {
        return DoubleStream.generate(request).limit(REQUESTS).average().orElseThrow();
    }

    /** The members to which the leader sends a put of its own client in the same step. */
    private Set<MemberId> hurried() {
        reached.clear();
        cluster.put("put", 0, "k" + ++number, "v");
        Set<MemberId> atOnce = Set.copyOf(reached);
        var _ = cluster.await("put");
        return atOnce;
    }

    private double shareOf(int node) {
        return mean(() -> hurried().contains(cluster.member(node).id()) ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void writesHurryToAQuorumAndTheOthersFollowWithoutFetching(int size) {
        start(size);
        int quorum = size / 2;
        assertThat(mean(() -> hurried().size())).isBetween((double) quorum, quorum + 0.5);
        cluster.run(2);
        assertThat(cluster.isLevel()).isTrue();
        assertThat(fetches).isZero();
    }

    private void watchEverywhere() {
        for (int node = 0; node < cluster.size(); node++) {
            cluster.patient(node, false);
        }
        var _ = mean(() -> put(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void watchedMembersOutsideTheQuorumGetASlotAsSoonAsItIsChosen(int size) {
        start(size);
        watchEverywhere();
        int quorum = size / 2;
        assertThat(mean(() -> hurried().size())).isBetween((double) quorum, quorum + 0.5);
        for (int request = 0; request < REQUESTS; request++) {
            cluster.put("other", request % size, "other", "v" + request);
            var _ = put(0);
            assertThat(told.values())
                    .hasSize(size - 1)
                    .containsOnly(cluster.status(0).chosenUpTo());
            var _ = cluster.await("other");
        }
        assertThat(fetches).isZero();
    }

    @Test
    void slowDisksAllRaceForWatchedMembers() {
        start(3);
        watchEverywhere();
        for (int node = 0; node < 3; node++) {
            cluster.slowDisk(node, true);
        }
        for (int request = 0; request < 20; request++) {
            var _ = put(0);
        }
        for (int node = 0; node < 3; node++) {
            cluster.slowDisk(node, false);
        }
        assertThat(hurried()).hasSize(2);
    }

    @Test
    void readsAskAllMembers() {
        start(3);
        reached.clear();
        cluster.read("read", 0, "k");
        assertThat(reached).hasSize(2);
    }

    @Test
    void slowMemberIsHurriedOnlyForItsReads() {
        start(3);
        cluster.slowDisk(1, true);
        var _ = mean(() -> put(0));
        assertThat(shareOf(1)).isLessThan(0.2);
        cluster.patient(1, false);
        var _ = put(0);
        assertThat(shareOf(1)).isLessThan(0.2);
        assertThat(shareOf(2)).isEqualTo(1);
        cluster.patient(1, true);
        assertThat(mean(() -> put(0) + read(1))).isLessThan(0.5);
        assertThat(hurried()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void slowDiskOfLeaderForwarderOrThirdMemberSoonDelaysNoWrite(int slow) {
        start(3);
        double before = mean(() -> put(1));
        assertThat(before).isLessThan(0.5);
        cluster.slowDisk(slow, true);
        assertThat(mean(() -> put(1))).isLessThan(before * 1.2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deathOfThePickedMemberCostsOneTickOnce(boolean watched) {
        start(3);
        if (watched) {
            watchEverywhere();
        }
        Set<MemberId> picked = Stream.generate(this::hurried)
                .limit(REQUESTS)
                .filter(each -> each.size() == 1)
                .findFirst()
                .orElseThrow();
        cluster.crash(picked.contains(cluster.member(1).id()) ? 1 : 2);
        assertThat(put(0)).isLessThan(1.5);
        assertThat(DoubleStream.generate(() -> put(0)).limit(REQUESTS).max().orElseThrow())
                .isLessThan(0.5);
    }

    @Test
    void learnerNeverTakesThePlaceOfAVoter() {
        start(3);
        cluster.join();
        cluster.change("add", 0, new Change.AddLearner(cluster.member(3)));
        cluster.run(100);
        assertThat(cluster.outcome("add")).isEqualTo("done");
        var _ = mean(() -> put(0));
        MemberId learner = cluster.member(3).id();
        assertThat(mean(() ->
                        hurried().stream().filter(each -> !each.equals(learner)).count()))
                .isBetween(1.0, 1.5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void transferWaitsForNoHeartbeat(int target) {
        start(3);
        cluster.transfer("move", 0, target);
        cluster.run(1);
        assertThat(cluster.leader()).isEqualTo(target);
    }

    @Test
    void singleWriteReachesAllAtOnce() {
        start(3);
        cluster.run(3);
        assertThat(hurried()).hasSize(2);
    }
}
