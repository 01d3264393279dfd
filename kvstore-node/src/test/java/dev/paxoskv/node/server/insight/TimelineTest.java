package dev.paxoskv.node.server.insight;

import static dev.paxoskv.node.server.insight.ClusterStatusTest.down;
import static dev.paxoskv.node.server.insight.ClusterStatusTest.status;
import static dev.paxoskv.node.server.insight.ClusterStatusTest.up;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Figures;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The figures and events that follow from a series of statuses. */
class TimelineTest {
    private final Timeline timeline = new Timeline();
    private long millis;
    private final Vitals vitals = new Vitals(() -> millis * 1_000_000);

    private void observe(ClusterStatus.Reported... members) {
        timeline.observe(millis, status(members));
        millis += 10_000;
    }

    private static List<String> events(Timeline of) {
        return of.since(0).events().reversed().stream()
                .map(event -> event.millis() + " " + event.kind() + " " + event.text())
                .toList();
    }

    @Test
    void aFailoverIsToldOnceWithItsReasonAlsoByAMemberThatStartsLater() {
        observe(up(1, 2, vitals), up(2, 2), up(3, 2));
        vitals.election(1, "n2 did not respond");
        observe(up(1, 1, vitals), down(2), up(3, 1));
        observe(up(1, 1, vitals), down(2), up(3, 1));
        observe(up(1, 1, vitals), up(3, 1));

        assertThat(events(timeline))
                .containsExactly(
                        "0 member n1 started.",
                        "10000 alarm n2 is not reachable from n1: no connection.",
                        "10000 election n1 became the leader with ballot 1. It reports: n2 did not respond.",
                        "30000 member n2 was removed from the cluster.",
                        "30000 resolved n2 is not reachable from n1: no connection.");

        Timeline later = new Timeline();
        later.observe(millis, status(up(1, 1, vitals), up(3, 1)));
        later.adopt(timeline.since(0));
        later.adopt(timeline.since(0));
        assertThat(events(later)).containsExactlyInAnyOrderElementsOf(events(timeline));
        assertThat(later.since(0).points()).hasSize(3);
    }

    @Test
    void figuresAreRatesAndQuantiles() {
        observe(up(1, 1, vitals));
        IntStream.range(0, 100).forEach(i -> vitals.served(i < 20, i < 10, 600_000));
        vitals.synced(3_000_000);
        observe(up(1, 1, vitals));
        observe(up(1, 1, vitals));

        assertThat(timeline.since(0).points())
                .extracting(Timeline.Point::figures)
                .containsExactly(
                        new Figures(8, 2, 1, 0.75, 0.995, 3.0, 3.0), new Figures(0, 0, 0, null, null, null, null));
    }

    @Test
    void itKeepsAnHourAndALimitedNumberOfEvents() {
        for (int i = 0; i < 500; i++) {
            timeline.deleted(millis, new Deletion(i, i, 10, null, null));
            observe(up(1, 1, vitals), up(2, 1), i % 2 == 0 ? down(3) : up(3, 1));
        }

        assertThat(timeline.since(0).points()).hasSize(361);
        assertThat(timeline.since(0).events()).hasSize(2 * Timeline.MAX_EVENTS);
    }

    @Test
    void manySmallDeletionsAreOneEvent() {
        timeline.count(0, 10, 1000, 0);
        timeline.deleted(1, new Deletion(11, 11, 300, null, null));
        timeline.count(2, 20, 695, 305);
        timeline.count(3, 220, 495, 200);

        assertThat(events(timeline))
                .containsExactly(
                        "1 deletion Revision 11 deleted 300 keys.",
                        "3 deletion Revisions 21 to 220 deleted at least 200 keys.");
    }

    @Test
    void theDeletionOfATransactionHasTheCommonPrefixOfWhatItDeleted() {
        List<TxnOperation> deletes = Stream.of("app/a", "app/b", "other")
                .<TxnOperation>map(
                        key -> new DeleteRange((key + "/").getBytes(UTF_8), (key + "0").getBytes(UTF_8), false))
                .toList();
        List<Reply> replies = Stream.of(9, 1, 0)
                .<Reply>map(keys -> new Reply.DeleteReply(7, keys, List.of()))
                .toList();

        assertThat(Deletion.of(deletes.getFirst(), replies.getFirst())).returns(false, Deletion::isLarge);
        assertThat(Deletion.of(new Txn(List.of(), List.of(), deletes), new Reply.TxnReply(7, false, replies)))
                .usingRecursiveComparison()
                .isEqualTo(new Deletion(7, 7, 10, "app/".getBytes(UTF_8), null));
    }

    @Test
    void aMemberThatStartsDuringASeriesLearnsItsBeginning() {
        byte[] prefix = "shop/".getBytes(UTF_8);
        Timeline later = new Timeline();
        timeline.deleted(1, new Deletion(11, 20, 10, prefix, null));
        later.adopt(timeline.since(0));
        timeline.deleted(1, new Deletion(11, 40, 30, prefix, null));
        later.deleted(2, new Deletion(31, 40, 10, prefix, null));

        later.adopt(timeline.since(0));

        assertThat(events(later)).containsExactly("1 deletion Revisions 11 to 40 deleted at least 30 keys.");
    }

    @Test
    void keysThatEndWithTheirLeasesAreNoEvent() {
        timeline.count(0, 10, 1000, 0);
        timeline.count(1, 900, 100, 3);

        assertThat(events(timeline)).isEmpty();
    }

    @Test
    void aRetriedDeletionCountsOnce() {
        Operation delete = new SessionWrite(
                new RequestId(1, 0, 0), 0, null, new Operation.DeleteRange(new byte[] {'a'}, new byte[] {'b'}, false));
        Reply result = new Reply.DeleteReply(7, 20, List.of());

        assertThat(Deletion.of(delete, new StoredReply(7, result, false))).returns(20L, Deletion::keys);
        assertThat(Deletion.of(delete, new StoredReply(9, result, true))).isNull();
    }
}
