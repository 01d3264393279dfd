package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClaimClass;
import dev.paxoskv.operator.plan.Exclusion;
import dev.paxoskv.operator.plan.Setbacks;
import dev.paxoskv.operator.status.Sample.State;
import dev.paxoskv.operator.users.UserKeeper;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when the status says that only the user can continue, and with which command. */
class StalledConditionTest {
    private static final Action WAIT = new Action.Wait(Why.STARTING, "waiting");
    private final Sample sample = new Sample(3);

    private String stalled(Action action) {
        return sample.find(action, Outcome.NOTHING, "Stalled")
                .map(found -> found.getReason() + ": " + found.getMessage())
                .orElse("");
    }

    private String afterMinutes(int minutes, Action action) {
        String _ = stalled(action);
        sample.now = sample.now.plus(Duration.ofMinutes(minutes));
        return stalled(action);
    }

    @ParameterizedTest
    @EnumSource
    void everyStopStallsAtOnceWithACommand(Action.Trouble trouble) {
        assertThat(stalled(new Action.Stop(trouble, "why")))
                .startsWith(Reason.of(trouble) + ": why. Run: kubectl -n shop ");
        assertThat(stalled(new Action.Idle())).isEmpty();
    }

    @Test
    void podsOfAnEarlierClusterHaveTimeToStop() {
        sample.notReady(0, "old", State.STOPPING, null);
        Action stop = new Action.Stop(Action.Trouble.RESTORE_REJECTED, "why");
        assertThat(stalled(stop)).isEmpty();
        assertThat(afterMinutes(11, stop)).startsWith("RestoreRejected");
    }

    @Test
    void problemMustLastWithoutABreakAndWithTheSameSpec() {
        sample.notReady(2, "old", State.STUCK, "CrashLoopBackOff");
        assertThat(afterMinutes(9, WAIT)).isEmpty();
        sample.ready(2, "old");
        assertThat(stalled(WAIT)).isEmpty();
        sample.notReady(2, "old", State.STUCK, "CrashLoopBackOff");
        assertThat(afterMinutes(9, WAIT)).isEmpty();
        assertThat(afterMinutes(2, WAIT))
                .startsWith("MemberDown")
                .contains("CrashLoopBackOff", "kubectl -n shop describe pods");
        sample.stalled = new StalledCondition();
        assertThat(stalled(WAIT)).as("after a restart of the operator").startsWith("MemberDown");
        sample.generation++;
        assertThat(stalled(WAIT)).isEmpty();
    }

    @Test
    void longRecoveryStallsOnlyIfItsPodDoesNotStart() {
        Action recovering = new Action.Wait(Why.RECOVERING, "working");
        sample.quorum = false;
        sample.pods.clear();
        assertThat(afterMinutes(60, recovering)).isEmpty();
        sample.notReady(1, "new", State.STUCK, null);
        assertThat(afterMinutes(11, recovering)).endsWith("kubectl -n shop describe pod/demo-1 pvc/data-demo-1");
        assertThat(stalled(recovering)).doesNotContain("storage class");
        sample.withoutVolume = 1;
        assertThat(stalled(recovering)).contains("no volume of the storage class fast");
    }

    @Test
    void memberThatStaysDownNamesTheClassOfItsMissingVolume() {
        sample.notReady(2, "old", State.LATE, "Unschedulable");
        assertThat(afterMinutes(11, WAIT)).contains("members are not ready").doesNotContain("storage class");
        sample.withoutVolume = 2;
        assertThat(stalled(WAIT)).contains("data-demo-2 has no volume of the storage class fast");
    }

    @Test
    void passwordHasTimeToArrive() {
        sample.users = new UserKeeper.Result.Failed("a Secret is missing");
        assertThat(afterMinutes(9, new Action.Idle())).isEmpty();
        assertThat(afterMinutes(2, new Action.Idle())).startsWith("UsersNotApplied: a Secret is missing");
    }

    @Test
    void remedyForAMemberThatIsOutDependsOnTheQuorum() {
        sample.out(2, Exclusion.ROLLED_BACK, State.YOUNG);
        assertThat(stalled(WAIT))
                .startsWith("MemberExcluded: demo-2 is excluded as rolled_back")
                .containsSubsequence("Retain", "&& kubectl -n shop delete pvc data-demo-2");
        sample.quorum = false;
        assertThat(stalled(WAIT))
                .as("a ready pod makes the operator reject a recovery")
                .endsWith("describe networkpolicies")
                .doesNotContain("acknowledgeDataLoss");
        sample.out(0, null, State.YOUNG);
        sample.out(1, null, State.YOUNG);
        assertThat(stalled(WAIT)).endsWith("""
    kubectl -n shop patch paxoskvcluster demo --type=merge -p '{"spec":{"recovery":{"acknowledgeDataLoss":"c1",\
    "configEpoch":"1","requestedAt":"'$(date -u +%FT%TZ)'"}}}'\
    """);
        sample.out(1, Exclusion.DIVERGED, State.YOUNG);
        assertThat(stalled(WAIT)).contains("\"survivor\":\"POD\"");
        sample.out(0, Exclusion.FILES_MISSING, State.YOUNG);
        assertThat(stalled(WAIT)).contains("exec demo-0", "--rescue").doesNotContain("acknowledgeDataLoss");
    }

    @Test
    void recoveryPromisesNoVolumeOfADeletedClaim() {
        sample.quorum = false;
        sample.out(0, null, State.YOUNG);
        sample.out(1, Exclusion.ROLLED_BACK, State.YOUNG);
        sample.out(2, Exclusion.ROLLED_BACK, State.YOUNG);
        assertThat(stalled(WAIT)).contains("keeps all volumes");
        sample.deletedClaim = 2;
        assertThat(stalled(WAIT)).contains("Retain: data-demo-2.").doesNotContain("keeps all volumes");
    }

