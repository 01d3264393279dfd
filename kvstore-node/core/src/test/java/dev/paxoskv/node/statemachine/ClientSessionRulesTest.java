package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestDigest;
import dev.paxoskv.node.statemachine.command.RequestId;
import dev.paxoskv.node.statemachine.session.ClientSessionTable;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which attempt of a client's write is executed, who gets its result, and how much the sessions store. */
class ClientSessionRulesTest {
    private static final byte[] KEY = bytes("k");
    private static final Put PUT = new Put(KEY, bytes("v"), 0, true, false, false);
    private static final Range LARGE = Range.of(bytes("large"));

    private Machine machine = new Machine();

    ClientSessionRulesTest() {
        machine.machine().featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        machine.apply(open(1));
    }

    private static Operation open(long id) {
        return new OpenClientSession(new GrantLease(id, 60));
    }

    private static SessionWrite write(long session, long sequence, long mark, Operation write) {
        return new SessionWrite(
                new RequestId(session, sequence, mark), RequestDigest.of(write).value(), null, write);
    }

    private static Operation as(String user, Operation operation) {
        return new OnBehalf(Principal.ofCertificate(user), operation);
    }

    private Reply first(Operation attempt) {
        StoredReply reply = machine.apply(attempt, StoredReply.class);
        assertThat(reply.repeated()).isFalse();
        return reply.result();
    }

    private void assertRepeats(Operation attempt, Reply result) {
        long revision = machine.machine().revision();
        assertThat(machine.apply(attempt)).isEqualTo(new StoredReply(revision, result, true));
    }

    private LeaseTable leases() {
        return machine.machine().view().leases();
    }

    @Test
    void aRetryGetsTheFirstResultAfterARestartAndBehindAFence() {
        machine.put("k", "old");
        Reply later = first(write(1, 900_000, 0, PUT));
        Reply earlier = first(write(1, 5, 0, PUT));
        long bytes = leases().sessions().bytes();
        machine = machine.reloaded(true);
        machine.apply(new Operation.SetFence(1, true));

        assertThat(leases().sessions().bytes()).isEqualTo(bytes);
        assertRepeats(write(1, 5, 5, PUT), earlier);
        assertRepeats(write(1, 900_000, 6, PUT), later);
        assertThat(machine.fail(write(1, 5, 0, PUT))).isEqualTo(ErrorCode.RESULT_RELEASED);
        assertThat(machine.fail(write(1, 6, 6, PUT))).isEqualTo(ErrorCode.FENCED);
    }

    @Test
    void aFailedWriteStaysFailed() {
        Operation leased = write(1, 0, 0, new Put(KEY, KEY, 9, false, false, false));
        assertThat(first(leased)).isEqualTo(new Failure(ErrorCode.LEASE_NOT_FOUND, 1));
        machine.apply(new GrantLease(9, 60));
        assertRepeats(leased, new Failure(ErrorCode.LEASE_NOT_FOUND, 1));
    }

    @Test
    void aSequenceBelongsToOneRequest() {
        Reply result = first(write(1, 0, 0, PUT));
        for (Operation other : List.of(
                Put.of(KEY, PUT.value()),
                new Put(KEY, KEY, 0, true, false, false),
                DeleteRange.of(KEY),
                new Txn(List.of(), List.of(PUT), List.of()))) {
            assertThat(machine.fail(write(1, 0, 0, other))).isEqualTo(ErrorCode.SEQUENCE_REUSED);
        }
        assertThat(machine.fail(write(1, 0, 1, PUT))).isEqualTo(ErrorCode.INVALID_REQUEST_ID);
        assertRepeats(write(1, 0, 0, PUT), result);
    }

    @Test
    void theDigestOfARequestNeverChanges() {
        Txn txn = new Txn(
                List.of(Compare.value(KEY, Compare.Result.EQUAL, KEY)),
                List.of(PUT, LARGE),
                List.of(DeleteRange.of(KEY)));
        assertThat(RequestDigest.of(txn).value()).isEqualTo(6574431982430940208L);
    }

