package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells a member from a copy of its data directory (protocol, "Copies and rollbacks").
 *
 * <p>A member is the process that answers at its address in the configuration, which also holds behind proxies and NAT.
 * While no process answers there, one that was started with this address counts too, because DNS may still have its old IP
 * address. Not thread-safe.
 */
public final class MemberLocations {
    private final Map<MemberId, Answer> answers = new TreeMap<>();

    private record Answer(String address, long process, boolean connected) {}

    /** How the IP address of a process relates to the host of the member's address. */
    public enum Origin {
        /** The host is this IP address. */
        SAME_HOST,
        /** The host is another IP address. */
        OTHER_HOST,
        /** They cannot be compared, for example because the host is a name. */
        UNKNOWN
    }

    /**
     * A process that says that it is a member.
     *
     * @param process its random id
     * @param address the peer address that it was started with; without a host if it does not know it
     */
    public record Claim(MemberId member, long process, String address, Origin origin) {}

    /** A process has answered as this member at its address in the configuration. The connection is open. */
    public void answered(MemberId member, String listed, long process) {
        answers.put(member, new Answer(listed, process, true));
    }

    /** The connection to a member has ended. */
    public void disconnected(MemberId member) {
        answers.computeIfPresent(member, (_, last) -> new Answer(last.address(), last.process(), false));
    }

    /** Forgets all other members. */
    public void retain(Collection<MemberId> members) {
        answers.keySet().retainAll(members);
    }

    /** Whether a process is the member that has this address in the configuration. */
    public boolean isMember(Claim claim, String listed) {
        Answer answer = answers.get(claim.member());
        if (answer == null || !answer.address().equals(listed)) {
            return wasStartedAt(claim, listed);
        }
        return answer.process() == claim.process() || (!answer.connected() && wasStartedAt(claim, listed));
    }

    /** Whether another process than this one is connected as the member. */
    public boolean isOccupied(MemberId member, long process) {
        Answer answer = answers.get(member);
        return answer != null && answer.connected() && answer.process() != process;
    }

    private static boolean wasStartedAt(Claim claim, String listed) {
        boolean same = ListedPeer.same(claim.address(), listed);
        return switch (claim.origin()) {
            case SAME_HOST -> same || claim.address().equals(":" + ListedPeer.port(listed));
            case OTHER_HOST -> false;
            case UNKNOWN -> same;
        };
    }
}
