package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClaimClass;
import dev.paxoskv.operator.plan.Setbacks;
import dev.paxoskv.operator.status.Sample.State;
import dev.paxoskv.operator.users.UserKeeper;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which states of pods count as a problem. Each problem causes a warning. */
class ConditionsTest {

    private static final Outcome DONE = new Outcome(Outcome.Result.DONE, "", null);
    private static final Action WAIT = new Action.Wait(Why.STARTING, "waiting");
    private static final String NO_CPU = "Unschedulable: Insufficient cpu";

    private static Action restart(int ordinal) {
        return new Action.RestartPod(ordinal, "old", true, "its template changed");
    }

    private static Sample restarted(int voters, int ordinal) {
        Sample sample = new Sample(voters);
        assertThat(sample.after(restart(ordinal), DONE, "Degraded").getReason()).isEqualTo("AsExpected");
        return sample;
    }

    private static Condition degraded(Sample sample) {
        return sample.after(WAIT, Outcome.NOTHING, "Degraded");
    }

    @Test
    void plannedRestartIsExpectedUntilMemberWorks() {
        Sample sample = restarted(3, 2);
        assertThat(degraded(sample).getReason()).as("old pod in the cache").isEqualTo("AsExpected");
        sample.notReady(2, "old", State.STOPPING, "its container ended with exit code 143, Error");
        assertThat(degraded(sample).getReason()).isEqualTo("AsExpected");
        sample.pods.remove(2);
        assertThat(degraded(sample).getReason()).isEqualTo("AsExpected");
        sample.notReady(2, "new", State.STUCK, null);
        assertThat(degraded(sample).getMessage()).isEqualTo("a member starts as planned");
        sample.ready(2, "new");
        assertThat(degraded(sample).getMessage()).isEqualTo("no member is down");
        sample.notReady(2, "new", State.YOUNG, null);
        assertThat(degraded(sample).getReason()).isEqualTo("MemberDown");
    }

    @Test
    void reportsRestartedPodThatFails() {
        Sample sample = restarted(3, 2);
        sample.notReady(2, "new", State.YOUNG, "CrashLoopBackOff");
        assertThat(degraded(sample).getMessage()).isEqualTo("members are not ready: demo-2 (CrashLoopBackOff)");
    }

    @Test
    void reportsRestartedPodThatDoesNotReturn() {
        Sample sample = restarted(3, 2);
        sample.pods.remove(2);
        sample.now = sample.now.plus(PlannedStarts.LIMIT).plusSeconds(1);
        assertThat(degraded(sample).getMessage()).isEqualTo("members are not ready: demo-2");
    }

    @Test
    void reportsOtherFailuresDuringRestart() {
        Sample sample = restarted(5, 2);
        sample.pods.remove(2);
        sample.pods.remove(1);
        assertThat(degraded(sample).getMessage()).isEqualTo("members are not ready: demo-1");
        sample.notReady(0, "old", State.YOUNG, null);
        sample.notReady(3, "old", State.YOUNG, null);
        sample.notReady(4, "old", State.YOUNG, null);
        sample.quorum = false;
        assertThat(degraded(sample).getReason()).isEqualTo("QuorumLost");
    }

    @Test
    void restartOfOnlyMemberIsExpectedButUnavailable() {
        Sample sample = restarted(1, 0);
        sample.notReady(0, "new", State.YOUNG, null);
        sample.quorum = false;
        assertThat(degraded(sample).getReason()).isEqualTo("AsExpected");
        assertThat(sample.after(WAIT, Outcome.NOTHING, "Available").getStatus()).isEqualTo("False");
    }

    @Test
    void promotedMemberHasTimeToBecomeReady() {
        Sample sample = new Sample(3);
        Condition _ = sample.after(new Action.Promote(1, 2, "m2"), DONE, "Degraded");
        sample.notReady(2, "old", State.STUCK, null);
        assertThat(degraded(sample).getReason()).isEqualTo("AsExpected");
    }

    @Test
    void disruptionBudgetHasTimeToCountRestartedPod() {
        Sample sample = restarted(3, 2);
        sample.ready(2, "new");
        assertThat(sample.after(restart(1), Outcome.BUDGET_IN_USE, "Degraded").getReason())
                .isEqualTo("AsExpected");
        sample.now = sample.now.plus(PlannedStarts.LIMIT).plusSeconds(1);
        assertThat(sample.after(restart(1), Outcome.BUDGET_IN_USE, "Degraded").getReason())
                .isEqualTo("ActionRejected");
    }