    @Test
    void nothingRevivesASession() {
        assertThat(machine.reloaded(false).fail(write(1, 0, 0, PUT))).isEqualTo(ErrorCode.SESSION_ENDED);
        machine.apply(new Operation.LeaseTime(0, leases().renewals()));
        machine.apply(new Operation.LeaseTime(59_999, leases().renewals()));
        first(write(1, 0, 0, PUT));
        machine.apply(new Operation.LeaseTime(60_000, leases().renewals()));
        machine.apply(new GrantLease(1, 60), LeaseReply.class);

        assertThat(machine.fail(open(1))).isEqualTo(ErrorCode.LEASE_EXISTS);
        assertThat(machine.fail(write(1, 0, 0, PUT))).isEqualTo(ErrorCode.SESSION_ENDED);
    }

    @Test
    void needsItsFeatureLevel() {
        machine.machine().featureLevel(FeatureLevel.MIGRATION.number());
        assertThat(machine.fail(as("app", open(2)))).isEqualTo(ErrorCode.SESSIONS_UNAVAILABLE);
        assertThat(machine.fail(as("app", write(1, 0, 0, PUT)))).isEqualTo(ErrorCode.SESSION_ENDED);
    }

    private void administer(Operation... changes) {
        for (Operation change : changes) {
            machine.apply(as("root", change), Reply.AuthReply.class);
        }
    }

    private static Operation permit(Permission.Access access) {
        return new Operation.GrantPermission("role", new Permission(access, KEY, new byte[0]));
    }

    private Reply writeAsApp() {
        machine.put("k", "secret");
        administer(
                new Operation.AddUser("root", KEY),
                new Operation.GrantRole("root", "root"),
                new Operation.AddUser("app", KEY),
                new Operation.AddRole("role"),
                permit(Permission.Access.READWRITE),
                new Operation.GrantRole("app", "role"),
                new Operation.SwitchAuth(true));
        machine.apply(as("app", open(2)));
        return first(as("app", write(2, 0, 0, PUT)));
    }

    @Test
    void onlyItsUserHasASession() {
        Reply result = writeAsApp();
        assertThat(machine.fail(as("root", write(2, 9, 9, PUT)))).isEqualTo(ErrorCode.SESSION_ENDED);
        assertThat(machine.fail(as("app", write(1, 0, 0, PUT)))).isEqualTo(ErrorCode.SESSION_ENDED);
        assertThat(machine.fail(write(2, 0, 0, PUT))).isEqualTo(ErrorCode.USER_NAME_EMPTY);
        assertRepeats(as("app", write(2, 0, 0, PUT)), result);

        administer(
                new Operation.DeleteUser("app"),
                new Operation.AddUser("app", KEY),
                new Operation.GrantRole("app", "role"));
        assertThat(machine.fail(as("app", write(2, 0, 0, PUT)))).isEqualTo(ErrorCode.SESSION_ENDED);
    }

