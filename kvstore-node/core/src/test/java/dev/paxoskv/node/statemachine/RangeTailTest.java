package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RangeTailTest {
    private static final int KEYS = 40;
    private static final int VALUE_BYTES = 100_000;
    private static final long REPLY_BYTES = KEYS * (64L + 1 + VALUE_BYTES);
    private static final Range ALL = Range.of(new byte[] {1}, new byte[] {KEYS + 1});

    private final MemoryStateStore store = new MemoryStateStore();
    private final RangeTail tail = newTail();

    private static RangeTail newTail() {
        return new RangeTail(new EntryEncoding() {
            @Override
            public int size(byte[] key, VersionInfo info) {
                return info.valueBytes();
            }

            @Override
            public void write(VersionCursor entry, VersionInfo info, byte[] target, int at) {
                entry.copyValue(target, at);
            }
        });
    }

    @BeforeEach
    void fill() {
        for (int i = 1; i <= KEYS; i++) {
            store.put(new byte[] {(byte) i}, new Version(i, 0, i, 1, 0, new byte[VALUE_BYTES]));
        }
    }

    private RangeReader reader(long bytes, long keys) {
        return new RangeReader(store, KEYS, 0, new CommandBudget(bytes, keys, Long.MAX_VALUE, 0, 0));
    }

    @Test
    void aRangeAtBothLimitsLeavesMostEntriesToItsTail() {
        var reply = (Reply.RangeReply) reader(REPLY_BYTES, KEYS).withTail(tail).read(ALL, true);
        assertThat(reply.count()).isEqualTo(KEYS);
        assertThat(reply.kvs()).hasSize(6);
        assertThat(tail.entries()).isEqualTo(KEYS - 6);
    }

    @Test
    void aTailCountsForBothLimits() {
        assertThat(reader(REPLY_BYTES - 1, KEYS).withTail(tail).read(ALL, true))
                .isEqualTo(new Reply.Failure(ErrorCode.REPLY_TOO_LARGE, KEYS));
        assertThat(reader(REPLY_BYTES, KEYS - 1).withTail(newTail()).read(ALL, true))
                .isEqualTo(new Reply.Failure(ErrorCode.TOO_MANY_KEYS, KEYS));
    }

    @Test
    void aShortTailJoinsTheReply() {
        assertThat(reader(REPLY_BYTES, KEYS).withTail(tail).read(ALL.withLimit(20), true))
                .isEqualTo(reader(REPLY_BYTES, KEYS).read(ALL.withLimit(20), true));
        assertThat(tail.entries()).isZero();
    }
}
