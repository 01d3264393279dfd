package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestId;
import dev.paxoskv.node.statemachine.session.ClientSession;
import dev.paxoskv.node.statemachine.session.ClientSessionTable;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateHash;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens client sessions, and decides which attempt of a write is executed (see "Client sessions" in the protocol documentation). */
final class ClientSessionCommands {
    private static final long NO_USER = 0;

    private final Revisions revisions;
    private final LeaseTable leases;
    private final ClientSessionTable sessions;
    private final AuthTable auth;

    ClientSessionCommands(Revisions revisions, LeaseTable leases, AuthTable auth) {
        this.revisions = revisions;
        this.leases = leases;
        this.sessions = leases.sessions();
        this.auth = auth;
    }

    /** Opens the session of a lease that was just granted. */
    void open(long lease, Principal client) {
        sessions.open(lease, owner(client));
        evictAboveLimits();
    }

    /** Returns the reply for an attempt that must not be executed; null if the caller may execute it, and {@link #store} its reply. */
    @Nullable Reply deduplicate(SessionWrite attempt, Principal client) {
        RequestId id = attempt.id();
        ClientSession session = sessions.find(id.session());
        if (session == null || (auth.state().isEnabled() && session.owner() != owner(client))) {
            return failure(ErrorCode.SESSION_ENDED);
        }
        if (id.sequence() < session.lowWaterMark()) {
            return failure(ErrorCode.RESULT_RELEASED);
        }
        sessions.use(session, id.lowWaterMark());
        ClientSession.Result first = session.result(id.sequence());
        if (first == null) {
            return sessions.hasRoom(session, id.sequence()) ? null : failure(ErrorCode.SESSION_FULL);
        }
        if (first.digest() != attempt.digest()) {
            return failure(ErrorCode.SEQUENCE_REUSED);
        }
        Authorization rights = new Authorization(auth.state(), client, leases);
        if (entries(first.reply())
                .map(KeyValue::key)
                .anyMatch(key -> rights.checkRead(key, Keys.successor(key)) != null)) {
            Denial denial = new Denial(client.user(), Denial.Access.READ, Denial.Whole.STORED_RESULT);
            return new Failure(ErrorCode.PERMISSION_DENIED, revisions.current(), denial);
        }
        sessions.countRepeated();
        return new StoredReply(revisions.current(), first.reply(), true);
    }

    /** Stores a failure too, so that no late attempt succeeds after the client has learned of it. */
    Reply store(SessionWrite attempt, Reply reply) {
        sessions.store(attempt.id(), new ClientSession.Result(attempt.digest(), reply));
        evictAboveLimits();
        return new StoredReply(revisions.reached(), reply, false);
    }

    /** Also removes their leases, unless a client has attached keys, so that sessions need limited memory on a full cluster. */
    private void evictAboveLimits() {
        for (long id = sessions.evict(); id != 0; id = sessions.evict()) {
            leases.commit(); // the current transaction may have attached a key
            Lease lease = leases.find(id);
            if (lease != null && lease.keyCount() == 0) {
                leases.remove(lease, _ -> {});
            }
        }
    }

    /** A later user of the same name has another credential, even if it logs in with a certificate. */
    private long owner(Principal client) {
        User user = auth.state().user(client.user());
        return user == null
                ? NO_USER
                : new StateHash(0)
                        .add(user.credential())
                        .add(user.name().getBytes(StandardCharsets.UTF_8))
                        .value();
    }

    private static Stream<KeyValue> entries(Reply reply) {
        return switch (reply) {
            case Reply.PutReply put -> Stream.ofNullable(put.previous());
            case Reply.DeleteReply delete -> delete.previous().stream();
            case Reply.RangeReply range -> range.kvs().stream();
            case Reply.TxnReply txn -> txn.responses().stream().flatMap(ClientSessionCommands::entries);
            case Reply _ -> Stream.empty();
        };
    }

    private Failure failure(ErrorCode code) {
        return new Failure(code, revisions.current());
    }
}
