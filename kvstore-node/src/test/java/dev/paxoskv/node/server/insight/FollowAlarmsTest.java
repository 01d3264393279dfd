package dev.paxoskv.node.server.insight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.Survey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FollowAlarmsTest {
    private static FollowState reported(String failure) {
        return FollowState.following(1).with(new Report(1000, 9, 12, List.of(), 8, failure, 0));
    }

    @Test
    void aFollowerMayBeSilentForAMinute() {
        assertThat(FollowAlarms.of(reported(""), 61_000)).isEmpty();
        assertThat(FollowAlarms.of(reported(""), 61_001))
                .extracting(Alarm::code)
                .containsExactly("follow_stale");
        assertThat(FollowAlarms.of(FollowState.NEVER, 61_001)).isEmpty();
    }

    @Test
    void onlyAdministratorsLearnWhichKeyDiffers() {
        FollowState failed = reported("secret differs");

        assertThat(FollowAlarms.of(failed, 1000).toString())
                .contains("follow_failed")
                .doesNotContain("secret");
        assertThat(FollowAlarms.notices(failed, 1000, false).toList().toString())
                .contains("12 ms", "revision 8")
                .doesNotContain("secret");
        assertThat(FollowAlarms.notices(failed, 1000, true).toList().toString()).contains("secret differs");
    }

    @Test
    void aLiveClusterHasAnAlarmUntilEtcdHasStopped() {
        int level = FeatureLevel.MIGRATION.number();
        FollowState state = reported("");
        for (Phase next : List.of(Phase.SEALED, Phase.SEALED, Phase.LIVE)) {
            state = Objects.requireNonNull(
                    state.after(new SetFollowState(state.phase(), state.attempt(), next, 9), 9, level));
        }
        assertThat(codes(state)).containsExactly("follow_incomplete");
        assertThat(codes(state.after(new Evidence(1, Survey.NONE, true, false))))
                .containsExactly("follow_disarmed");
        assertThat(codes(state.after(new Evidence(1, Survey.NONE, false, true))))
                .isEmpty();
    }

    private static List<String> codes(@Nullable FollowState state) {
        return FollowAlarms.of(Objects.requireNonNull(state), 0).stream()
                .map(Alarm::code)
                .toList();
    }
}
