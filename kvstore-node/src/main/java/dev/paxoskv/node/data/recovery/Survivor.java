package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * The data of a cluster without quorum in a member's directory.
 *
 * @param genesis the genesis of the cluster
 * @param member the member
 * @param configuration the newest configuration that it knows to be chosen
 * @param chosenUpTo the last slot that it knows to be chosen
 * @param goesOnTo the last slot that a new cluster can continue from: chosen, or accepted without a gap after the chosen
 *     prefix
 * @param lastSlot the last slot of its log; entries above {@code goesOnTo} follow a gap or a damaged entry
 */
public record Survivor(
        Genesis genesis, MemberId member, Configuration configuration, long chosenUpTo, long goesOnTo, long lastSlot) {

    private static final int PAGE_BYTES = 1 << 20;

    /**
     * Describes a member's data.
     *
     * @param recovered what the log recovers, with all applied slots chosen
     * @param applied the last slot of the state
     */
    static Survivor of(Genesis genesis, MemberId member, Recovered recovered, LogReader log, long applied) {
        return new Survivor(
                genesis,
                member,
                Configurations.of(genesis, recovered.configurations()).latest(),
                recovered.chosenUpTo(),
                endOfRun(log, applied),
                Math.max(log.lastSlot(), applied));
    }

    /** Returns the last slot before the first gap above the applied slots. */
    private static long endOfRun(LogReader log, long applied) {
        long last = applied;
        while (true) {
            List<AcceptedEntry> page = log.read(last + 1, PAGE_BYTES, log.lastSlot());
            if (page.isEmpty()) {
                return last;
            }
            last = page.getLast().slot();
        }
    }

    /** Returns the name and addresses of this member, if the configuration lists it. */
    public Optional<FirstMember> founder() {
        return configuration
                .member(member)
                .or(() -> genesis.configuration().member(member))
                .filter(Member::isStarted)
                .map(FirstMember::like);
    }

    /** Whether a member has this peer address, so that the others call it. */
    public boolean hasMemberAt(String address) {
        return configuration.members().stream().anyMatch(each -> ListedPeer.same(each.peerAddress(), address));
    }

    /** Whether the configuration has this member with this peer address. */
    public boolean isListedAt(String address) {
        return configuration
                .member(member)
                .filter(own -> ListedPeer.same(own.peerAddress(), address))
                .isPresent();
    }

    /** Whether this member was removed according to the configuration: then it lacks later writes. */
    public boolean wasRemoved() {
        return configuration.isRemoved(member);
    }
}
