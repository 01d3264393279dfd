package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that a member recovers from its disk.
 *
 * @param promised its promise; {@link Ballot#ZERO} if there is none
 * @param chosenUpTo every slot up to here is known to be chosen; 0 for none
 * @param truncatedUpTo the last slot that the log no longer has; 0 for none
 * @param accepted the entries that it accepted above {@code chosenUpTo}, by slot
 * @param configurations the configuration commands chosen up to {@code chosenUpTo}, by slot, without the genesis
 * @param faulty slots above {@code chosenUpTo} with an accepted value that the disk can no longer read
 */
public record Recovered(
        Ballot promised,
        long chosenUpTo,
        long truncatedUpTo,
        List<AcceptedEntry> accepted,
        SortedMap<Long, Configuration> configurations,
        List<Long> faulty) {

    /** Creates the state of a member without damage. */
    public Recovered(
            Ballot promised,
            long chosenUpTo,
            long truncatedUpTo,
            List<AcceptedEntry> accepted,
            SortedMap<Long, Configuration> configurations) {
        this(promised, chosenUpTo, truncatedUpTo, accepted, configurations, List.of());
    }

    /** The state of a new member. */
    public static Recovered nothing() {
        return new Recovered(Ballot.ZERO, 0, 0, List.of(), new TreeMap<>());
    }

    /**
     * Returns the same state, with all slots up to this one chosen. The applied state may be ahead of the log's record
     * of the chosen prefix. The prefix ends before a slot that the disk cannot read: its chosen value, perhaps a
     * configuration, must be learned again.
     *
     * @param slot the last applied slot
     */
    public Recovered chosenUpToAtLeast(long slot) {
        long known = faulty.stream().mapToLong(at -> at - 1).reduce(slot, Math::min);
        if (known <= chosenUpTo) {
            return this;
        }
        List<AcceptedEntry> above =
                accepted.stream().filter(entry -> entry.slot() > known).toList();
        SortedMap<Long, Configuration> chosen = new TreeMap<>(configurations);
        for (AcceptedEntry entry : accepted) {
            // applied, so the value in the log is the chosen one
            if (entry.slot() <= known && entry.entry() instanceof Entry.Reconfiguration(Configuration configuration)) {
                chosen.put(entry.slot(), configuration);
            }
        }
        return new Recovered(promised, known, truncatedUpTo, above, chosen, faulty);
    }
}
