package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FeatureGate;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.LeaseOperation;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.ReplayRules;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import dev.paxoskv.node.statemachine.command.Reply.ClassReply;
import dev.paxoskv.node.statemachine.command.Reply.CompactReply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.FenceReply;
import dev.paxoskv.node.statemachine.command.Reply.FollowReply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import dev.paxoskv.node.statemachine.command.Reply.TokenReply;
import dev.paxoskv.node.statemachine.session.ClientSessionTable;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes one command at a time on the store. A command that fails changes nothing and returns a {@link Failure}.
 *
 * <p>A command needs a limited amount of memory, however much data it changes.
 */
final class CommandExecutor implements TxnPlan.Executor {

    private final StateStore store;
    private final Revisions revisions;
    private final LeaseTable leases;
    private final LeaseCommands leaseCommands;
    private final ClientSessionCommands sessions;
    private final AuthTable auth;
    private final QuotaTable quotas;
    private final ClassTable classes;
    private final FollowCommands follow;
    private final Fence fence;
    private final Limits limits;
    private int featureLevel;
    private CommandBudget budget;

    CommandExecutor(
            StateStore store,
            Revisions revisions,
            LeaseTable leases,
            AuthTable auth,
            QuotaTable quotas,
            ClassTable classes,
            FollowCommands follow,
            Fence fence,
            Limits limits) {
        this.store = store;
        this.revisions = revisions;
        this.leases = leases;
        this.leaseCommands = new LeaseCommands(revisions, leases);
        this.sessions = new ClientSessionCommands(revisions, leases, auth);
        this.auth = auth;
        this.quotas = quotas;
        this.classes = classes;
        this.follow = follow;
        this.fence = fence;
        this.limits = limits;
        budget = ReplayRules.commandBudget(limits, featureLevel);
    }

    /** Sets the feature level of the cluster, which decides what limits apply. */
    void featureLevel(int level) {
        featureLevel = level;
    }

    int featureLevel() {
        return featureLevel;
    }

    Reply execute(Operation operation) {
        Principal client = Authorization.principalOf(operation);
        ErrorCode error = OperationValidator.check(operation, ReplayRules.validation(limits, featureLevel));
        if (error == null) {
            error = FeatureGate.check(operation, featureLevel);
        }
        if (error == null) {
            Authorization rights = new Authorization(auth.state(), client, leases);
            ErrorCode denied = rights.check(operation);
            if (denied != null) {
                return rights.failure(operation, denied, revisions.current());
            }
        }
        SessionWrite attempt = SessionWrite.in(operation);
        Reply known = error == null && attempt != null ? sessions.deduplicate(attempt, client) : null;
        if (known != null) {
            return known; // also behind a fence
        }
        if (error == null) {
            error = follow.check(operation);
        }
        if (error == null) {
            error = fence.check(operation);
        }
        if (error != null) {
            return failure(error);
        }
        budget = ReplayRules.commandBudget(limits, featureLevel);
        long before = revisions.reached();
        Reply reply = run(operation, client);
        revisions.commit();
        recordAuthor(operation, before);
        assert revisions.current() == (reply instanceof Failure ? before : reply.revision())
                : reply.getClass().getSimpleName() + " after revision " + before + " left revision "
                        + revisions.current();
        return reply;
    }

    /** An expiry can make several revisions. The follower of an etcd only copies what others have written. */
    private void recordAuthor(Operation operation, long before) {
        Author author = Author.UNKNOWN;
        if (operation instanceof OnBehalf(Principal principal, Operation inner)
                && !(inner instanceof FollowOperation)) {
            author = Author.of(principal.user());
        } else if (operation instanceof LeaseTime && auth.state().isEnabled()) {
            author = Author.EXPIRY;
        }
        if (!author.equals(Author.UNKNOWN)) {
            for (long revision = before + 1; revision <= revisions.current(); revision++) {
                revisions.authors().add(revision, author);
            }
        }
    }

    private Reply run(Operation operation, Principal client) {
        return switch (operation) {
            case Put put -> put(put);
            case DeleteRange delete -> deleteAlone(delete);
            case Range range -> range(range);
            case Txn txn -> txn(txn);
            case Compact compact -> compact(compact);
            case TokenWrite write -> write(write);
            case LeaseTime measured when fence.isSet() || !follow.state().isLive() -> passWithoutDeadlines(measured);
            case LeaseTime measured -> {
                follow.releaseLeases();
                yield leaseCommands.execute(measured, featureLevel);
            }
            case LeaseOperation lease -> leaseCommands.execute(lease, featureLevel);
            case AuthOperation change -> change(change);
            case QuotaOperation change -> change(change);
            case SetFence change -> change(change);
            case ClassOperation change -> change(change);
            case FollowOperation change -> change(change);
            case OnBehalf(Principal _, Operation inner) -> run(inner, client);
            case OpenClientSession open -> openSession(open, client);
            case SessionWrite attempt -> runAndStore(attempt, client);
            case OpenSession _ -> throw new IllegalArgumentException("sessions are opened in the session table");
        };
    }

    private Reply openSession(OpenClientSession open, Principal client) {
        Reply granted = run(open.lease(), client);
        if (granted instanceof LeaseReply) {
            sessions.open(open.lease().id(), client);
        }
        return granted;
    }

    private Reply runAndStore(SessionWrite attempt, Principal client) {
        if (attempt.lease() != null && run(attempt.lease(), client) instanceof Failure failure) {
            return failure;
        }
        if (attempt.write() instanceof DeleteRange) {
            budget = ReplayRules.rangeDeleteBudget(limits, featureLevel);
        }
        budget.limitReply(ClientSessionTable.SESSION_BYTES);
        Reply reply = attempt.write() instanceof DeleteRange delete ? delete(delete) : run(attempt.write(), client);
        return sessions.store(attempt, reply);
    }

