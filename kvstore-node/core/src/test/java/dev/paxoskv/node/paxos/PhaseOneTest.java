package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests promises that arrive in chunks, from acceptors that got more than one request. */
class PhaseOneTest {
    private static final MemberId ACCEPTOR = new MemberId(2);
    private static final Ballot BALLOT = new Ballot(5, new MemberId(1));

    private final PhaseOne phaseOne = new PhaseOne(BALLOT, 1);

    @Test
    void promiseCountsWhenAllChunksHaveArrived() {
        assertThat(phaseOne.onPromise(ACCEPTOR, chunk(0, 4, 1, 2))).isTrue();
        assertThat(phaseOne.onPromise(ACCEPTOR, chunk(0, 4, 1, 2)))
                .as("duplicate chunk")
                .isFalse();
        assertThat(phaseOne.promisers()).isEmpty();
        assertThat(phaseOne.onPromise(ACCEPTOR, chunk(0, 4, 3, 4))).isTrue();
        assertThat(phaseOne.promisers()).containsExactly(ACCEPTOR);
    }

    /**
     * The acceptor knew only in memory that slots 1 and 2 are chosen, and reported this in its second answer. One chunk of
     * that answer was lost. Then the acceptor restarted with the content of its disk.
     */
    @Test
    void acceptsPromiseOfRestartedAcceptorThatKnowsFewerChosenSlots() {
        phaseOne.onPromise(ACCEPTOR, chunk(2, 4, 3, 4));
        phaseOne.onPromise(ACCEPTOR, chunk(0, 6, 1, 3));
        phaseOne.onPromise(ACCEPTOR, chunk(0, 6, 4, 6));
        assertThat(phaseOne.promisers()).containsExactly(ACCEPTOR);
        assertThat(phaseOne.chosenUpTo()).isZero();
        assertThat(phaseOne.lastSlot()).isEqualTo(6);
    }

    @Test
    void doesNotCombineAnswersFromDifferentStates() {
        phaseOne.onPromise(ACCEPTOR, chunk(0, 4, 1, 2));
        phaseOne.onPromise(ACCEPTOR, chunk(1, 4, 3, 4));
        assertThat(phaseOne.promisers()).isEmpty();
    }

    private static Promise chunk(long chosenUpTo, int total, long first, long last) {
        List<AcceptedEntry> entries = LongStream.rangeClosed(first, last)
                .mapToObj(slot -> new AcceptedEntry(slot, new Ballot(1, ACCEPTOR), Entry.NoOp.NO_OP))
                .toList();
        return new Promise(BALLOT, 1, total, entries, chosenUpTo, 0, List.of());
    }
}
