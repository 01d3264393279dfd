package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyValuesTest {
    private static final byte[] KEY = {'a'};
    private static final Range GET = Range.of(KEY);
    private static final Compare EXISTS = Compare.number(KEY, Compare.Target.VERSION, Compare.Result.GREATER, 0);

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final Services services = LocalServices.of(store);
    private final Queue<Runnable> eventLoop = new ArrayDeque<>();
    private final RequestContext request = new RequestContext().on(eventLoop::add);

    @AfterEach
    void stop() {
        services.close();
        store.watches().close();
    }

    /**
     * The consensus thread completes the future of a read. If it also ran the read, a slow disk would delay heartbeats, and
     * the cluster would elect another leader.
     */
    @Test
    void aReadRunsOnTheThreadOfTheRequest() {
        var answer = services.keyValues().range(request, GET, Consistency.LINEARIZABLE, RangeReply::count);
        assertThat(answer).isNotDone();

        eventLoop.remove().run();
        assertThat(answer).isCompletedWithValue(0L);
    }

    @Test
    void aCanceledRequestNeedsNoAnswerOfTheStore() {
        store.holdAnswers();
        var answer = services.keyValues().write(request, Put.of(KEY, KEY));
        assertThat(store.heldAnswers()).isOne();

        request.cancel();
        assertThat(store.heldAnswers()).isZero();
        assertThat(answer).isCompletedExceptionally();
    }

    /** Each read of a value can wait for the disk. */
    @Test
    void onlyTransactionsWithOneReadRunOnTheEventLoop() {
        assertThat(KeyValues.isSmall(txn(List.of(EXISTS), GET))).isTrue();
        assertThat(KeyValues.isSmall(txn(List.of(EXISTS)))).isTrue();
        assertThat(KeyValues.isSmall(txn(List.of(), GET, GET))).isFalse();
        assertThat(KeyValues.isSmall(txn(List.of(EXISTS, EXISTS), GET))).isFalse();
        assertThat(KeyValues.isSmall(txn(List.of(), txn(List.of(), GET)))).isFalse();
        assertThat(KeyValues.isSmall(txn(List.of(), Range.of(KEY, new byte[] {0}))))
                .isFalse();
    }

    private static Txn txn(List<Compare> conditions, TxnOperation... operations) {
        return new Txn(conditions, List.of(operations), List.of(GET));
    }
}