    /** Until the cluster is live, and behind a fence, another store decides when a lease ends. */
    private Reply passWithoutDeadlines(LeaseTime measured) {
        leases.advance(measured.time(), 0);
        return new LeaseReply(revisions.current(), List.of());
    }

    private Reply change(FollowOperation change) {
        ErrorCode error = follow.execute(change, featureLevel);
        return error == null ? new FollowReply(revisions.current()) : failure(error);
    }

    private Reply change(SetFence change) {
        ErrorCode error = fence.execute(change);
        return error == null ? new FenceReply(revisions.current()) : failure(error);
    }

    private Reply change(AuthOperation change) {
        ErrorCode error = auth.execute(change);
        return error == null ? new AuthReply(revisions.current(), auth.state().revision()) : failure(error);
    }

    private Reply change(QuotaOperation change) {
        ErrorCode error = quotas.execute(change, store);
        return error == null ? new QuotaReply(revisions.current(), quotas.isCounted(change.prefix())) : failure(error);
    }

    private Reply change(ClassOperation change) {
        ErrorCode error = classes.execute(change);
        return error == null ? new ClassReply(revisions.current()) : failure(error);
    }

    @Override
    public Reply put(Put put) {
        VersionInfo before = store.info(put.key());
        ErrorCode error = PutRules.check(put, before, leases);
        if (error != null) {
            return failure(error);
        }
        Version replaced = before != null && (put.prevKv() || put.ignoreValue()) ? store.get(put.key()) : null;
        KeyValue previous = put.prevKv() && replaced != null ? KeyValue.of(put.key(), replaced) : null;
        if (previous != null && !budget.take(previous)) {
            return failure(ErrorCode.REPLY_TOO_LARGE);
        }
        if (put.ignoreValue() && replaced != null && !budget.copy(replaced.value().length)) {
            return failure(ErrorCode.REQUEST_TOO_LARGE);
        }
        byte[] value = put.ignoreValue() && replaced != null ? replaced.value() : put.value();
        long lease = put.ignoreLease() && before != null ? before.lease() : put.lease();
        ErrorCode exceeded = quotas.check(put.key(), before, value.length);
        if (exceeded != null) {
            return failure(exceeded);
        }
        revisions.put(put.key(), before, value, lease);
        return new PutReply(revisions.reached(), previous);
    }

    /** A delete that is not part of a transaction may delete any number of keys. */
    private Reply deleteAlone(DeleteRange delete) {
        budget = ReplayRules.rangeDeleteBudget(limits, featureLevel);
        return delete(delete);
    }

    @Override
    public Reply delete(DeleteRange delete) {
        KeyRange keys = KeyRange.of(delete.key(), delete.rangeEnd());
        List<KeyValue> previous = delete.prevKv() ? previous(keys) : List.of();
        if (previous == null) {
            return failure(ErrorCode.REPLY_TOO_LARGE);
        }
        long deleted = 0;
        VersionCursor cursor = store.range(keys.from(), keys.to());
        while (cursor.next()) {
            if (!budget.examine()) {
                return failure(ErrorCode.TOO_MANY_KEYS);
            }
            revisions.delete(cursor.key());
            deleted++;
        }
        return new DeleteReply(revisions.reached(), deleted, previous);
    }

    /** Returns the keys of a range with their values, or null if they do not fit into the reply. */
    private @Nullable List<KeyValue> previous(KeyRange keys) {
        List<KeyValue> previous = new ArrayList<>();
        VersionCursor cursor = store.range(keys.from(), keys.to());
        while (cursor.next()) {
            KeyValue entry = KeyValue.of(cursor.key(), cursor.version());
            if (!budget.take(entry)) {
                return null;
            }
            previous.add(entry);
        }
        return previous;
    }

    @Override
    public Reply range(Range range) {
        return new RangeReader(store, revisions.reached(), revisions.compacted(), budget).read(range, true);
    }

    @Override
    public long revision() {
        return revisions.reached();
    }

    private Reply txn(Txn txn) {
        TxnPlan plan = TxnPlan.of(store, txn, budget);
        if (plan == null) {
            return failure(ErrorCode.TOO_MANY_KEYS);
        }
        ErrorCode error = plan.checkPuts(store, leases);
        if (error == null) {
            error = plan.checkRanges(revisions.current(), revisions.compacted());
        }
        return error == null ? runAtomically(plan) : failure(error);
    }

    private Reply runAtomically(TxnPlan plan) {
        revisions.mark();
        Reply reply = plan.run(this);
        if (reply instanceof Failure) {
            revisions.rollback();
        }
        return reply;
    }

    private Reply compact(Compact compact) {
        if (compact.revision() <= revisions.compacted()) {
            return failure(ErrorCode.COMPACTED);
        }
        if (compact.revision() > revisions.current()) {
            return failure(ErrorCode.FUTURE_REVISION);
        }
        revisions.compact(compact.revision());
        return new CompactReply(revisions.current());
    }

    private Reply write(TokenWrite write) {
        if (write.token() != revisions.current() + 1) {
            return failure(ErrorCode.TOKEN_CONFLICT);
        }
        VersionInfo before = store.info(write.key());
        if (write.value().length != 0) {
            ErrorCode exceeded = quotas.check(write.key(), before, write.value().length);
            if (exceeded != null) {
                return failure(exceeded);
            }
            revisions.put(write.key(), before, write.value(), 0);
        } else if (before != null) {
            revisions.delete(write.key());
        }
        revisions.advance();
        return new TokenReply(revisions.current());
    }

    private Failure failure(ErrorCode code) {
        return new Failure(code, revisions.current());
    }
}
