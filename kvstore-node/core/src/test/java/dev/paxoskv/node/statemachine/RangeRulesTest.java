package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static dev.paxoskv.node.statemachine.Machine.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.Bounds;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortOrder;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the replies to range reads. */
class RangeRulesTest {

    private final Machine machine = new Machine();

    @BeforeEach
    void fill() {
        machine.put("k/b", "4"); // 2
        machine.put("k/a", "3"); // 3
        machine.put("k/d", "1"); // 4
        machine.put("k/c", "2"); // 5
        machine.put("k/a", "5"); // 6
        machine.put("z", "0"); // 7
    }

    @Test
    void sortsKeysByUnsignedBytes() {
        machine.put("k/\u00ff", "");
        machine.put("k/\u007f", "");
        machine.put("k", "");
        assertThat(machine.keys(prefix("k"))).containsExactly("k", "k/a", "k/b", "k/c", "k/d", "k/\u007f", "k/\u00ff");
    }

    @Test
    void zeroByteAsEndMeansNoEnd() {
        assertThat(machine.keys(Range.of(bytes("k/d"), bytes("\0")))).containsExactly("k/d", "z");
        assertThat(machine.keys(Range.of(bytes("\0"), bytes("\0")))).hasSize(5);
    }

    @Test
    void rangeIsEmptyIfItsEndIsNotAfterTheKey() {
        RangeReply empty = new RangeReply(7, List.of(), 0, false);
        assertThat(machine.range(Range.of(bytes("z"), bytes("a")))).isEqualTo(empty);
        assertThat(machine.range(Range.of(bytes("z"), bytes("z")))).isEqualTo(empty);
        assertThat(machine.range(Range.of(bytes("z"), bytes("z")).withRevision(5)))
                .isEqualTo(empty);
    }

    @Test
    void countIgnoresLimitAndFilters() {
        RangeReply reply = machine.range(prefix("k/").withLimit(1).withBounds(new Bounds(4, 5, 0, 0)));
        assertThat(reply.count()).isEqualTo(4);
        assertThat(reply.kvs()).extracting(KeyValue::modRevision).containsExactly(5L);
        assertThat(reply.more()).isTrue();
    }

    @Test
    void moreIsSetIfTheLimitOmitsKeys() {
        assertThat(machine.range(prefix("k/").withLimit(3)).more()).isTrue();
        assertThat(machine.range(prefix("k/").withLimit(4)).more()).isFalse();
        assertThat(machine.range(prefix("k/").withLimit(-1)).kvs()).hasSize(4);
        assertThat(machine.range(prefix("k/").withLimit(Long.MAX_VALUE)).kvs()).hasSize(4);
        assertThat(machine.range(prefix("k/").withLimit(1).withBounds(new Bounds(0, 2, 0, 0)))
                        .more())
                .isFalse();
    }

    @Test
    void countOnlyReturnsNoKeys() {
        RangeReply reply = new RangeReply(7, List.of(), 4, false);
        assertThat(machine.range(prefix("k/").withCountOnly().withLimit(1))).isEqualTo(reply);
        assertThat(machine.range(prefix("k/").withCountOnly().withRevision(7))).isEqualTo(reply);
        assertThat(machine.range(prefix("k/").withCountOnly().withRevision(3)).count())
                .isEqualTo(2);
        assertThat(machine.range(Range.of(bytes("z")).withCountOnly()).count()).isEqualTo(1);
        assertThat(machine.range(Range.of(bytes("y")).withCountOnly()).count()).isZero();
    }

    @Test
    void keysOnlyOmitsOnlyTheValues() {
        assertThat(machine.range(Range.of(bytes("k/a")).withKeysOnly()).kvs())
                .containsExactly(new KeyValue(bytes("k/a"), bytes(""), 3, 6, 2, 0));
        RangeReply byValue = machine.range(prefix("k/").withKeysOnly().withSort(SortOrder.DESCEND, SortTarget.VALUE));
        assertThat(byValue.kvs()).extracting(kv -> Machine.text(kv.key())).containsExactly("k/a", "k/b", "k/c", "k/d");
        assertThat(byValue.kvs()).allMatch(kv -> kv.value().length == 0);
    }

    @Test
    void filtersByCreateAndModRevision() {
        assertThat(machine.keys(prefix("k/").withBounds(new Bounds(0, 0, 3, 4))))
                .containsExactly("k/a", "k/d");
        assertThat(machine.keys(prefix("k/").withBounds(new Bounds(3, 4, 0, 0))))
                .containsExactly("k/d");
        assertThat(machine.range(Range.of(bytes("k/a")).withBounds(new Bounds(0, 5, 0, 0))))
                .isEqualTo(new RangeReply(7, List.of(), 1, false));
    }

    @Test
    void sortingComesBeforeTheLimit() {
        Range range = prefix("k/").withLimit(2);
        assertThat(machine.keys(range.withSort(SortOrder.DESCEND, SortTarget.KEY)))
                .containsExactly("k/d", "k/c");
        assertThat(machine.keys(range.withSort(SortOrder.ASCEND, SortTarget.KEY)))
                .containsExactly("k/a", "k/b");
        assertThat(machine.keys(range.withSort(SortOrder.ASCEND, SortTarget.VALUE)))
                .containsExactly("k/d", "k/c");
        assertThat(machine.keys(range.withSort(SortOrder.DESCEND, SortTarget.VERSION)))
                .containsExactly("k/a", "k/b");
        assertThat(machine.keys(range.withSort(SortOrder.ASCEND, SortTarget.MOD_REVISION)))
                .containsExactly("k/b", "k/d");
        assertThat(machine.keys(range.withSort(SortOrder.DESCEND, SortTarget.CREATE_REVISION)))
                .containsExactly("k/c", "k/d");
    }

