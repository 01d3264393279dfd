package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.CompactReply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.SessionReply;
import dev.paxoskv.node.statemachine.command.Reply.TokenReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.command.ReplyCodec;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.session.Session;
import dev.paxoskv.node.statemachine.session.SessionCodec;
import dev.paxoskv.node.statemachine.session.SessionTable;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Checks that the saved metadata of the store is restored unchanged, and that damage is detected. */
class SavedStateTest {

    private static final KeyValue ENTRY =
            new KeyValue(bytes("key"), bytes("\0\u00ff"), 1L << 40, 1L << 41, 200, Long.MIN_VALUE);

    private static final List<Reply> REPLIES = List.of(
            new PutReply(2, null),
            new PutReply(300, ENTRY),
            new DeleteReply(5, 2, List.of(ENTRY, ENTRY)),
            new RangeReply(6, List.of(ENTRY), 9, true),
            new RangeReply(6, List.of(), -1, false),
            new CompactReply(7),
            new TokenReply(Long.MAX_VALUE),
            new SessionReply(8, -9, Long.MIN_VALUE, 10),
            new LeaseReply(9, List.of(0L, 60L, 9_000_000_000L)),
            new LeaseReply(9, List.of()),
            new QuotaReply(9, true),
            new Reply.ClassReply(9),
            new Reply.FenceReply(9),
            new Reply.StoredReply(9, new PutReply(3, ENTRY), true),
            new Reply.FollowReply(9),
            new Failure(ErrorCode.COMPACTED, 11),
            new TxnReply(12, true, List.of(new PutReply(12, ENTRY), new TxnReply(12, false, List.of()))));

    @Test
    void restoresEveryReply() {
        BinaryWriter out = new BinaryWriter();
        REPLIES.forEach(reply -> ReplyCodec.write(out, reply));
        BinaryReader in = new BinaryReader(out.toBytes(), "replies");
        for (Reply reply : REPLIES) {
            assertThat(ReplyCodec.read(in)).isEqualTo(reply);
        }
        in.requireEnd();
    }

    @Test
    void rejectsRepliesThatAreNestedTooDeeply() {
        Reply reply = new PutReply(2, null);
        for (int i = 0; i < 100; i++) {
            reply = new TxnReply(2, true, List.of(reply));
        }
        BinaryWriter out = new BinaryWriter();
        ReplyCodec.write(out, reply);
        assertThatThrownBy(() -> ReplyCodec.read(new BinaryReader(out.toBytes(), "replies")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("nested");
    }

    @Test
    void detectsTruncatedSessions() {
        SessionTable table = new SessionTable(Limits.DEFAULT);
        Session session = new Session(1, 2, 3);
        for (int i = 0; i < REPLIES.size(); i++) {
            session.keep(i * 20L, REPLIES.get(i));
        }
        table.restore(session);
        byte[] whole = SessionCodec.encode(table).toBytes();
        SessionTable again = new SessionTable(Limits.DEFAULT);
        SessionCodec.decode(whole, again);
        assertThat(SessionCodec.encode(again).toBytes()).isEqualTo(whole);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> SessionCodec.decode(cut, new SessionTable(Limits.DEFAULT)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("damaged");
        }
        byte[] longer = Arrays.copyOf(whole, whole.length + 1);
        assertThatThrownBy(() -> SessionCodec.decode(longer, new SessionTable(Limits.DEFAULT)))
                .isInstanceOf(IllegalStateException.class);
    }

    /** A checkpoint needs memory in addition to the kept replies, which can be large. */
    @Test
    void copiesKeptRepliesOnlyOnce() {
        Machine machine = new Machine();
        machine.machine().featureLevel(FeatureLevel.QUOTA.number());
        machine.apply(new GrantLease(1, 60));
        machine.apply(new AddUser("alice", bytes("hash")));
        machine.apply(new SetQuota(bytes("a"), 10, 0));
        machine.put("a", "x".repeat(1 << 20));
        for (int i = 0; i < 10; i++) {
            machine.machine().apply(Machine.SESSION, 100 + i, 100, Range.of(bytes("a")));
        }
        long allocated = Allocations.during(machine.machine()::saveMeta);
        long saved = Objects.requireNonNull(machine.store().meta("statemachine.sessions")).length;
        assertThat(saved).isGreaterThan(10 << 20);
        assertThat(allocated).isLessThan(saved * 5 / 4);
    }

    @Test
    void aStoreWithKeysButWithoutCountersIsDamaged() {
        MemoryStateStore store = new MemoryStateStore();
        store.put(bytes("a"), new Version(2, 0, 2, 1, 0, bytes("1")));
        assertThatThrownBy(() -> new StateMachine(store, Limits.DEFAULT))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("damaged");
    }

    @Test
    void anUnknownFormatIsRejected() {
        Machine machine = new Machine();
        machine.put("a", "1");
        machine.machine().saveMeta();
        for (String name : new String[] {"statemachine.counters", "statemachine.sessions"}) {
            MemoryStateStore store = machine.store().copy();
            byte[] newer = Objects.requireNonNull(store.meta(name)).clone();
            newer[0]++;
            store.putMeta(name, newer);
            assertThatThrownBy(() -> new StateMachine(store, Limits.DEFAULT))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("newer version");
        }
    }

    @Test
    void reappliesCommandsAfterTheSavedSlot() {
        Machine machine = new Machine();
        machine.put("a", "1");
        machine.machine().saveMeta();
        MemoryStateStore checkpoint = machine.store().copy();
        machine.put("a", "2");
        StateMachine restarted = new StateMachine(checkpoint, Limits.DEFAULT);
        assertThat(restarted.appliedSlot()).isEqualTo(1);
        restarted.apply(Machine.SESSION, 2, 2, Operation.Put.of(bytes("a"), bytes("2")));
        restarted.finishSlot(2);
        assertThat(restarted.stateHash()).isEqualTo(machine.machine().stateHash());
    }

    @Test
    void slotsAreFinishedInOrder() {
        Machine machine = new Machine();
        machine.put("a", "1");
        assertThatThrownBy(() -> machine.machine().finishSlot(0)).isInstanceOf(IllegalArgumentException.class);
    }
}
