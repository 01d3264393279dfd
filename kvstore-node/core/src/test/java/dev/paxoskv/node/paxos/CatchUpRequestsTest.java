package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.ChosenPage;
import dev.paxoskv.node.paxos.message.Message.FetchChosen;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests when a lagging member requests chosen entries, and which ones. */
class CatchUpRequestsTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId AHEAD = new MemberId(2);
    private static final MemberId OTHER = new MemberId(3);
    private static final Tuning TUNING = Tuning.defaults();
    private static final int ANSWER_BYTES = 4 * TUNING.pageBytes();
    private static final long CHOSEN = 100;

    private final Outbox outbox = new Outbox(new ClusterId(5), SELF, 1, 0);
    private final Acceptor acceptor = new Acceptor(TUNING, outbox, Recovered.nothing());
    private final Learner learner = learner();
    private long now;

    private Learner learner() {
        Member self = new Member(SELF, "one", Member.Role.VOTER, "localhost:1", "localhost:2", "localhost:3");
        Genesis genesis = new Genesis(new ClusterId(5), 64, new Configuration(1, List.of(self)));
        return new Learner(TUNING, outbox, acceptor, new Configurations(genesis), 0);
    }

    @Test
    void sendsNextRequestWhenFirstPageOfAnswerIsDurable() {
        startToFetch();

        learner.onPage(AHEAD, page(1, 10, 40), now);
        assertThat(sentAfterWrite()).containsExactly(new FetchChosen(41, ANSWER_BYTES));
        learner.onPage(AHEAD, page(11, 40, 40), now);
        assertThat(sentAfterWrite()).isEmpty();
        learner.onPage(AHEAD, page(41, 60, CHOSEN), now);
        assertThat(sentAfterWrite()).as("all slots are requested").isEmpty();
        assertThat(learner.chosenUpTo()).isEqualTo(60);
    }

    @Test
    void keepsReorderedPages() {
        startToFetch();

        learner.onPage(AHEAD, page(21, 40, 40), now);
        learner.onPage(AHEAD, page(11, 20, 40), now);
        assertThat(learner.chosenUpTo()).isZero();
        learner.onPage(AHEAD, page(1, 10, 40), now);
        assertThat(learner.chosenUpTo()).isEqualTo(40);
        assertThat(sentAfterWrite()).containsExactly(new FetchChosen(41, ANSWER_BYTES));
    }

    @Test
    void sendsRequestAfterEachPageIfAnswersHaveOnePage() {
        startToFetch();

        learner.onPage(AHEAD, page(1, 10, 0), now);
        assertThat(sentAfterWrite()).containsExactly(new FetchChosen(11, ANSWER_BYTES));
        learner.onPage(AHEAD, page(11, 20, 0), now);
        assertThat(sentAfterWrite()).containsExactly(new FetchChosen(21, ANSWER_BYTES));
    }

    @Test
    void sendsNoRequestWhileDiskIsBehind() {
        startToFetch();
        learner.onPage(AHEAD, page(1, 10, 40), now);
        outbox.take();

        tick(10 * TUNING.resendTicks());
        assertThat(outbox.take()).isEmpty();

        outbox.persisted(1, 1);
        tick(1);
        assertThat(sent(outbox.take())).containsExactly(new FetchChosen(11, ANSWER_BYTES));
    }

    @Test
    void asksOtherMembersBeforeItInstallsSnapshot() {
        learner.noteElsewhere(OTHER, CHOSEN);
        startToFetch();

        learner.onPage(AHEAD, truncatedPage(), now);
        assertThat(outbox.take()).containsExactly(request(OTHER, 1));
        learner.onPage(OTHER, page(1, 10, 10), now);
        assertThat(learner.chosenUpTo()).isEqualTo(10);
        assertThat(learner.needsSnapshot()).isFalse();
    }

    @Test
    void installsSnapshotIfNoMemberHasTheEntries() {
        learner.noteElsewhere(OTHER, CHOSEN);
        startToFetch();

        learner.onPage(AHEAD, truncatedPage(), now);
        outbox.take();
        learner.onPage(OTHER, truncatedPage(), now);
        assertThat(outbox.take()).containsExactly(new Effect.FetchSnapshot(AHEAD));
        assertThat(learner.needsSnapshot()).isTrue();
    }

    @Test
    void needsTheSnapshotUntilLateMessagesHaveDeliveredAllTruncatedSlots() {
        startToFetch();
        learner.onPage(AHEAD, truncatedPage(), now);

        LongStream.range(1, 40).forEach(this::accept);
        assertThat(learner.needsSnapshot()).isTrue();
        accept(40);
        assertThat(learner.needsSnapshot()).isFalse();
    }

    @Test
    void needsNoSnapshotIfAMemberDeliversEntriesAfterAFailedOne() {
        startToFetch();
        learner.onPage(AHEAD, truncatedPage(), now);
        learner.onInstallFailed();
        assertThat(learner.needsSnapshot()).isTrue();

        learner.onPage(OTHER, page(1, 10, 10), now);
        assertThat(learner.needsSnapshot()).isFalse();
    }

    @Test
    void installsSnapshotIfOtherMembersDoNotRespond() {
        learner.noteElsewhere(OTHER, CHOSEN);
        startToFetch();

        learner.onPage(AHEAD, truncatedPage(), now);
        tick(5 * TUNING.resendTicks());
        assertThat(outbox.take()).endsWith(new Effect.FetchSnapshot(AHEAD));
    }

    @Test
    void triesSnapshotsOfAllMembers() {
        learner.noteElsewhere(OTHER, CHOSEN);
        startToFetch();
        learner.onPage(AHEAD, truncatedPage(), now);
        learner.onPage(OTHER, truncatedPage(), now);
        learner.onInstallFailed();

        tick(1);
        learner.onPage(OTHER, truncatedPage(), now);
        learner.onPage(AHEAD, truncatedPage(), now);
        assertThat(outbox.take()).endsWith(new Effect.FetchSnapshot(OTHER));
    }

    @Test
    void continuesWithTheLogOfTheMemberThatSentTheSnapshot() {
        startToFetch();
        learner.onPage(AHEAD, truncatedPage(), now);
        learner.noteElsewhere(OTHER, CHOSEN);
        outbox.take();

        learner.onInstalled(50, new TreeMap<>(), now);
        assertThat(outbox.take()).contains(request(AHEAD, 51));
    }

    @Test
    void repeatsARequestLaterWhileItsSourceRespondsSlowly() {
        startToFetch();
        outbox.roundTrips().answered(AHEAD, now - 50, now);
        tick(50);
        assertThat(outbox.take()).isEmpty();

        outbox.roundTrips().answered(AHEAD, now, now);
        tick(1);
        assertThat(outbox.take()).containsExactly(request(AHEAD, 1));
    }

    @Test
    void fetchesNothingWhileASlowLinkDeliversTheEntriesInOrder() {
        outbox.roundTrips().answered(AHEAD, now - 20, now);
        for (long slot = 1; slot <= 5; slot++) {
            accept(slot);
            tick(20);
        }
        assertThat(sent(outbox.take())).isEmpty();

        tick(20);
        assertThat(outbox.take()).containsExactly(request(AHEAD, 6));
    }

    @Test
    void fetchesASkippedEntryAtOnceAlsoOverASlowLink() {
        outbox.roundTrips().answered(AHEAD, now - 20, now);
        accept(2);
        tick(2);
        assertThat(outbox.take()).contains(request(AHEAD, 1));
    }

    private void accept(long slot) {
        Ballot ballot = new Ballot(1, AHEAD);
        acceptor.onAccept(AHEAD, new Message.Accept(ballot, slot, Entry.NoOp.NO_OP, CHOSEN));
        learner.onCommitted(AHEAD, ballot, CHOSEN);
    }

    private Effect request(MemberId to, long from) {
        return new Effect.Send(outbox.envelope(to, new FetchChosen(from, ANSWER_BYTES)));
    }

    private static ChosenPage truncatedPage() {
        return new ChosenPage(1, List.of(), CHOSEN, 40, 0);
    }

    private void startToFetch() {
        learner.noteElsewhere(AHEAD, CHOSEN);
        tick(2);
        assertThat(sent(outbox.take())).containsExactly(new FetchChosen(1, ANSWER_BYTES));
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            learner.tick(++now);
        }
    }

    private static ChosenPage page(long from, long upTo, long answerUpTo) {
        List<AcceptedEntry> entries = LongStream.rangeClosed(from, upTo)
                .mapToObj(slot -> new AcceptedEntry(slot, new Ballot(1, AHEAD), Entry.NoOp.NO_OP))
                .toList();
        return new ChosenPage(from, entries, CHOSEN, 0, answerUpTo);
    }

    private static List<Message> sent(List<Effect> effects) {
        List<Message> sent = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send(Envelope envelope)) {
                sent.add(envelope.message());
            }
        }
        return sent;
    }

    /** Returns the messages that the member sends after it has written the last page. */
    private List<Message> sentAfterWrite() {
        List<Message> messages = new ArrayList<>();
        for (Effect effect : outbox.take()) {
            if (effect instanceof Effect.Persist write) {
                write.sendAfterSync().forEach(envelope -> messages.add(envelope.message()));
            }
        }
        return messages;
    }
}