    @Test
    void aResultNeedsThePermissionToReadItsKeys() {
        Reply result = writeAsApp();
        SessionWrite retry = write(2, 0, 0, PUT);
        Operation withoutRead = as("app", new SessionWrite(retry.id(), retry.digest(), null, Put.of(KEY, KEY)));
        assertRepeats(withoutRead, result);

        administer(permit(Permission.Access.WRITE));
        assertThat(machine.fail(withoutRead)).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(machine.fail(as("app", write(2, 1, 0, PUT)))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void aWriteWithTooLargeAResultFailsForGood() {
        machine.apply(Put.of(bytes("a"), new byte[1_500_000]));
        machine.apply(Put.of(bytes("b"), new byte[1_500_000]));
        DeleteRange both = new DeleteRange(bytes("a"), bytes("c"), true);
        Failure failure = new Failure(ErrorCode.REPLY_TOO_LARGE, 3);

        assertThat(first(write(1, 0, 0, both))).isEqualTo(failure);
        assertThat(first(write(1, 1, 0, new Txn(List.of(), List.of(PUT, both), List.of()))))
                .isEqualTo(failure);
        assertThat(first(write(1, 2, 0, new DeleteRange(bytes("a"), bytes("b"), true)))
                        .revision())
                .isEqualTo(4);
        assertRepeats(write(1, 0, 0, both), failure);
    }

    @Test
    void aFullSessionTakesOnlyRetriesAndItsOldestWrite() {
        machine.apply(Put.of(LARGE.key(), new byte[1 << 20]));
        first(write(1, 1, 0, LARGE));
        Reply result = first(write(1, 2, 0, LARGE));

        assertThat(machine.fail(write(1, 3, 0, PUT))).isEqualTo(ErrorCode.SESSION_FULL);
        assertRepeats(write(1, 2, 0, LARGE), result);
        first(write(1, 0, 0, PUT));
        first(write(1, 3, 2, PUT));
    }

    @Test
    void largeResultsEvictOnlyLargeSessions() {
        machine.apply(Put.of(LARGE.key(), new byte[1 << 20]));
        Reply small = first(write(1, 0, 0, PUT));
        for (long id = 101; id <= 108; id++) {
            assertThat(leases().sessions().evicted()).isZero();
            machine.apply(open(id));
            first(write(id, 0, 0, LARGE));
        }

        assertThat(machine.fail(write(101, 0, 0, LARGE))).isEqualTo(ErrorCode.SESSION_ENDED);
        assertThat(machine.fail(write(102, 1, 0, PUT))).isEqualTo(ErrorCode.SESSION_FULL);
        assertRepeats(write(1, 0, 0, PUT), small);
        first(write(1, 1, 0, PUT));
    }

    @Test
    void anEvictedSessionLeavesALeaseWithKeys() {
        machine.apply(Put.of(LARGE.key(), new byte[1 << 20]));
        for (long id = 101; id < 108; id++) {
            machine.apply(open(id));
            first(write(id, 0, 0, LARGE));
        }
        first(write(1, 0, 0, new Txn(List.of(), List.of(LARGE, new Put(KEY, KEY, 1, false, false, false)), List.of())));

        assertThat(leases().sessions().isOpen(1)).isFalse();
        machine.apply(new RevokeLease(1), LeaseReply.class);
        assertThat(machine.keys(Range.of(KEY))).isEmpty();
    }

    @Test
    @Tag("ci")
    void tooManySessionsEvictTheLeastRecentlyUsed() {
        for (long id = 2; id <= ClientSessionTable.MAX_SESSIONS; id++) {
            machine.apply(open(id));
        }
        Reply result = first(write(1, 0, 0, PUT));
        machine = machine.reloaded(true);
        machine.apply(open(-1));

        assertRepeats(write(1, 0, 0, PUT), result);
        assertThat(machine.fail(write(2, 0, 0, PUT))).isEqualTo(ErrorCode.SESSION_ENDED);
        assertThat(leases().size()).isEqualTo(ClientSessionTable.MAX_SESSIONS);
    }

    @Test
    @Tag("ci")
    void theStateIsFlatAfterManyShortSessions() {
        runShortSessions(2, 10_000);
        int saved = savedBytes();
        long memory = leases().bytes();
        runShortSessions(20_000, 100_000);

        assertThat(savedBytes()).isEqualTo(saved);
        assertThat(leases().bytes()).isLessThanOrEqualTo(memory);
    }

    private void runShortSessions(long firstId, int count) {
        for (long id = firstId; id < firstId + count; id++) {
            machine.apply(open(id));
            machine.apply(write(id, 0, 0, DeleteRange.of(KEY)), StoredReply.class);
            machine.apply(new RevokeLease(id));
        }
        machine.sweep();
    }

    private int savedBytes() {
        try (CapturedState state = machine.machine().capture()) {
            return state.sessionBytes();
        }
    }
}
