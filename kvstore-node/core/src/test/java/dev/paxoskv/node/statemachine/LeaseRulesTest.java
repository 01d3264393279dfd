package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LeaseRulesTest {
    private static final Range ALL = Range.of(bytes("\0"), bytes("\0"));

    private final Machine machine = new Machine();

    @Test
    void revocationDeletesTheAttachedKeysUnderOneRevision() {
        grant(7, 60);
        machine.put("free", "1");
        put("b", 7);
        put("a", 7);
        long before = machine.machine().view().revision();
        assertThat(machine.apply(new RevokeLease(7)).revision()).isEqualTo(before + 1);
        assertThat(machine.keys(ALL)).containsExactly("free");
        assertThat(machine.fail(new RevokeLease(7))).isEqualTo(ErrorCode.LEASE_NOT_FOUND);
    }

    @Test
    void grantAndRevocationWithoutKeysKeepTheRevision() {
        grant(7, 60);
        machine.apply(new RevokeLease(7));
        assertThat(machine.machine().view().revision()).isEqualTo(1);
    }

    @Test
    void keyBelongsToTheLeaseOfItsLastPut() {
        grant(1, 60);
        grant(2, 60);
        put("moved", 1);
        put("moved", 2);
        put("detached", 1);
        put("detached", 0);
        put("deleted", 1);
        machine.delete("deleted");
        put("kept", 1);
        machine.apply(new Put(bytes("kept"), bytes("2"), 0, false, false, true));
        assertThat(keysOf(1)).containsExactly("kept");
        assertThat(keysOf(2)).containsExactly("moved");
    }

    @Test
    void failedTransactionAttachesNothing() {
        Machine small = new Machine();
        small.apply(new GrantLease(1, 60));
        Txn txn = new Txn(
                List.of(), List.of(attached("a", 1), Range.of(bytes("a")).withRevision(99)), List.of());
        assertThat(small.fail(txn)).isEqualTo(ErrorCode.FUTURE_REVISION);
        assertThat(Objects.requireNonNull(small.machine().view().leases().find(1))
                        .keys())
                .isEmpty();
    }

    @Test
    void putWithAnUnknownLeaseFails() {
        assertThat(machine.fail(attached("a", 7))).isEqualTo(ErrorCode.LEASE_NOT_FOUND);
        assertThat(machine.fail(new Txn(List.of(), List.of(attached("a", 7)), List.of())))
                .isEqualTo(ErrorCode.LEASE_NOT_FOUND);
    }

    @Test
    void limitsTheTtl() {
        assertThat(grant(1, -5)).containsExactly(2L);
        assertThat(grant(2, 9_000_000_000L)).containsExactly(9_000_000_000L);
        assertThat(machine.fail(new GrantLease(3, 9_000_000_001L))).isEqualTo(ErrorCode.LEASE_TTL_TOO_LARGE);
        assertThat(machine.fail(new GrantLease(1, 60))).isEqualTo(ErrorCode.LEASE_EXISTS);
    }

    @Test
    void leaseExpiresAtItsDeadlineAndNotBefore() {
        grant(7, 10);
        put("a", 7);
        long seen = machine.machine().view().leases().renewals();
        machine.apply(new LeaseTime(1_000, seen));
        machine.apply(new LeaseTime(10_999, seen));
        assertThat(machine.keys(ALL)).containsExactly("a");
        machine.apply(new LeaseTime(11_000, seen));
        assertThat(machine.keys(ALL)).isEmpty();
        assertThat(machine.apply(new KeepLeases(List.of(7L)), LeaseReply.class).ttls())
                .containsExactly(0L);
    }

    /** The leader reads its clock. Then a renewal enters the log before the command with that time. */
    @Test
    void renewalUnknownToTheLeaderStartsAtTheNextTime() {
        grant(7, 10);
        LeaseTable leases = machine.machine().view().leases();
        long seen = leases.renewals();
        machine.apply(new LeaseTime(0, seen));
        machine.apply(new KeepLeases(List.of(7L)));
        machine.apply(new LeaseTime(60_000, seen));
        assertThat(leases.hasUndated()).isTrue();
        machine.apply(new LeaseTime(61_000, leases.renewals()));
        assertThat(leases.firstDeadline()).isEqualTo(71_000);
    }

    /** Without this rule, the time of the former leader would end the lease after one second instead of ten. */
    @Test
    void lateTimeOfAFormerLeaderIsIgnored() {
        machine.machine().featureLevel(FeatureLevel.LEASE_TIME.number());
        grant(7, 10);
        LeaseTable leases = machine.machine().view().leases();
        long seenByFormerLeader = leases.renewals();
        machine.apply(new KeepLeases(List.of(7L)));
        machine.apply(new LeaseTime(1_000, leases.renewals()));
        machine.apply(new LeaseTime(10_000, seenByFormerLeader));
        machine.apply(new LeaseTime(10_999, leases.renewals()));
        assertThat(leases.size()).isOne();
        machine.apply(new LeaseTime(11_000, leases.renewals()));
        assertThat(leases.size()).isZero();
    }

    /** Both leaders saw the same renewals, but the next one has set the deadline meanwhile. */
    @Test
    void lateTimeIsIgnoredEvenWithoutFurtherRenewals() {
        machine.machine().featureLevel(FeatureLevel.LEASE_TIME.number());
        grant(7, 10);
        LeaseTable leases = machine.machine().view().leases();
        long seen = leases.renewals();
        machine.apply(new LeaseTime(500, seen));
        machine.apply(new LeaseTime(2_000, seen));
        assertThat(leases.time()).isEqualTo(500);
        machine.apply(new LeaseTime(1_000, leases.renewals()));
        assertThat(leases.time()).isEqualTo(1_000);
    }

    @Test
    void manyLeasesExpireInSeveralCommands() {
        for (int id = 1; id <= 250; id++) {
            grant(id, 2);
            put("key" + id, id);
        }
        LeaseTable leases = machine.machine().view().leases();
        machine.apply(new LeaseTime(0, leases.renewals()));
        for (int left : new int[] {150, 50, 0}) {
            machine.apply(new LeaseTime(5_000, leases.renewals()));
            assertThat(leases.size()).isEqualTo(left);
        }
        assertThat(leases.expired()).isEqualTo(250);
        assertThat(machine.keys(ALL)).isEmpty();
    }

    @Test
    void leasesAndTheirKeysSurviveARestart() {
        grant(1, 60);
        grant(2, 10);
        put("a", 1);
        put("b", 2);
        machine.apply(new LeaseTime(500, 1));
        machine.machine().saveMeta();
        StateMachine restarted = new StateMachine(machine.store().copy(), Limits.DEFAULT);
        assertThat(restarted.stateHash()).isEqualTo(machine.machine().stateHash());
        LeaseTable leases = restarted.view().leases();
        assertThat(leases.firstDeadline()).isEqualTo(60_500);
        assertThat(leases.hasUndated()).isTrue();
        assertThat(Objects.requireNonNull(leases.find(2)).keys()).containsExactly(bytes("b"));
    }

    @Test
    void countsTheMemoryOfLeasesAndTheirKeys() {
        LeaseTable leases = machine.machine().view().leases();
        grant(1, 60);
        grant(2, 2);
        put("moved", 1);
        put("moved", 2);
        put("kept", 1);
        put("kept", 1);
        put("detached", 1);
        put("detached", 0);
        put("deleted", 2);
        machine.delete("deleted");
        long both = leases.bytes();
        assertThat(both).isGreaterThan(2L * LeaseTable.COPIES_BYTES);

        machine.machine().saveMeta();
        StateMachine restarted = new StateMachine(machine.store().copy(), Limits.DEFAULT);
        assertThat(restarted.view().leases().bytes()).isEqualTo(both);

        machine.apply(new LeaseTime(0, leases.renewals()));
        machine.apply(new LeaseTime(2_000, leases.renewals()));
        assertThat(leases.bytes()).isBetween(LeaseTable.COPIES_BYTES + 1L, both - LeaseTable.COPIES_BYTES);
        machine.apply(new RevokeLease(1));
        assertThat(leases.bytes()).isZero();
    }

    @Test
    void clusterWithOldMembersHasNoLeases() {
        machine.machine().featureLevel(FeatureLevel.LEASES.number() - 1);
        assertThat(machine.fail(new GrantLease(1, 60))).isEqualTo(ErrorCode.LEASES_UNAVAILABLE);
    }

    @Test
    void deletedRangeIsDetachedFromItsLease() {
        grant(1, 60);
        put("a", 1);
        put("b", 1);
        machine.apply(new DeleteRange(bytes("a"), bytes("b"), false));
        assertThat(keysOf(1)).containsExactly("b");
    }

    private List<Long> grant(long id, long ttl) {
        return machine.apply(new GrantLease(id, ttl), LeaseReply.class).ttls();
    }

    private void put(String key, long lease) {
        machine.apply(attached(key, lease), Reply.PutReply.class);
    }

    private static Put attached(String key, long lease) {
        return new Put(bytes(key), bytes("1"), lease, false, false, false);
    }

    private List<String> keysOf(long lease) {
        return Objects.requireNonNull(machine.machine().view().leases().find(lease)).keys().stream()
                .map(Machine::text)
                .toList();
    }
}
