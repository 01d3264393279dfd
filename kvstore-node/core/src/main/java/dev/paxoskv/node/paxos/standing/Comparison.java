package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out which members have the same history as this one (protocol, "Different data"). Not thread-safe. */
public final class Comparison {
    /** The limit for the digests of a peer that wait for their slots. The earliest are kept. */
    private static final int MAX_AHEAD = 64;

    private final Digests own;
    private final Map<MemberId, Peer> peers = new TreeMap<>();

    /**
     * What outlives a process.
     *
     * @param completeAfter the digests have each turn after this slot
     * @param differences the first slot at which each member was found different
     */
    public record State(List<Digest> digests, long completeAfter, SortedMap<MemberId, Long> differences) {}

    private final class Peer {
        final NavigableMap<Long, Digest> ahead = new TreeMap<>();
        long agreesUpTo;
        long differsAt;

        /** The waiting digests up to this slot are of a connection that has ended. They can show only a difference. */
        long discountedUpTo;

        void heard(Digest theirs) {
            long slot = theirs.slot();
            if (own.contradict(theirs)) {
                differs(slot);
            } else if (own.at(slot).isPresent()) {
                agreesUpTo = Math.max(agreesUpTo, slot);
                differsAt = slot >= differsAt ? 0 : differsAt;
            } else if (slot > own.applied()) {
                ahead.put(slot, theirs);
                if (ahead.size() > MAX_AHEAD) {
                    ahead.pollLastEntry();
                }
            }
        }

        private void differs(long slot) {
            if (differsAt == 0 || slot < differsAt) {
                agreesUpTo = 0;
                differsAt = slot;
                own.at(slot).ifPresent(own::anchor);
            }
        }

        void reached(long slot) {
            while (!ahead.isEmpty() && ahead.firstKey() <= slot) {
                Digest theirs = ahead.pollFirstEntry().getValue();
                if (theirs.slot() > discountedUpTo || own.contradict(theirs)) {
                    heard(theirs);
                }
            }
        }
    }

    Comparison(State saved) {
        own = new Digests(saved.digests(), saved.completeAfter());
        saved.differences().forEach((member, slot) -> peer(member).differsAt = slot);
    }

    State state() {
        SortedMap<MemberId, Long> differences = new TreeMap<>();
        differing().forEach(member -> differences.put(member, peer(member).differsAt));
        return new State(own.toSave(), own.completeAfter(), differences);
    }

    /** This member has applied the next slot. Call it before clients can see that state. */
    public void applied(Digest digest, boolean isNoOp) {
        add(digest, isNoOp ? Digests.Kind.NO_OP : Digests.Kind.OTHER);
    }

    /** The same for a state from the disk or from another member. */
    public void loaded(Digest digest) {
        if (digest.slot() > 0) {
            add(digest, Digests.Kind.UNKNOWN);
        }
    }

    private void add(Digest digest, Digests.Kind kind) {
        own.add(digest, kind);
        for (Peer peer : peers.values()) {
            peer.reached(digest.slot());
        }
    }

    /** Receives digests from a process that is known to be this member. */
    public void heard(MemberId member, List<Digest> digests) {
        digests.forEach(peer(member)::heard);
    }

    /** A member is gone, and may return with other data. */
    void discount(MemberId member) {
        Peer peer = peers.get(member);
        if (peer != null) {
            peer.agreesUpTo = 0;
            peer.discountedUpTo = peer.ahead.isEmpty() ? 0 : peer.ahead.lastKey();
        }
    }

    /** Whether the digests of a stranger are of another history. That is no evidence. */
    public boolean contradicts(List<Digest> digests) {
        return digests.stream().anyMatch(own::contradict);
    }

    /** The digest for each batch of messages. */
    public Digest newest() {
        return own.newest();
    }

    /** The digests for a handshake or a probe. They let the member see a difference that this one has found. */
    public List<Digest> offer(MemberId member) {
        Peer peer = peers.get(member);
        if (peer == null || peer.differsAt == 0) {
            return own.summary().toList();
        }
        // of a turn that this history lacks, it is only known that its hash is another one
        Digest disputed = own.at(peer.differsAt).orElse(new Digest(peer.differsAt, 0));
        return Stream.concat(Stream.of(disputed), own.summary()).toList();
    }

    void forget(Collection<MemberId> removed) {
        removed.forEach(peers::remove);
    }

    /** The slot up to which all known differences have shown; 0 if there is none. */
    long disputedSlot() {
        long slot = 0;
        for (Peer peer : peers.values()) {
            slot = Math.max(slot, peer.differsAt);
        }
        return slot;
    }

    List<MemberId> differing() {
        return disputedSlot() == 0 ? List.of() : members(peer -> peer.differsAt > 0);
    }

    /** The members that are on this one's side in all differences. */
    List<MemberId> confirming() {
        long disputed = disputedSlot();
        return members(peer -> peer.agreesUpTo >= disputed);
    }

    private List<MemberId> members(Predicate<Peer> wanted) {
        return peers.keySet().stream()
                .filter(member -> wanted.test(peer(member)))
                .toList();
    }

    private Peer peer(MemberId member) {
        return peers.computeIfAbsent(member, _ -> new Peer());
    }
}