    @Test
    void newClusterHasNoQuorumToLoseUntilItIsLate() {
        Sample sample = new Sample(1);
        sample.hasRun = false;
        sample.quorum = false;
        sample.notReady(0, "new", State.STUCK, null);
        Action wait = new Action.Wait(Why.NO_QUORUM, "the members have no quorum");
        assertThat(sample.after(wait, Outcome.NOTHING, "Degraded").getReason()).isEqualTo("AsExpected");
        assertThat(sample.after(wait, Outcome.NOTHING, "Available").getReason()).isEqualTo("Bootstrapping");
        assertThat(sample.after(wait, Outcome.NOTHING, "Progressing").getReason())
                .isEqualTo("Bootstrapping");
        sample.notReady(0, "new", State.LATE, null);
        assertThat(sample.after(wait, Outcome.NOTHING, "Degraded").getReason()).isEqualTo("QuorumLost");
    }

    @Test
    void namesNewPodThatCannotBeScheduled() {
        Sample sample = new Sample(3);
        sample.notReady(3, "new", State.YOUNG, NO_CPU);
        assertThat(sample.after(WAIT, Outcome.NOTHING, "Progressing").getMessage())
                .isEqualTo("waiting: demo-3 (" + NO_CPU + ")");
        assertThat(degraded(sample).getReason()).isEqualTo("AsExpected");
        sample.notReady(3, "new", State.STUCK, NO_CPU);
        assertThat(degraded(sample).getMessage()).isEqualTo("members are not ready: demo-3 (" + NO_CPU + ")");
    }

    @Test
    void namesFullVolumesOfReadyMembers() {
        Sample sample = new Sample(3);
        sample.withoutSpace = List.of(2, 0);
        assertThat(degraded(sample).getReason()).isEqualTo("VolumeFull");
        assertThat(degraded(sample).getMessage()).contains("data-demo-0, data-demo-2;", "spec.storage.size", "heap");
    }

    @Test
    void namesFullVolumeInsteadOfLostQuorum() {
        Sample sample = new Sample(1);
        sample.quorum = false;
        sample.statuses.put(
                0,
                CommandWire.parse("{\"detail_code\":\"volume_full\"}", AdminWire.Status.class)
                        .orElseThrow());
        assertThat(degraded(sample).getReason()).isEqualTo("VolumeFull");
        assertThat(degraded(sample).getMessage()).contains("data-demo-0", "spec.storage.size");
    }

    @Test
    void codeOfAFullVolumeCountsWhateverItsSentenceSays() {
        Sample sample = new Sample(3);
        sample.reports(1, Map.of("detail", "no room is left", "detail_code", "volume_full"));
        assertThat(degraded(sample).getReason()).isEqualTo("VolumeFull");
        sample.reports(1, Map.of("detail", "no room is left"));
        assertThat(degraded(sample).getReason()).isEqualTo("MemberDown");
        sample.reports(1, Map.of("detail", "the volume of this node is full", "detail_code", "of_a_later_release"));
        assertThat(degraded(sample).getReason()).isEqualTo("MemberDown");
    }

    @Test
    void stableMembersDoNotHideUsersThatAreNotApplied() {
        Sample stable = new Sample(3);
        assertThat(stable.after(new Action.Idle(), Outcome.NOTHING, "Progressing")
                        .getMessage())
                .isEqualTo("everything is as the spec says");
        stable.users = new UserKeeper.Result.Failed("a Secret is missing");
        assertThat(stable.after(new Action.Idle(), Outcome.NOTHING, "Progressing")
                        .getMessage())
                .contains("a part of the spec is not applied");
    }

    @Test
    void rejectedGrowthMattersOnlyForClaimsThatStay() {
        Sample sample = new Sample(3);
        sample.setbacks = new Setbacks(Map.of(0, "no"), false);
        Action growth = new Action.GrowClaim(1, "c", 2);
        Outcome rejected = new Outcome(Outcome.Result.REJECTED, "never", null);
        assertThat(degraded(sample).getMessage()).isEqualTo("no");
        assertThat(sample.after(growth, rejected, "Degraded").getMessage()).isEqualTo("never");
        sample.storageClass = new ClaimClass("slow", "slow");
        assertThat(sample.after(growth, rejected, "Degraded").getReason()).isEqualTo("AsExpected");
    }

    @Test
    void warnsOfClaimsThatKeepAnotherClass() {
        Sample sample = new Sample(3);
        sample.storageClass = new ClaimClass("slow", "slow");
        assertThat(sample.after(WAIT, Outcome.NOTHING, "SpecAccepted").getReason())
                .isEqualTo("Accepted");
        sample.storageClass = new ClaimClass("slow", null);
        assertThat(sample.after(WAIT, Outcome.NOTHING, "SpecAccepted").getReason())
                .isEqualTo("OtherStorageClass");
    }
}
