package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status of a node at one moment.
 *
 * @param state the state of the node
 * @param detail what it is waiting for, or why it stopped; empty while it serves linearizable requests
 * @param member this node's member id
 * @param name its name
 * @param genesis the genesis of its cluster, if there is one
 * @param role its role
 * @param leader the ballot of the leader that it follows; {@link Ballot#ZERO} for none
 * @param promised its promise
 * @param commitIndex the last log index that it knows to be committed, with all before it
 * @param appliedIndex the last applied log index
 * @param revision the revision of its store
 * @param members the members of the configuration in force, by id; none before the cluster is formed
 * @param sessionOpen whether the node can send writes
 * @param pendingWrites the number of writes of its clients without a result
 * @param pendingReads the number of unconfirmed reads of its clients
 * @param storedBytes the size of its data directory
 * @param space the space for its data
 * @param verdict whether it may serve
 * @param fence the id of the fence that an administrator has set; 0 for none
 * @param detailCode the code of the detail; null if it has none
 */
public record NodeStatus(
        State state,
        String detail,
        MemberId member,
        String name,
        Optional<Genesis> genesis,
        Role role,
        Ballot leader,
        Ballot promised,
        long commitIndex,
        long appliedIndex,
        long revision,
        List<Member> members,
        boolean sessionOpen,
        int pendingWrites,
        int pendingReads,
        long storedBytes,
        SpaceStatus space,
        Verdict verdict,
        long fence,
        @Nullable DetailCode detailCode) {
    /** Creates the status of a node against which nothing is known. */
    public NodeStatus(
            State state,
            String detail,
            MemberId member,
            String name,
            Optional<Genesis> genesis,
            Role role,
            Ballot leader,
            Ballot promised,
            long commitIndex,
            long appliedIndex,
            long revision,
            List<Member> members,
            boolean sessionOpen,
            int pendingWrites,
            int pendingReads,
            long storedBytes,
            SpaceStatus space) {
        this(
                state,
                detail,
                member,
                name,
                genesis,
                role,
                leader,
                promised,
                commitIndex,
                appliedIndex,
                revision,
                members,
                sessionOpen,
                pendingWrites,
                pendingReads,
                storedBytes,
                space,
                Verdict.IN,
                0,
                null);
    }

    /** Whether this node can serve linearizable requests now, as far as it knows. */
    public boolean isReady() {
        return state == State.SERVING
                && detail.isEmpty()
                && sessionOpen
                && !leader.equals(Ballot.ZERO)
                && space.state() != SpaceStatus.State.STALLED;
    }

    /** Returns this status with a reason why the node serves no linearizable requests. */
    public NodeStatus withDetail(String reason) {
        return with(reason, verdict, fence);
    }

    /** Returns this status with the id of a fence; 0 for none. */
    public NodeStatus withFence(long id) {
        return id == fence ? this : with(detail, verdict, id);
    }

    /** Returns this status under a verdict. A node that is out names no leader, because it may lead a cluster of its own. */
    public NodeStatus under(Verdict current) {
        Exclusion exclusion = current.exclusion();
        return with(exclusion == null || state == State.FAILED ? detail : exclusion.text(), current, fence);
    }

    private NodeStatus with(String reason, Verdict current, long fenceId) {
        // after a restart, the verdict knows of a removal before the replica does
        Exclusion out = current.exclusion();
        boolean retired =
                state == State.SERVING && out != null && out.cause() == Exclusion.Cause.REMOVED && out.isFinal();
        return new NodeStatus(
                retired ? State.REMOVED : state,
                reason,
                member,
                name,
                genesis,
                current.isOut() ? Role.FOLLOWER : role,
                current.isOut() ? Ballot.ZERO : leader,
                promised,
                commitIndex,
                appliedIndex,
                revision,
                members,
                sessionOpen,
                pendingWrites,
                pendingReads,
                storedBytes,
                space,
                current,
                fenceId,
                reason.equals(detail) ? detailCode : null);
    }

    /** Why this node is out, as a word for programs; empty if it is not. */
    public Optional<String> exclusionCause() {
        return Optional.ofNullable(verdict.exclusion())
                .map(out -> out.cause().name().toLowerCase(Locale.ROOT));
    }

    /** Whether this node serves at least stale reads. */
    public boolean serves() {
        return state == State.SERVING && !verdict.isOut();
    }

    /** Whether the data of this node is damaged, or is in doubt because it differs from that of a member. */
    public boolean isCorrupt() {
        return state == State.REPAIRING || corruptMembers().contains(member);
    }

    /** See {@link Verdict#corrupt}. */
    public List<MemberId> corruptMembers() {
        return verdict.corrupt(member);
    }

    /** Returns the leader, if the members include one. */
    public Optional<Member> leaderMember() {
        return members.stream()
                .filter(each -> each.id().equals(leader.member()))
                .findFirst();
    }

    /** The state of a node. */
    public enum State {
        /** It is opening or loading its data. */
        STARTING,
        /** It has no cluster yet, or must not join the one that it found. */
        UNFORMED,
        /** It is a member of its cluster and serves at least stale reads, unless its verdict forbids that. */
        SERVING,
        /**
         * It is a member of its cluster, but its data is damaged. It serves no reads and writes until it has a copy
         * from another member.
         */
        REPAIRING,
        /** It was removed from its cluster; its data is kept. */
        REMOVED,
        /** It is shutting down. */
        STOPPING,
        /** It has met a fatal error; the process ends. */
        FAILED
    }
}
