package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.RemoveQuota;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which writes quotas allow, and that the counted usage is always exact. */
class QuotaRulesTest {
    private final Machine machine = new Machine();

    @BeforeEach
    void upgrade() {
        machine.machine().featureLevel(FeatureLevel.QUOTA.number());
    }

    private boolean set(String prefix, long maxKeys, long maxBytes) {
        return machine.apply(new SetQuota(bytes(prefix), maxKeys, maxBytes), QuotaReply.class)
                .counted();
    }

    private static Put put(String key, String value) {
        return Put.of(bytes(key), bytes(value));
    }

    private void assertPut(String key, String value) {
        assertThat(machine.apply(put(key, value))).isInstanceOf(PutReply.class);
    }

    private void assertExceeded(Operation operation) {
        long revision = machine.machine().view().revision();
        assertThat(machine.fail(operation)).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
        assertThat(machine.machine().view().revision()).isEqualTo(revision);
    }

    private void assertUsage(String prefix, long keys, long bytes) {
        assertThat(machine.machine().view().quotas())
                .filteredOn(quota -> Machine.text(quota.prefix()).equals(prefix))
                .singleElement()
                .satisfies(quota -> assertThat(quota.usage()).isEqualTo(new Quota.Usage(keys, bytes)));
    }

    private static Txn txn(TxnOperation... operations) {
        return new Txn(List.of(), List.of(operations), List.of());
    }

    @Test
    void limitsTheNumberOfKeys() {
        machine.put("a/1", "x");
        assertThat(set("a/", 2, 0)).isTrue();
        assertPut("a/2", "x");
        assertExceeded(put("a/3", "x"));
        assertPut("a/2", "a longer value");
        assertPut("b", "other keys are free");
        machine.delete("a/1");
        assertPut("a/3", "x");
        assertExceeded(new TokenWrite(
                bytes("a/4"), bytes("x"), machine.machine().view().revision() + 1));
    }

    @Test
    void limitsTheSizeOfKeysAndValues() {
        assertThat(set("a", 0, 10)).isTrue();
        assertPut("a1", "12345");
        assertExceeded(put("a2", "12"));
        assertPut("a2", "1");
        assertExceeded(put("a1", "123456"));
        assertPut("a1", "1234");
        assertUsage("a", 2, 9);
    }

    @Test
    void aLowerQuotaOnlyAllowsToFreeSpace() {
        machine.put("a1", "12345");
        machine.put("a2", "12345");
        set("a", 1, 5);
        assertExceeded(put("a1", "123456"));
        assertExceeded(put("a3", ""));
        assertPut("a1", "1234");
        machine.delete("a1");
        assertUsage("a", 1, 7);
    }

    @Test
    void checksTheOperationsOfATransactionInOrder() {
        machine.put("a1", "x");
        set("a", 2, 0);
        assertExceeded(txn(put("a2", "x"), put("a3", "x")));
        assertUsage("a", 1, 3);
        assertThat(machine.apply(txn(DeleteRange.of(bytes("a1")), put("a2", "x"), put("a3", "x"))))
                .isInstanceOf(Reply.TxnReply.class);
        assertUsage("a", 2, 6);
    }

    @Test
    void checksAllQuotasOfAKey() {
        set("", 3, 0);
        set("a", 2, 0);
        set("ab", 1, 0);
        set("ax", 1, 0);
        assertPut("abc", "x");
        assertExceeded(put("abd", "x"));
        assertPut("az", "x");
        assertExceeded(put("ax1", "x"));
        assertPut("b", "x");
        assertExceeded(put("c", "x"));
        machine.apply(new RemoveQuota(bytes("")));
        assertPut("c", "x");
        assertUsage("a", 2, 7);
        assertUsage("ab", 1, 4);
    }

    @Test
    void deletedRangesAndExpiredLeasesFreeSpace() {
        set("a", 2, 0);
        machine.apply(new GrantLease(1, 2));
        machine.apply(new Put(bytes("a1"), bytes("x"), 1, false, false, false));
        assertPut("a2", "x");
        machine.apply(new LeaseTime(1, 1));
        machine.apply(new LeaseTime(10_000, 1));
        assertUsage("a", 1, 3);
        machine.apply(new DeleteRange(bytes("a"), bytes("b"), false));
        assertUsage("a", 0, 0);
    }

    @Test
    void aCommandCountsALimitedNumberOfKeys() {
        for (int i = 0; i < QuotaTable.MAX_COUNTED + 5; i++) {
            machine.put("a" + (100_000 + i), "");
        }
        assertThat(set("a", 1, 0)).isFalse();
        assertPut("a1", "in the part that was counted");
        assertPut("a9", "in the other part");
        assertThat(set("a", 1, 0)).isTrue();
        assertExceeded(put("a2", ""));
        long keys = QuotaTable.MAX_COUNTED + 7;
        assertUsage("a", keys, 7 * (keys - 2) + 4 + 28 + 17);
    }

    @Test
    void quotasArePartOfTheSavedState() {
        machine.put("a1", "x");
        set("a", 1, 0);
        machine.machine().saveMeta();
        StateMachine restored = new StateMachine(machine.store(), Limits.DEFAULT);
        assertThat(restored.stateHash()).isEqualTo(machine.machine().stateHash());
        assertThat(restored.view().quotas()).singleElement().satisfies(quota -> {
            assertThat(quota.usage()).isEqualTo(new Quota.Usage(1, 3));
            assertThat(quota.isCounted()).isTrue();
        });
        machine.delete("a1");
        assertThat(restored.stateHash()).isNotEqualTo(machine.machine().stateHash());
    }

    @Test
    void restoreIntoNewClusterKeepsQuotas() {
        machine.put("a1", "x");
        set("a", 1, 0);
        QuotaTable restored = new QuotaTable();
        try (CapturedState captured = machine.machine().capture()) {
            QuotaTableCodec.decode(StateRestorer.withoutSessions(captured.sessions()), restored);
        }
        assertThat(restored.all())
                .singleElement()
                .satisfies(quota -> assertThat(quota.usage()).isEqualTo(new Quota.Usage(1, 3)));
    }

    @Test
    void invalidChangesAreRejected() {
        assertThat(machine.fail(new SetQuota(bytes("a"), 0, 0))).isEqualTo(ErrorCode.INVALID_QUOTA);
        assertThat(machine.fail(new SetQuota(bytes("a"), -1, 1))).isEqualTo(ErrorCode.INVALID_QUOTA);
        assertThat(machine.fail(new RemoveQuota(bytes("a")))).isEqualTo(ErrorCode.QUOTA_NOT_FOUND);
        machine.machine().featureLevel(FeatureLevel.QUOTA.number() - 1);
        assertThat(machine.fail(new SetQuota(bytes("a"), 1, 0))).isEqualTo(ErrorCode.QUOTAS_UNAVAILABLE);
    }
}
