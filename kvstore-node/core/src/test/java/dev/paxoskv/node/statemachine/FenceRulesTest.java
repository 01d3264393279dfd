package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.FenceReply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FenceRulesTest {
    private static final byte[] KEY = Machine.bytes("k");
    private static final SetFence ON = new SetFence(-1, true);
    private static final SetFence OFF = new SetFence(-1, false);

    private final Machine machine = new Machine();

    @BeforeEach
    void grant() {
        machine.machine().featureLevel(FeatureLevel.MIGRATION.number());
        machine.apply(new GrantLease(7, 10));
        machine.apply(new Put(KEY, KEY, 7, false, false, false));
        pass(0);
    }

    private ReadView view() {
        return machine.machine().view();
    }

    private void pass(long time) {
        machine.apply(new LeaseTime(time, view().leases().renewals()));
    }

    @Test
    void stopsEachChangeUntilItIsRemoved() {
        List<Operation> changes = List.of(
                new Operation.TokenWrite(KEY, KEY, 3),
                Put.of(KEY, KEY),
                new OnBehalf(Principal.NODE, new Operation.Compact(2)),
                new Txn(List.of(), List.of(), List.of(Put.of(KEY, KEY))),
                Operation.DeleteRange.of(KEY),
                new GrantLease(8, 10),
                new KeepLeases(List.of(7L)),
                new Operation.RevokeLease(7),
                new Operation.AddRole("app"),
                new Operation.SetQuota(KEY, 5, 0));
        assertThat(machine.apply(ON)).isEqualTo(new FenceReply(2));
        assertThat(changes).map(machine::fail).containsOnly(ErrorCode.FENCED);
        machine.apply(new Txn(List.of(), List.of(Range.of(KEY)), List.of()), Reply.TxnReply.class);
        machine.apply(new Operation.AddTokenKey(KEY), Reply.AuthReply.class);

        machine.apply(OFF);
        changes.forEach(change -> assertThat(machine.apply(change)).isNotInstanceOf(Reply.Failure.class));
    }

    @Test
    void aLeaseHasItsWholeTtlAfterTheFence() {
        pass(9_999);
        machine.apply(ON);
        pass(50_000);
        pass(90_000);
        LeaseTime measuredBefore = new LeaseTime(91_000, view().leases().renewals());
        machine.apply(OFF);
        machine.apply(measuredBefore);
        pass(93_000);
        pass(102_999);
        assertThat(view().get(KEY)).isNotNull();
        machine.apply(OFF);
        pass(103_000);
        assertThat(view().get(KEY)).isNull();
    }

    @Test
    void allOfManyLeasesLoseTheirDeadlines() {
        for (int id = 10; id < 3000; id++) {
            machine.apply(new GrantLease(id, 10));
        }
        pass(1);
        machine.apply(ON);
        assertThat(view().leases().all()).hasSize(2991).noneMatch(Lease::isDated);
    }

    @Test
    void onlyItsOwnIdRepeatsOrRemovesIt() {
        assertThat(machine.fail(new SetFence(0, true))).isEqualTo(ErrorCode.INVALID_FENCE);
        machine.apply(ON);
        machine.apply(ON, FenceReply.class);
        assertThat(machine.fail(new SetFence(2, true))).isEqualTo(ErrorCode.INVALID_FENCE);
        machine.apply(new SetFence(2, false));
        assertThat(view().fence()).isEqualTo(ON.id());
    }

    @Test
    void needsItsLevelAndALiveCluster() {
        Machine copy = Machine.following();
        copy.machine().featureLevel(FeatureLevel.MIGRATION.number() - 1);
        assertThat(copy.fail(ON)).isEqualTo(ErrorCode.FENCE_UNAVAILABLE);
        copy.machine().featureLevel(FeatureLevel.MIGRATION.number());
        assertThat(copy.fail(ON)).isEqualTo(ErrorCode.FOLLOWING);
    }

    @Test
    void needsAnAdministrator() {
        machine.apply(new Operation.AddUser("root", KEY));
        machine.apply(new Operation.AddUser("app", KEY));
        machine.apply(new Operation.GrantRole("root", "root"));
        machine.apply(new Operation.SwitchAuth(true));
        assertThat(machine.fail(ON)).isEqualTo(ErrorCode.USER_NAME_EMPTY);
        machine.apply(new OnBehalf(Principal.ofCertificate("root"), ON), FenceReply.class);
        assertThat(machine.fail(new OnBehalf(Principal.ofCertificate("app"), OFF)))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void isPartOfTheSavedState() {
        machine.apply(ON);
        machine.machine().saveMeta();
        StateMachine restarted = new StateMachine(machine.store().copy(), Limits.DEFAULT);
        assertThat(restarted.view().fence()).isEqualTo(ON.id());
        assertThat(restarted.stateHash()).isEqualTo(machine.machine().stateHash());
        try (CapturedState state = machine.machine().capture()) {
            assertThat(FenceCodec.decode(state.sessions()).id()).isEqualTo(ON.id());
            assertThat(ExportedState.of(state.sessions()).leases()).hasSize(1);
        }
    }
}
