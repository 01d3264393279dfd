package dev.paxoskv.node.faults;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A fault or an administrative operation, with the expected longest time without an acknowledged write. */
enum FaultKind {
    LEADER_KILLED(0.3),
    FOLLOWER_KILLED(0.3),
    ALL_KILLED(1.5),
    LEADER_STOPPED(0.6),
    FOLLOWER_STOPPED(0.3),
    LEADER_CUT_OFF(0.6, Needs.NETWORK),
    /** The leader's packets are lost. */
    LEADER_NOT_HEARD(0.6, Needs.NETWORK),
    /** Packets to the leader are lost. */
    LEADER_DEAF(0.6, Needs.NETWORK),
    /** One follower and the leader do not reach each other, but the third node reaches both. */
    LINK_CUT(0.6, Needs.NETWORK),
    PACKET_LOSS(0.6, Needs.NETWORK),
    LEADER_DISK_HUNG(0.6, Needs.DISK),
    FOLLOWER_DISK_HUNG(0.3, Needs.DISK),
    LEADER_DISK_FULL(0.6, Needs.DISK),
    FOLLOWER_DISK_FULL(0.3, Needs.DISK),
    LEADERSHIP_TRANSFERRED(0.3),
    /** A new node is added and promoted, then the leader is removed. */
    LEADER_REPLACED(0.3),
    /** A follower loses its disk, and a new node takes its place. */
    FOLLOWER_DISK_LOST(0.3),
    ROLLING_RESTART(0.3),
    /** A node gets more concurrent writes than it can process, while a follower is stopped. */
    OVERLOAD(1.5);

    private enum Needs {
        NOTHING,
        NETWORK,
        DISK
    }

    private final double expectedSeconds;
    private final Needs needs;

    FaultKind(double expectedSeconds) {
        this(expectedSeconds, Needs.NOTHING);
    }

    FaultKind(double expectedSeconds, Needs needs) {
        this.expectedSeconds = expectedSeconds;
        this.needs = needs;
    }

    double expectedSeconds() {
        return expectedSeconds;
    }

    private boolean isPossible(boolean network, boolean disks) {
        return switch (needs) {
            case NOTHING -> true;
            case NETWORK -> network;
            case DISK -> disks;
        };
    }

    /**
     * Returns the possible kinds with these comma-separated names, or all possible kinds if the text is empty.
     *
     * @param network whether the network can fail
     * @param disks whether the disks can fail
     * @throws IllegalArgumentException if there is no such kind, or if none is possible
     */
    static List<FaultKind> possible(String names, boolean network, boolean disks) {
        List<FaultKind> possible = named(names).stream()
                .filter(kind -> kind.isPossible(network, disks))
                .toList();
        if (possible.isEmpty()) {
            throw new IllegalArgumentException("none of the faults \"" + names + "\" is possible on this machine");
        }
        return possible;
    }

    private static List<FaultKind> named(String names) {
        List<FaultKind> all = List.of(values());
        return names.isEmpty()
                ? all
                : Stream.of(names.split(",", -1))
                        .map(name -> all.stream()
                                .filter(kind -> kind.toString().equals(name))
                                .findFirst()
                                .orElseThrow(() -> new IllegalArgumentException(
                                        "invalid --only \"" + name + "\": expected some of " + all)))
                        .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