    @Test
    void restartedPodHasTimeToBeFoundAtItsAddress() {
        Condition _ = sample.after(
                new Action.RestartPod(2, "older", true, ""), new Outcome(Outcome.Result.DONE, "", null), "Degraded");
        sample.out(2, Exclusion.OTHER_ADDRESS, State.YOUNG);
        assertThat(sample.after(WAIT, Outcome.NOTHING, "Degraded").getReason()).isEqualTo("AsExpected");
        sample.out(2, Exclusion.OTHER_ADDRESS, State.STUCK);
        assertThat(afterMinutes(11, WAIT)).contains("other_address", "logs demo-2");
    }

    @Test
    void manualChangeOfStorageClassNamesTheNextMember() {
        sample.storageClass = new ClaimClass("slow", "slow");
        assertThat(afterMinutes(11, new Action.Wait(Why.MANUAL, "why")))
                .endsWith("kubectl -n shop annotate --overwrite pkv demo paxoskv.dev/replace=m2");
    }

    @Test
    void changeOfStorageClassNamesTheVolumesToRetain() {
        sample.storageClass = new ClaimClass("slow", "slow");
        assertThat(afterMinutes(11, new Action.Stop(Action.Trouble.VOLUMES_NOT_RETAINED, "why")))
                .contains("patch pv $(kubectl -n shop get pvc data-demo-2 ", "data-demo-1", "data-demo-0")
                .endsWith("{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'");
    }

    @Test
    void drainsOfOneMemberAfterTheOtherDoNotAddUp() {
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            sample.notReady(ordinal, "new", State.STUCK, null);
            assertThat(afterMinutes(6, WAIT)).isEmpty();
            sample.ready(ordinal, "new");
        }
    }

    @Test
    void learnerStallsOnlyWithoutProgress() {
        Action wait = new Action.Wait(Why.CATCHING_UP, "waiting");
        sample.learner = 2;
        assertThat(afterMinutes(11, wait)).startsWith("CatchingUp").endsWith("logs demo-2");
        sample.applied++;
        sample.ready(2, "old");
        assertThat(afterMinutes(9, wait)).isEmpty();
        sample.withoutSpace = List.of(2);
        assertThat(afterMinutes(11, wait)).startsWith("VolumeFull");
    }

    @Test
    void stepOfTheOperatorHidesNoMemberThatIsOut() {
        sample.out(2, Exclusion.ROLLED_BACK, State.YOUNG);
        Outcome done = new Outcome(Outcome.Result.DONE, "", null);
        assertThat(sample.find(new Action.TransferLeader(1, "m1"), done, "Stalled"))
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource(names = {"CATCHING_UP", "STARTING", "STALLED", "UNSAFE"})
    void snapshotStallsOnlyWithoutProgress(Why why) {
        Action wait = new Action.Wait(why, "waiting");
        sample.learner = why == Why.CATCHING_UP ? 2 : -1;
        for (int bytes = 0; bytes < 3; bytes++) {
            sample.reports(2, snapshot(bytes, 0));
            assertThat(afterMinutes(9, wait)).isEmpty();
        }
        assertThat(afterMinutes(2, wait)).startsWith("CatchingUp: the snapshot for demo-2 does not advance: 2 bytes");
        sample.reports(2, snapshot(3, 0));
        assertThat(afterMinutes(9, wait)).isEmpty();
        sample.notReady(1, "old", State.STUCK, null);
        assertThat(afterMinutes(11, wait)).as("another member is down").isNotEmpty();
    }

    @Test
    void receivedAndInstalledBytesBothCountAsProgress() {
        sample.reports(2, snapshot(5, 0));
        assertThat(afterMinutes(11, WAIT)).startsWith("CatchingUp: the snapshot for demo-2 does not advance: 5 bytes");
        sample.reports(2, snapshot(6, 0));
        assertThat(afterMinutes(9, WAIT)).isEmpty();
        sample.reports(2, snapshot(6, 1));
        assertThat(afterMinutes(9, WAIT)).isEmpty();
    }

    private static Map<String, String> snapshot(long received, long installed) {
        return Map.of(
                "detail",
                "please wait",
                "detail_code",
                "receiving_snapshot",
                "snapshot_received_bytes",
                Long.toString(received),
                "snapshot_installed_bytes",
                Long.toString(installed));
    }

    @Test
    void passingProblemHidesNoLastingOne() {
        sample.out(2, null, State.STUCK);
        assertThat(afterMinutes(11, WAIT)).startsWith("MemberDown");
        sample.withoutSpace = List.of(0);
        assertThat(sample.after(WAIT, Outcome.NOTHING, "Degraded").getReason()).isEqualTo("VolumeFull");
        assertThat(stalled(WAIT)).startsWith("MemberDown");
        assertThat(afterMinutes(11, new Action.Wait(Why.STALLED, "late")))
                .as("the cause comes first")
                .startsWith("VolumeFull");
    }

    @Test
    void rejectedGrowthStallsNoClusterWhoseMemberCatchesUp() {
        sample.setbacks = new Setbacks(Map.of(0, "no"), false);
        assertThat(afterMinutes(11, WAIT)).startsWith("ActionRejected");
        for (int bytes = 0; bytes < 2; bytes++) {
            sample.reports(2, snapshot(bytes, 0));
            assertThat(afterMinutes(9, WAIT)).isEmpty();
        }
    }
}
