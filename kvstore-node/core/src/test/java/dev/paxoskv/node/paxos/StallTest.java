package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests that a leader without responses retransmits only some messages. */
class StallTest {
    private static final MemberId SELF = new MemberId(1);
    private static final Tuning TUNING = Tuning.defaults();
    private static final int ENTRY_BYTES = 100_000;
    private static final int SLOTS = 60;

    private final Outbox outbox = new Outbox(new ClusterId(5), SELF, 1, 0);
    private final Replicator replicator = replicator();

    private Replicator replicator() {
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        Configurations configurations =
                new Configurations(new Genesis(new ClusterId(5), 256, new Configuration(1, members)));
        Acceptor acceptor = new Acceptor(TUNING, outbox, Recovered.nothing());
        Learner learner = new Learner(TUNING, outbox, acceptor, configurations, 0);
        return new Replicator(
                TUNING,
                outbox,
                new Dispatch(TUNING, outbox, () -> true, 0),
                acceptor,
                learner,
                configurations,
                new CommandQueue(TUNING),
                new Ballot(1, SELF));
    }

    @Test
    void retransmitsOnlyLowestSlotsUntilTheyAreAccepted() {
        Entry entry = Entry.Batch.of(List.of(new Command(1, 1, 1, new byte[ENTRY_BYTES])));
        for (long slot = 1; slot <= SLOTS; slot++) {
            replicator.propose(slot, entry, 0);
        }
        assertThat(accepts(new MemberId(2))).hasSize(SLOTS);

        int periods = 5;
        for (long now = 1; now <= (long) periods * TUNING.resendTicks(); now++) {
            replicator.tick(now);
        }
        List<Long> again = accepts(new MemberId(2));
        assertThat(again).contains(1L).hasSizeLessThanOrEqualTo(periods * (TUNING.maxEntryBytes() / ENTRY_BYTES + 1));

        long now = 6L * TUNING.resendTicks();
        for (long slot = 1; slot <= 11; slot++) {
            replicator.onAccepted(SELF, slot);
            replicator.onAccepted(new MemberId(2), slot);
        }
        replicator.tick(now);
        assertThat(accepts(new MemberId(2))).as("next slots, immediately").startsWith(12L);
    }

    @Test
    void retransmitsWhenThePeerHasAnsweredALaterQuestionOrAfterALongSilence() {
        MemberId peer = proposeTwoSlots();
        replicator.tick(100);
        assertThat(accepts(peer)).isEmpty();

        outbox.roundTrips().answered(peer, 100, 100);
        replicator.tick(110);
        assertThat(accepts(peer)).containsExactly(1L, 2L);

        replicator.tick(260);
        assertThat(accepts(peer)).isEmpty();
        replicator.tick(270);
        assertThat(accepts(peer)).containsExactly(1L, 2L);
    }

    @Test
    void aVoteForALowerSlotRestartsTheWait() {
        assertThat(retransmittedAfterVoteFor(1)).isEmpty();
    }

    @Test
    void aVoteForAHigherSlotDoesNotRestartTheWait() {
        assertThat(retransmittedAfterVoteFor(2)).containsExactly(1L);
    }

    private List<Long> retransmittedAfterVoteFor(long slot) {
        MemberId peer = proposeTwoSlots();
        outbox.roundTrips().answered(peer, 5, 5);
        replicator.tick(9);
        replicator.onAccepted(peer, slot);
        replicator.tick(11);
        return accepts(peer);
    }

    private MemberId proposeTwoSlots() {
        MemberId peer = new MemberId(2);
        outbox.roundTrips().answered(peer, 0, 0);
        replicator.propose(1, Entry.NoOp.NO_OP, 1);
        replicator.propose(2, Entry.NoOp.NO_OP, 1);
        outbox.take();
        return peer;
    }

    private List<Long> accepts(MemberId to) {
        return outbox.take().stream()
                .filter(Effect.Send.class::isInstance)
                .map(effect -> ((Effect.Send) effect).envelope())
                .filter(envelope -> envelope.to().equals(to))
                .map(Envelope::message)
                .filter(Message.Accept.class::isInstance)
                .map(message -> ((Message.Accept) message).slot())
                .toList();
    }
}
