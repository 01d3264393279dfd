package dev.paxoskv.node.paxos.model;

import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which configuration is in force for which slot: Lamport's alpha window (<em>Reconfiguring a State Machine</em>, section
 * 2).
 *
 * <p>C(s), the configuration in force for slot s, is the last configuration command at slots up to s - alpha. The genesis
 * counts as slot 0 and is in force for all slots up to alpha. So C(s) is known as soon as all slots up to s - alpha are
 * known to be chosen. A leader can therefore have alpha slots in flight.
 *
 * <p>Not thread-safe.
 */
public final class Configurations {
    private final int alpha;
    private final NavigableMap<Long, Configuration> bySlot = new TreeMap<>();
    private SortedSet<MemberId> activeMembers = new TreeSet<>();
    private long activeMembersFrom;

    /** Creates the configurations of a new cluster: only its genesis. */
    public Configurations(Genesis genesis) {
        this.alpha = genesis.alpha();
        bySlot.put(0L, genesis.configuration());
    }

    /**
     * Creates the configurations from the genesis and later commands.
     *
     * @param genesis the genesis of the cluster
     * @param commands the configuration commands of the log, by slot; void ones may be among them
     */
    public static Configurations of(Genesis genesis, SortedMap<Long, Configuration> commands) {
        Configurations configurations = new Configurations(genesis);
        commands.forEach(configurations::chosen);
        return configurations;
    }

    /** The window, in slots. */
    public int alpha() {
        return alpha;
    }

    /**
     * Adds a configuration command that was chosen at this slot. Call it in ascending order of slots.
     *
     * <p>A command is void, on all members alike, if its epoch is not above that of the previous configuration. This happens
     * when two leaders create the next configuration of the same one, because the second did not know the first's. Only the
     * first of the two in the log is valid.
     *
     * @return whether the command is valid
     */
    public boolean chosen(long slot, Configuration configuration) {
        if (configuration.epoch() <= latest().epoch()) {
            return false;
        }
        activeMembers = new TreeSet<>();
        bySlot.put(slot, configuration);
        return true;
    }

    /** Returns C(slot), if all slots up to {@code slot - alpha} are known to be chosen. */
    public Configuration governing(long slot) {
        Map.Entry<Long, Configuration> last = bySlot.floorEntry(Math.max(0, slot - alpha));
        return last.getValue();
    }

    /** The last known configuration; the genesis if there is no other. */
    public Configuration latest() {
        return bySlot.lastEntry().getValue();
    }

    /** The slot of {@link #latest()}; 0 for the genesis. */
    public long latestSlot() {
        return bySlot.lastKey();
    }

    /** The last slot for which the configuration before {@link #latest()} is in force; 0 if there is none. */
    public long lastSlotOfPreviousConfiguration() {
        return latestSlot() == 0 ? 0 : latestSlot() + alpha - 1;
    }

    /**
     * Returns C(slot) if it is settled, else the previous one. A configuration is only created when the previous one is
     * settled.
     *
     * @param slot a slot as in {@link #governing}
     * @param epoch the last epoch known to be settled
     */
    public Configuration settled(long slot, long epoch) {
        Map.Entry<Long, Configuration> governing = bySlot.floorEntry(Math.max(0, slot - alpha));
        if (governing.getKey() == 0 || governing.getValue().epoch() <= epoch) {
            return governing.getValue();
        }
        return bySlot.lowerEntry(governing.getKey()).getValue();
    }

    /** Returns C(slot) and all later known configurations, in order. A proposer at this slot needs them. */
    public Collection<Configuration> inForce(long slot) {
        Long first = bySlot.floorKey(Math.max(0, slot - alpha));
        return bySlot.tailMap(first, true).values();
    }

    /** Returns the members of all configurations {@linkplain #inForce in force} at this slot, ordered by id. */
    public SortedSet<MemberId> activeMembers(long slot) {
        long first = bySlot.floorKey(Math.max(0, slot - alpha));
        if (activeMembers.isEmpty() || first != activeMembersFrom) {
            activeMembersFrom = first;
            activeMembers = new TreeSet<>();
            for (Configuration configuration : inForce(slot)) {
                configuration.members().forEach(member -> activeMembers.add(member.id()));
            }
        }
        return activeMembers;
    }

    /** Replaces all configurations with those of a snapshot, by slot, without the genesis. */
    public void replace(SortedMap<Long, Configuration> configurations) {
        activeMembers = new TreeSet<>();
        bySlot.tailMap(0L, false).clear();
        configurations.forEach(this::chosen);
    }

    /**
     * Returns the commands for a snapshot of this slot: the one in force for the next slot, and all later ones up to this
     * slot. The genesis is not included, because every member has it.
     */
    public SortedMap<Long, Configuration> neededBehind(long slot) {
        NavigableMap<Long, Configuration> needed = new TreeMap<>(bySlot.headMap(slot, true));
        Long governing = needed.floorKey(Math.max(0, slot + 1 - alpha));
        needed.headMap(governing, false).clear();
        needed.remove(0L);
        return needed;
    }

    /** Returns the known configuration commands, by slot; the genesis is at slot 0. */
    public NavigableMap<Long, Configuration> known() {
        return new TreeMap<>(bySlot);
    }
}
