package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.StateView;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A count at an older revision may walk its range, which must not be much larger than the budget. */
class PastCountTest {
    private static final int OLD_KEYS = 50;
    private static final int NEW_KEYS = 10;

    private final Machine machine = new Machine();
    private long revision;
    private int pastCounts;

    @BeforeEach
    void fill() {
        for (int i = 0; i < OLD_KEYS + NEW_KEYS; i++) {
            revision = machine.put("k" + i, "v");
        }
    }

    @Test
    void countsARangeThatJustFits() {
        assertThat(read(old().withCountOnly(), OLD_KEYS))
                .isInstanceOfSatisfying(
                        RangeReply.class, reply -> assertThat(reply.count()).isEqualTo(OLD_KEYS));
        assertThat(pastCounts).isEqualTo(1);
    }

    @Test
    void rejectsALargerRangeWithoutCountingIt() {
        Failure tooMany = new Failure(ErrorCode.TOO_MANY_KEYS, revision);
        assertThat(read(old().withCountOnly(), OLD_KEYS - 1)).isEqualTo(tooMany);
        assertThat(read(old().withLimit(1), OLD_KEYS / 2)).isEqualTo(tooMany);
        assertThat(pastCounts).isZero();
    }

    private Range old() {
        return Machine.prefix("k").withRevision(revision - NEW_KEYS);
    }

    private Reply read(Range range, long keys) {
        CommandBudget budget = new CommandBudget(Long.MAX_VALUE, keys, Long.MAX_VALUE, 0, 0);
        return new RangeReader(observed(machine.store(), false), revision, Revisions.NEVER, budget).read(range, true);
    }

    private StateView observed(StateView view, boolean isPast) {
        return (StateView) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StateView.class}, (_, method, arguments) -> {
                    if (isPast && method.getName().equals("count")) {
                        pastCounts++;
                    }
                    Object result = method.invoke(view, arguments);
                    return result instanceof StateView past ? observed(past, true) : result;
                });
    }
}
