package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.Answer;
import dev.paxoskv.node.paxos.message.Message.AskChange;
import dev.paxoskv.node.paxos.message.Message.AskTransfer;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Rejected;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The administrative requests of a node's clients. Each is sent to the leader until it is accepted or rejected. If the
 * receiver is not the leader, the request goes to the next leader. A transfer that is rejected temporarily is retried until
 * its deadline. Without a response, the outcome is unknown, and the configuration's epoch shows it.
 */
final class ClientChanges<R> {
    /** The maximum number of unanswered requests of this node, and the maximum number of other nodes' requests on a leader. */
    private static final int MAX_OPEN = 64;

    private static final Rejected NO_LEADER =
            new Rejected(Reason.NOT_LEADER, "no leader was reached in time: a majority of the voters must be running");

    private final Tuning tuning;
    private final Map<Long, Waiting> waiting = new TreeMap<>();
    private final Map<Long, Remote> remotes = new TreeMap<>();
    private long nextId;

    ClientChanges(Tuning tuning, long firstId) {
        this.tuning = tuning;
        this.nextId = firstId;
    }

    /** The kind of request. */
    private sealed interface Wish {
        record Configure(long expectedEpoch, Change change) implements Wish {}

        record TransferLeadership(MemberId target) implements Wish {}

        /**
         * Whether a rejection is temporary. A change applies to one configuration, so its client must read the new one
         * first. A transfer is wanted in any case.
         */
        default boolean outlasts(Reason reason) {
            boolean passes = reason == Reason.BUSY || reason == Reason.NOT_CAUGHT_UP;
            return reason == Reason.NOT_LEADER || (passes && this instanceof TransferLeadership);
        }
    }

    /** A request of another node, with its number there. */
    record Remote(MemberId member, long request) {}

    private static final class Waiting {
        private final long request;
        private final Wish wish;
        private final long deadline;
        private @Nullable Ballot askedOf;
        private Rejected rejection = NO_LEADER;
        private long notBefore;

        Waiting(long request, Wish wish, long deadline) {
            this.request = request;
            this.wish = wish;
            this.deadline = deadline;
        }
    }

    void change(long request, long expectedEpoch, Change change, long deadline, List<SessionEffect<R>> effects) {
        add(request, new Wish.Configure(expectedEpoch, change), deadline, effects);
    }

    void transfer(long request, MemberId target, long deadline, List<SessionEffect<R>> effects) {
        add(request, new Wish.TransferLeadership(target), deadline, effects);
    }

    private void add(long request, Wish wish, long deadline, List<SessionEffect<R>> effects) {
        if (waiting.size() >= MAX_OPEN) {
            effects.add(new SessionEffect.Changed<>(request, tooMany()));
        } else {
            waiting.put(nextId++, new Waiting(request, wish, deadline));
        }
    }

    private static Rejected tooMany() {
        return new Rejected(Reason.BUSY, "too many administrative requests are pending: retry later");
    }

    /** Whether no client waits. */
    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the requests for this node's own proposer. */
    List<Input> dueHere(Ballot leader, long now) {
        List<Input> due = new ArrayList<>();
        due(leader, now)
                .forEach((id, wish) -> due.add(
                        switch (wish) {
                            case Wish.Configure(long epoch, Change change) ->
                                new Input.ChangeMembers(id, epoch, change);
                            case Wish.TransferLeadership(MemberId target) -> new Input.Transfer(id, target);
                        }));
        return due;
    }

    /** Returns the requests to send to this leader. */
    List<Message> dueAt(Ballot leader, long now) {
        List<Message> due = new ArrayList<>();
        due(leader, now)
                .forEach((id, wish) -> due.add(
                        switch (wish) {
                            case Wish.Configure(long epoch, Change change) -> new AskChange(id, epoch, change);
                            case Wish.TransferLeadership(MemberId target) -> new AskTransfer(id, target);
                        }));
        return due;
    }

    private Map<Long, Wish> due(Ballot leader, long now) {
        Map<Long, Wish> due = new TreeMap<>();
        waiting.forEach((id, open) -> {
            if (open.askedOf == null && now >= open.notBefore) {
                open.askedOf = leader;
                due.put(id, open.wish);
            }
        });
        return due;
    }

    /** Processes a response of this node's proposer or of the leader. */
    void onAnswer(long id, ChangeOutcome outcome, long now, List<SessionEffect<R>> effects) {
        Waiting open = waiting.get(id);
        if (open == null) {
            return;
        }
        if (outcome instanceof Rejected rejection && open.wish.outlasts(rejection.reason())) {
            open.askedOf = null;
            open.rejection = rejection.reason() == Reason.NOT_LEADER ? NO_LEADER : rejection;
            open.notBefore = now + tuning.heartbeatTicks();
            return;
        }
        waiting.remove(id);
        effects.add(new SessionEffect.Changed<>(open.request, outcome));
    }

    void tick(long now, List<SessionEffect<R>> effects) {
        waiting.values().removeIf(open -> {
            if (open.deadline > now) {
                return false;
            }
            ChangeOutcome outcome = open.askedOf == null ? open.rejection : new ChangeOutcome.Unknown();
            effects.add(new SessionEffect.Changed<>(open.request, outcome));
            return true;
        });
    }

    // requests of other nodes, while this one leads

    /** Registers a request of another node under a number of this node; empty if there are too many. */
    @Nullable Long remote(MemberId member, long request) {
        if (remotes.size() >= MAX_OPEN) {
            return null;
        }
        long id = nextId++;
        remotes.put(id, new Remote(member, request));
        return id;
    }

    /** Returns and removes the node behind this number; empty for a request of this node itself. */
    @Nullable Remote takeRemote(long id) {
        return remotes.remove(id);
    }

    static Answer tooMany(long request) {
        return new Answer(request, tooMany());
    }
}
