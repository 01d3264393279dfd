package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Outcome.Applied;
import dev.paxoskv.node.statemachine.command.Outcome.Reason;
import dev.paxoskv.node.statemachine.command.Outcome.Rejected;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.ReplayRules;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.SessionReply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.session.Session;
import dev.paxoskv.node.statemachine.session.SessionTable;
import dev.paxoskv.node.statemachine.store.RevisionHash;
import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine: applies the commands of the log, in order, to a {@link StateStore}. It is deterministic: the
 * same commands and {@link Limits} produce the same outcomes and the same {@link #stateHash()} on every member.
 *
 * <p>One thread, the writer, calls everything except {@link #view()} and {@link #appliedSlot()}, which are thread-safe.
 * Except for invalid arguments, exceptions come from the storage engine and are fatal for the node.
 *
 * <p>The writer calls {@link #apply} for the commands of each slot, {@link #finishSlot} after one or more slots, and
 * {@link #compactStep} regularly. It calls {@link #saveMeta()} before the engine's checkpoint, with every applied slot
 * finished. A state machine that is later created on the store continues exactly from that checkpoint.
 *
 * <p>Exactly once: a command is identified by its session and its sequence. The reply of every command at or above its
 * session's mark is kept. Applying such a command again returns the kept reply and changes nothing. See
 * {@link Outcome.Reason} for rejected commands.
 */
public final class StateMachine {

    private final StateStore store;
    private final Limits limits;
    private final StateHash chain;
    private final Revisions revisions;
    private final CommandExecutor executor;
    private final SessionTable sessions;
    private final LeaseTable leases = new LeaseTable();
    private final AuthTable auth = new AuthTable();
    private final QuotaTable quotas = new QuotaTable();
    private final ClassTable classes = new ClassTable();
    private final FollowCommands follow;
    private final Fence fence;
    private final SavedState saved;
    private volatile ReadView published;

    /**
     * Creates a state machine with the saved state of the store; a new one at revision 1 if there is none.
     *
     * @throws IllegalStateException if the saved state cannot be read
     */
    public StateMachine(StateStore store, Limits limits) {
        this.store = store;
        this.limits = limits;
        chain = new StateHash(limits.fingerprint());
        revisions = new Revisions(store, chain, leases, quotas);
        follow = new FollowCommands(store, revisions, leases, auth, chain);
        fence = new Fence(leases, chain);
        executor = new CommandExecutor(store, revisions, leases, auth, quotas, classes, follow, fence, limits);
        sessions = new SessionTable(limits);
        saved = new SavedState(store, revisions, chain, sessions, leases, auth, quotas, classes, follow, fence);
        published = viewAt(saved.restore());
    }

    /**
     * Applies a command.
     *
     * @param session the session that the command belongs to, or that it opens
     * @param sequence the command's number in its session, from 0
     * @param lowWaterMark the lowest sequence of the session whose reply the sender still needs; at most {@code sequence}
     * @return the reply, or the reason for a rejection
     */
    public Outcome apply(long session, long sequence, long lowWaterMark, Operation operation) {
        Outcome outcome = operation instanceof OpenSession open
                ? open(session, open)
                : applyOnce(session, sequence, lowWaterMark, operation);
        chain.add(session).add(sequence).add(digest(outcome));
        return outcome;
    }

    private Outcome open(long id, OpenSession open) {
        boolean repeated = sessions.isOpen(id, open);
        @Nullable Reason rejection = repeated ? null : sessions.open(id, open);
        if (rejection != null) {
            return new Rejected(rejection);
        }
        return new Applied(new SessionReply(revisions.current(), id, open.memberId(), open.incarnation()), repeated);
    }

    private Outcome applyOnce(long id, long sequence, long lowWaterMark, Operation operation) {
        Session session = sessions.find(id);
        if (session == null) {
            return new Rejected(Reason.UNKNOWN_SESSION);
        }
        long settled = Math.max(lowWaterMark, session.lowWaterMark());
        if (sequence < settled) {
            return new Rejected(Reason.BELOW_MARK);
        }
        if (sequence - settled >= limits.maxKeptReplies()) {
            return new Rejected(Reason.BEYOND_WINDOW);
        }
        session.raiseLowWaterMark(settled);
        Reply kept = session.reply(sequence);
        if (kept != null) {
            return new Applied(kept, true);
        }
        Reply reply = run(session, operation);
        session.keep(sequence, reply);
        return new Applied(reply, false);
    }

    /**
     * If a session has too many replies, its commands fail instead of being rejected. The failure is kept, so a later copy
     * of the command in the log cannot be applied after the client was told that it failed.
     */
    private Reply run(Session session, Operation operation) {
        return session.keptBytes() >= ReplayRules.keptReplyLimit(limits, executor.featureLevel())
                ? new Reply.Failure(ErrorCode.TOO_MANY_REQUESTS, revisions.current())
                : executor.execute(operation);
    }

    /**
     * Revokes some leases outside the log, for the state of a new cluster that has no other member yet.
     *
     * @return whether leases are left
     */
    public boolean revokeSomeLeases() {
        new LeaseCommands(revisions, leases).revokeSome();
        return leases.size() > 0;
    }

    /** The revision after the last command, even if its slot is not finished. */
    public long revision() {
        return revisions.current();
    }

    /**
     * Records the time of a batch, after its commands: see {@link RevisionTimes#after}.
     *
     * @param before the {@link #revision()} before its commands
     */
    public void date(long before, long millis, long jumpMillis) {
        revisions.date(before, millis, jumpMillis);
        chain.add(millis).add(jumpMillis);
    }

    /**
     * Processes a configuration of the cluster in the log: ends the sessions of removed members, which can never open
     * another one. Belongs to a slot of the log, like commands. Ignores a configuration whose epoch is not above that of the
     * last one.
     *
     * @param epoch the configuration's epoch
     * @param removed all removed members that it lists; others are forgotten
     * @return whether the configuration is valid
     */
    public boolean reconfigured(long epoch, Collection<Long> removed) {
        if (epoch <= sessions.epoch()) {
            return false;
        }
        sessions.reconfigured(epoch, removed);
        chain.add(epoch);
        for (long member : removed) {
            chain.add(member);
        }
        return true;
    }

    /**
     * Sets the feature level of the cluster, which determines the limits for commands. The caller sets it after a start, and
     * at the slot of the configuration that changes it. So all members apply the same limits at the same slot.
     */
    public void featureLevel(int level) {
        executor.featureLevel(level);
    }

    private static long digest(Outcome outcome) {
        return switch (outcome) {
            case Applied(LeaseReply reply, boolean repeated) ->
                31 * (reply.revision() * 2 + (repeated ? 1 : 0)) + reply.ttls().hashCode();
            case Applied(AuthReply reply, boolean repeated) ->
                31 * (reply.revision() * 2 + (repeated ? 1 : 0)) + reply.authRevision();
            case Applied(StoredReply reply, boolean repeated) ->
                31 * (reply.revision() * 2 + (repeated ? 1 : 0))
                        + digest(new Applied(reply.result(), reply.repeated()));
            case Applied(Reply reply, boolean repeated) -> reply.revision() * 2 + (repeated ? 1 : 0);
            case Rejected(Reason reason) -> ~(long) reason.name().hashCode();
        };
    }

    /**
     * Publishes the state after all commands up to a slot. One call for several slots is sufficient.
     *
     * @throws IllegalArgumentException if a later slot was finished before
     */
    public void finishSlot(long slot) {
        if (slot < appliedSlot()) {
            throw new IllegalArgumentException("log index " + slot + " is before the applied index " + appliedSlot());
        }
        assert revisions.current() >= published.revision() : "the revision fell to " + revisions.current();
        published = viewAt(slot);
    }

    private ReadView viewAt(long slot) {
        leases.publish(revisions.current());
        return new ReadView(
                store,
                store.publish(revisions.compacted(), revisions.oldest()),
                leases,
                auth.state(),
                quotas,
                classes.state(),
                follow.state(),
                fence.id(),
                Principal.NODE,
                limits,
                revisions.current(),
                revisions.compacted(),
                revisions.times(),
                new ReadView.Local(
                        revisions.authors(), revisions.kept(), revisions.kept().after()),
                slot);
    }

    /**
     * Lets compactions free only the changes up to a revision, because the undo history lacks the later ones. It never goes
     * back, and begins at the compacted revision. Every applied slot must be finished.
     *
     * @param recorded null to keep nothing for that history
     * @return whether compaction can free more now
     */
    public boolean keepChangesAfter(@Nullable Long recorded) {
        long before = revisions.kept().after();
        long least = before == KeptRevisions.NONE ? Math.max(1, revisions.compacted()) : before;
        long after = recorded == null ? KeptRevisions.NONE : Math.clamp(recorded, least, revisions.current());
        if (after == before) {
            return false;
        }
        revisions.keepAfter(after);
        published = viewAt(appliedSlot());
        return before < revisions.compacted();
    }

    /** The last finished slot; 0 for none. */
    public long appliedSlot() {
        return published.appliedSlot();
    }

    /** Returns the incarnation of a member's session, the highest it ever had; 0 if it never had one. */
    public long incarnation(long memberId) {
        return sessions.incarnation(memberId);
    }

    /** Returns the kept replies of a session's commands, by sequence; null if the session is not open. */
    public @Nullable NavigableMap<Long, Reply> kept(long session) {
        Session open = sessions.find(session);
        if (open == null) {
            return null;
        }
        NavigableMap<Long, Reply> replies = new TreeMap<>();
        for (long sequence = open.lowWaterMark(); replies.size() < open.kept(); sequence++) {
            Reply reply = open.reply(sequence);
            if (reply != null) {
                replies.put(sequence, reply);
            }
        }
        return replies;
    }

    /** The state after the last finished slot. */
    public ReadView view() {
        return published;
    }

    /**
     * Frees a part of the space of compacted versions. Compaction itself takes effect immediately.
     *
     * @param maxVersions the maximum number of versions to examine
     * @return whether there is more to free now
     */
    public boolean compactStep(int maxVersions) {
        if (maxVersions <= 0) {
            throw new IllegalArgumentException("maxVersions must be positive (got " + maxVersions + ")");
        }
        boolean shrunk = leases.shrink();
        return store.compact(maxVersions) || shrunk;
    }

    /**
     * Frees the memory of the leases for those of a state that replaces this one. From now on, a read of leases throws a
     * {@code DamagedStateException}, and this state machine must not be written or saved.
     */
    public void discardLeases() {
        leases.discard();
    }

    /** Writes everything but the versions to the store's meta entries, for the checkpoint that follows. */
    public void saveMeta() {
        saved.save(appliedSlot());
    }

    /**
     * Captures the complete state, with every applied slot finished. Later commands do not affect it. The cost is that of
     * {@link #saveMeta()}, however large the state is. The caller must close it.
     */
    public CapturedState capture() {
        return new CapturedState(
                store.pin(),
                saved.counters(appliedSlot()),
                saved.tables(),
                revisions.authors().encode(),
                appliedSlot(),
                revisions.current(),
                Math.max(0, revisions.compacted()));
    }

    /**
     * A hash over everything that was ever applied, command by command and change by change. It is equal on two members that
     * applied the same prefix of the log, and different from the first difference on. Reading it costs nothing.
     */
    public long chainHash() {
        return chain.value();
    }

    /**
     * A hash over the whole state, including sessions. It is equal on all members that applied the same prefix of the log,
     * regardless of their engine and the progress of their compaction. Reads the whole state.
     */
    public long stateHash() {
        return new StateHash(RevisionHash.of(store, revisions.current(), revisions.compacted()))
                .add(saved.sortedTables())
                .add(chain.value())
                .value();
    }
}