    @Test
    void sortTargetWithoutOrderSortsAfterTheLimit() {
        // reads limit + 1 keys (a, b, c), sorts them by value (c, b, a), and returns two
        assertThat(machine.keys(prefix("k/").withLimit(2).withSort(SortOrder.NONE, SortTarget.VALUE)))
                .containsExactly("k/c", "k/b");
        // with a filter, it reads all keys before it sorts
        assertThat(machine.keys(prefix("k/")
                        .withLimit(2)
                        .withSort(SortOrder.NONE, SortTarget.VALUE)
                        .withBounds(new Bounds(1, 0, 0, 0))))
                .containsExactly("k/d", "k/c");
    }

    @Test
    void readsKeysAtAnOldRevision() {
        machine.delete("k/b"); // 8
        machine.put("k/b", "9"); // 9
        assertThat(machine.range(prefix("k/").withRevision(3)))
                .isEqualTo(new RangeReply(
                        9,
                        List.of(
                                new KeyValue(bytes("k/a"), bytes("3"), 3, 3, 1, 0),
                                new KeyValue(bytes("k/b"), bytes("4"), 2, 2, 1, 0)),
                        2,
                        false));
        assertThat(machine.keys(prefix("k/").withRevision(8))).containsExactly("k/a", "k/c", "k/d");
        assertThat(machine.keys(Range.of(bytes("k/b")).withRevision(8))).isEmpty();
        assertThat(machine.keys(prefix("k/").withRevision(1))).isEmpty();
        assertThat(machine.range(prefix("k/").withRevision(7).withLimit(1)).count())
                .isEqualTo(4);
    }

    @Test
    void aPageAtAnOlderRevisionVisitsOnlyItsKeys() {
        for (int i = 0; i < 100; i++) {
            machine.put("p/" + i, "");
        }
        long revision = machine.put("z", "1");
        machine.put("z", "2");
        AtomicInteger steps = new AtomicInteger();
        StateView view = counting(StateView.class, machine.store(), steps);
        RangeReader reader = new RangeReader(view, revision + 1, 0, Limits.DEFAULT.readBudget());
        RangeReply page = (RangeReply) reader.read(prefix("p/").withLimit(3).withRevision(revision), true);
        assertThat(page.kvs()).hasSize(3);
        assertThat(page.count()).isEqualTo(100);
        assertThat(steps).hasValueLessThan(6);
    }

    /** Counts the steps of all cursors that a view returns. */
    private static <T> T counting(Class<T> type, T target, AtomicInteger steps) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    steps.addAndGet(method.getName().equals("next") ? 1 : 0);
                    Object result = method.invoke(target, arguments);
                    return switch (result) {
                        case StateView view -> counting(StateView.class, view, steps);
                        case VersionCursor cursor -> counting(VersionCursor.class, cursor, steps);
                        case null, default -> result;
                    };
                }));
    }

    @Test
    void pageEndsAtItsSize() {
        ReadView view = machine.machine().view();
        RangeReply first = (RangeReply) view.page(prefix("k/"), 1);
        assertThat(first.kvs()).hasSize(1);
        assertThat(first.more()).isTrue();

        RangeReply all = (RangeReply) view.page(prefix("k/"), 1 << 20);
        assertThat(all.kvs()).hasSize(4);
        assertThat(all.more()).isFalse();
    }

    @Test
    void incompletePageHasNoCount() {
        ReadView view = machine.machine().view();
        assertThat(((RangeReply) view.page(prefix("k/").withLimit(1))).count()).isEqualTo(-1);
        assertThat(((RangeReply) view.page(prefix("k/").withLimit(1).withRevision(6))).count())
                .isEqualTo(-1);
        assertThat(((RangeReply) view.page(prefix("k/"))).count()).isEqualTo(4);
    }

    @Test
    void rejectsFutureRevision() {
        assertThat(machine.machine().view().range(prefix("k/").withRevision(8)))
                .isEqualTo(new Failure(ErrorCode.FUTURE_REVISION, 7));
    }

    @Test
    void negativeRevisionMeansTheCurrentOne() {
        assertThat(machine.keys(prefix("k/").withRevision(-5))).hasSize(4);
    }

    @Test
    void rejectsEmptyKey() {
        assertThat(machine.machine().view().range(Range.of(bytes(""), bytes("\0"))))
                .isEqualTo(new Failure(ErrorCode.KEY_NOT_PROVIDED, 7));
    }

    @Test
    void aReadThatIsTooLargeFails() {
        Limits tiny = new Limits(10, 100, 1000, 128, 128, 1, 10, 1000, 1000, 1000, 200);
        Machine small = new Machine(tiny);
        small.put("a", "x".repeat(100));
        small.put("b", "x".repeat(100));
        assertThat(small.keys(prefix("a"))).containsExactly("a");
        assertThat(small.machine().view().range(Range.of(bytes("a"), bytes("\0"))))
                .isEqualTo(new Failure(ErrorCode.REPLY_TOO_LARGE, 3));
    }

    @Test
    void aViewNeverChanges() {
        ReadView before = machine.machine().view();
        machine.put("k/a", "new");
        machine.delete("k/b");
        assertThat(before.revision()).isEqualTo(7);
        assertThat(before.count(bytes("k"), null)).isEqualTo(5);
        assertThat(before.get(bytes("k/a"))).isEqualTo(new KeyValue(bytes("k/a"), bytes("5"), 3, 6, 2, 0));
        assertThat(machine.machine().view().size()).isEqualTo(4);
    }
}
