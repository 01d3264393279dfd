package dev.paxoskv.node.data.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.command.RequestDigest;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Retries the writes that {@code src/test/resources/released/recording/sessions} has made in a client session of a release. */
final class RecordedSession {
    private static final byte[] KEY = {'k'};
    private static final byte[] EMPTY = {};
    private static final Put PUT = new Put(KEY, "once".getBytes(UTF_8), 0, true, false, false);
    private static final Txn GET_AND_DELETE =
            new Txn(List.of(), List.of(Range.of(KEY, EMPTY), new DeleteRange(KEY, EMPTY, true)), List.of());
    private static final Put PUT_WITH_MISSING_LEASE = new Put(KEY, EMPTY, 7, false, false, false);

    private final SingleNode node;
    private final String name;
    private final long id;
    private final long revisionOfPut;

    /** The name is also the value that the put has replaced. */
    RecordedSession(SingleNode node, String name, JsonNode recorded) {
        this.node = node;
        this.name = name;
        id = HexFormat.fromHexDigitsToLong(recorded.get("id").asText());
        revisionOfPut = recorded.get("revision").asLong();
    }

    /** No retry changes the store, but a new write does. */
    void assertContinues() throws Exception {
        long revision = node.read().revision();
        assertThat(attempt(1, PUT)).isEqualTo(new Failure(ErrorCode.RESULT_RELEASED, revision));
        assertThat(attempt(3, PUT)).isEqualTo(new Failure(ErrorCode.SEQUENCE_REUSED, revision));

        PutReply put = (PutReply) retry(2, PUT);
        assertThat(put.revision()).isEqualTo(revisionOfPut);
        assertThat(value(put.previous())).isEqualTo(name);

        TxnReply txn = (TxnReply) retry(3, GET_AND_DELETE);
        assertThat(txn.revision()).isEqualTo(revisionOfPut + 1);
        assertThat(((RangeReply) txn.responses().getFirst()).kvs())
                .map(RecordedSession::value)
                .containsExactly("once");
        assertThat(((DeleteReply) txn.responses().getLast()).previous())
                .map(RecordedSession::value)
                .containsExactly("once");

        assertThat(retry(4, PUT_WITH_MISSING_LEASE))
                .isEqualTo(new Failure(ErrorCode.LEASE_NOT_FOUND, revisionOfPut + 1));
        assertThat(attempt(5, PUT)).isEqualTo(new StoredReply(revision + 1, new PutReply(revision + 1, null), false));
    }

    void assertEnded() throws Exception {
        long revision = node.read().revision();
        assertThat(attempt(2, PUT)).isEqualTo(new Failure(ErrorCode.SESSION_ENDED, revision));
    }

    private Reply retry(long sequence, Operation write) throws Exception {
        Reply reply = attempt(sequence, write);
        assertThat(reply)
                .isInstanceOfSatisfying(
                        StoredReply.class,
                        stored -> assertThat(stored.repeated()).isTrue());
        return ((StoredReply) reply).result();
    }

    private Reply attempt(long sequence, Operation write) throws Exception {
        return node.write(new Operation.OnBehalf(
                Principal.ofCertificate("root"),
                new Operation.SessionWrite(
                        new RequestId(id, sequence, 1), RequestDigest.of(write).value(), null, write)));
    }

    private static String value(@Nullable KeyValue entry) {
        return entry == null ? "no entry" : new String(entry.value(), UTF_8);
    }
}
