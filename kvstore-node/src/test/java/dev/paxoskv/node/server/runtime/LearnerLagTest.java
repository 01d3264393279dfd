package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterView.Progress;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LearnerLagTest {
    private static final Member LEARNER = new Member(new MemberId(4), "n4", Member.Role.LEARNER, "h:1", "h:2", "h:3");

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final LearnerLag lag = new LearnerLag(registry);

    static void observe(LearnerLag lag, long second, long committed, long learned, boolean heard) {
        lag.observe(TimeUnit.SECONDS.toNanos(second), committed, List.of(LEARNER), progress(learned, heard));
    }

    private static Map<MemberId, Progress> progress(long learned, boolean heard) {
        return Map.of(LEARNER.id(), new Progress(learned, learned, heard, FeatureLevel.FOLLOW.number(), heard));
    }

    private double lagAt(long second, long committed, long learned, boolean heard) {
        observe(lag, second, committed, learned, heard);
        return registry.get("paxoskv.learner.lag.seconds")
                .tag("learner", "n4")
                .gauge()
                .value();
    }

    @Test
    void theLagIsTheAgeOfTheLearnersState() {
        assertThat(lagAt(0, 10, 10, true)).isZero();
        assertThat(lagAt(100, 10, 10, true)).isZero();
        assertThat(lagAt(101, 20, 10, true)).isEqualTo(1);
        assertThat(lagAt(105, 30, 19, true)).isEqualTo(5);
        assertThat(lagAt(108, 40, 30, true)).isEqualTo(3);
        assertThat(lagAt(109, 40, 40, true)).isZero();
    }

    @Test
    void aLearnerThatIsDownLagsEvenWithoutWrites() {
        assertThat(lagAt(0, 10, 0, false)).isZero();
        assertThat(lagAt(40, 10, 0, false)).isEqualTo(40);
        assertThat(lagAt(41, 10, 10, true)).isZero();
        assertThat(lagAt(101, 10, 10, false)).isEqualTo(60);
    }

    @Test
    void onlyALeaderReportsAndOnlyOnLearners() {
        observe(lag, 0, 10, 10, true);
        lag.observe(1, 10, List.of(LEARNER), Map.of());
        assertThat(registry.getMeters()).isEmpty();

        assertThat(lagAt(5, 10, 10, true)).isZero();
        lag.observe(TimeUnit.SECONDS.toNanos(6), 10, List.of(LEARNER.as(Member.Role.VOTER)), progress(10, true));
        assertThat(registry.getMeters()).isEmpty();
    }
}
