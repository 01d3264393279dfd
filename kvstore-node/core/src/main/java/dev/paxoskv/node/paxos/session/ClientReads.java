package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionEffect.Failure;
import dev.paxoskv.node.paxos.session.SessionInput.Read;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The linearizable reads of a node's clients. Each waits for a read index that the leader took after the read arrived, and
 * then until this node has applied it.
 *
 * <p>Reads that arrive while a request for an index is pending share the next one. Request numbers start at a random number,
 * so that responses to an earlier process of this node are recognized and ignored.
 */
final class ClientReads<R> {
    /** More than a cluster has members. */
    private static final int MOST_RELAYED = 1024;

    private final Tuning tuning;
    private final Map<Long, Remote> remotes = new HashMap<>();
    private final ArrayDeque<Waiting> arrived = new ArrayDeque<>();
    private final ArrayDeque<Confirmed> confirmed = new ArrayDeque<>();

    /** The last request of each member for which this node relays, until it has asked for their index. */
    private final Map<MemberId, Long> relayed = new TreeMap<>();

    private @Nullable Request underWay;
    private long nextId;
    private long applied;
    private int size;

    ClientReads(Tuning tuning, long firstId, long applied) {
        this.tuning = tuning;
        this.nextId = firstId;
        this.applied = applied;
    }

    int size() {
        return size;
    }

    /** Whether nothing waits. A request for an index can outlast its reads. */
    boolean isIdle() {
        return size == 0 && underWay == null && relayed.isEmpty();
    }

    void add(List<Read> reads, boolean obstructed, long now, List<SessionEffect<R>> effects) {
        for (Read read : reads) {
            if (obstructed && read.movable()) {
                effects.add(new SessionEffect.ReadFailed<>(read.request(), Failure.SENT_BACK));
            } else if (size >= tuning.pendingReads()) {
                effects.add(new SessionEffect.ReadFailed<>(read.request(), Failure.OVERLOADED));
            } else {
                size++;
                arrived.addLast(new Waiting(read.request(), now + read.deadlineTicks(), read.movable()));
            }
        }
    }

    /** Another member's request waits for the next index like a read, because the current one may be from before its reads. */
    void relay(MemberId member, long request) {
        if (relayed.size() < MOST_RELAYED) {
            relayed.put(member, request);
        }
    }

    /** Makes the pending request due. */
    void askAgain() {
        if (underWay != null) {
            underWay.askedOf = null;
        }
    }

    /** Returns the requests for this node's own proposer. */
    List<Long> dueHere(long now) {
        return dueAt(Ballot.ZERO, now);
    }

    /** Returns the requests to send to this leader: the pending one again, or one for all reads that have arrived. */
    List<Long> dueAt(Ballot leader, long now) {
        Request request = underWay;
        if (request == null) {
            if (arrived.isEmpty() && relayed.isEmpty()) {
                return List.of();
            }
            request = new Request(nextId++, List.copyOf(arrived), new TreeMap<>(relayed));
            arrived.clear();
            relayed.clear();
            underWay = request;
        } else if (leader.equals(request.askedOf) && now < request.askAgainAt) {
            return List.of();
        }
        request.askedOf = leader;
        request.askAgainAt = now + tuning.resendTicks();
        return List.of(request.id);
    }

    /** Processes the leader's response; ignores responses to earlier requests, and duplicates. Returns the relayed requests that it answers. */
    Map<MemberId, Long> onIndex(long id, long index, List<SessionEffect<R>> effects) {
        Request request = underWay;
        if (request == null || request.id != id) {
            return Collections.emptyMap();
        }
        underWay = null;
        confirmed.addLast(new Confirmed(index, request.reads));
        release(effects);
        return request.relayed;
    }

    /** Rejected; retried with the next leader. */
    void onRejected(long id, long now) {
        Request request = underWay;
        if (request != null && request.id == id) {
            request.askAgainAt = Math.min(request.askAgainAt, now + 1);
        }
    }

    void onApplied(long slot, List<SessionEffect<R>> effects) {
        applied = slot;
        release(effects);
    }

    /** The indexes of a node's requests may not be ascending, because an old leader may have responded, so each is checked. */
    private void release(List<SessionEffect<R>> effects) {
        for (Iterator<Confirmed> each = confirmed.iterator(); each.hasNext(); ) {
            Confirmed batch = each.next();
            if (batch.index <= applied) {
                each.remove();
                size -= batch.reads.size();
                batch.reads.forEach(read -> effects.add(new SessionEffect.ReadReady<>(read.request)));
            }
        }
    }

    void tick(long now, List<SessionEffect<R>> effects) {
        fail(read -> read.deadline <= now, Failure.NO_LEADER, effects);
    }

    /** Returns the movable reads to their clients. */
    void sendBack(List<SessionEffect<R>> effects) {
        fail(Waiting::movable, Failure.SENT_BACK, effects);
    }

    private void fail(Predicate<Waiting> fails, Failure failure, List<SessionEffect<R>> effects) {
        remove(arrived.iterator(), fails, failure, effects);
        Request request = underWay;
        if (request != null) {
            request.reads = without(request.reads, fails, failure, effects);
        }
        for (Confirmed batch : confirmed) {
            batch.reads = without(batch.reads, fails, failure, effects);
        }
        confirmed.removeIf(batch -> batch.reads.isEmpty());
    }

    private List<Waiting> without(
            List<Waiting> reads, Predicate<Waiting> fails, Failure failure, List<SessionEffect<R>> effects) {
        if (reads.stream().noneMatch(fails)) {
            return reads;
        }
        List<Waiting> rest = new ArrayList<>(reads);
        remove(rest.iterator(), fails, failure, effects);
        return rest;
    }

    private void remove(
            Iterator<Waiting> reads, Predicate<Waiting> fails, Failure failure, List<SessionEffect<R>> effects) {
        while (reads.hasNext()) {
            Waiting read = reads.next();
            if (fails.test(read)) {
                reads.remove();
                size--;
                effects.add(new SessionEffect.ReadFailed<>(read.request, failure));
            }
        }
    }

    // requests of other nodes, while this one leads

    /** Registers a request of another node. Returns its number for this node's proposer. */
    long remote(MemberId member, long request) {
        long id = nextId++;
        remotes.put(id, new Remote(member, request));
        return id;
    }

    /** Returns and removes the node behind this number; empty for a request of this node itself. */
    @Nullable Remote takeRemote(long id) {
        return remotes.remove(id);
    }

    /**
     * A request of another node.
     *
     * @param member the node
     * @param request its number there
     */
    record Remote(MemberId member, long request) {}

    private record Waiting(long request, long deadline, boolean movable) {}

    private static final class Request {
        private final long id;
        private final Map<MemberId, Long> relayed;
        private List<Waiting> reads;
        private @Nullable Ballot askedOf;
        private long askAgainAt;

        Request(long id, List<Waiting> reads, Map<MemberId, Long> relayed) {
            this.id = id;
            this.relayed = relayed;
            this.reads = reads;
        }
    }

    private static final class Confirmed {
        private final long index;
        private List<Waiting> reads;

        Confirmed(long index, List<Waiting> reads) {
            this.index = index;
            this.reads = reads;
        }
    }
}
