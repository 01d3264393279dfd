package dev.paxoskv.node.simulation.faults;

import dev.paxoskv.node.simulation.Members;
import dev.paxoskv.node.simulation.SeededRandom;
import java.util.List;

/**
 * One injected fault. The faults of a run are drawn before it starts and are independent. So a failing run can be
 * repeated with fewer of them.
 *
 * @param at when it starts, in ticks
 * @param kind its kind
 * @param node the affected node
 * @param other a second node, or another number that the kind needs
 * @param ticks how long it lasts
 */
public record Fault(int at, Kind kind, int node, int other, int ticks) {

    /** The kinds of faults. */
    enum Kind {
        /** The process dies, and restarts with its disk. */
        CRASH,
        /** The process dies during a step, after {@code other} more effects. */
        CRASH_SOON,
        /** All processes die at once, as in a power failure. */
        POWER_FAILURE,
        /** The process is paused: its inputs wait. */
        PAUSE,
        /** The clock stops, but the process continues. */
        CLOCK_STOPS,
        /** The clock jumps ahead by {@code other} ticks. The wall clock is wrong by an hour for a while, either way. */
        CLOCK_JUMPS,
        /** The clock is too fast or too slow by {@code other} percent. */
        CLOCK_DRIFTS,
        /** Writes are slow. */
        SLOW_DISK,
        /** The next write fails: the node must stop. */
        SYNC_FAILS,
        /** All writes fail: the node must stop, and restarts when there is free space. */
        DISK_FULL,
        /** The disk is wiped, so the member never returns. Affects at most a minority. */
        WIPED,
        /** The next start finds a damaged record, so the member never returns. Affects at most a minority. */
        DAMAGED,
        /** One link is cut in one direction. */
        CUT_ONE_WAY,
        /** One link is cut in both directions. */
        CUT,
        /** A node is cut off from all others. */
        ISOLATE,
        /** The nodes in the bit mask {@code other} are disconnected from all other nodes. */
        SPLIT,
        /** All links are cut except those to this node. */
        HUB,
        /** Like HUB, but the link between the hub and the other node is cut too. */
        HUB_WITHOUT,
        /** Each node reaches only the previous and the next one. */
        CHAIN,
        /**
         * The leader's clock stops, and the leader is cut off: it still believes that it leads while there is a new
         * leader. It is cut off from all nodes, or first from all and then only from the new leader. In a third
         * variant, it receives only old messages and those of the other node.
         */
        STALE_LEADER,
        /** The network drops {@code other} percent of all messages. */
        LOSS,
        /** The node uses an unknown protocol version. */
        STRANGE_VERSION,
        /** Old messages arrive again with a wrong cluster id, sender or version. */
        FORGED,
        /** The next start finds a damaged accepted value. Affects at most a minority at once. */
        DAMAGED_VOTE,
        /** A chosen value is damaged. Affects at most a minority at once. */
        DAMAGED_LOG,
        /** The node reports wrong hashes of its state from now on. Affects at most a minority. */
        DIVERGES,
        /** An administrator transfers the leadership to this node. Not a fault, but it happens among faults. */
        TRANSFER,
        /** The process transfers its leadership, stops, and restarts later. */
        SHUTDOWN,
        /** Writes neither complete nor fail for a while. */
        DISK_HANGS,
        /** The process dies, and restarts when the other logs are truncated beyond its last slot. */
        LEFT_BEHIND,
        /**
         * The log is truncated up to {@code other} slots before the checkpoint. Not a fault, but other members may need
         * them.
         */
        TRUNCATE,
        /** The node saves a checkpoint of its applied state. Not a fault, but it determines what a restart finds. */
        CHECKPOINT
    }

    /** Returns the same fault for the nodes that exist now. */
    Fault among(int nodes) {
        boolean otherIsNode = kind == Kind.CUT_ONE_WAY || kind == Kind.CUT || kind == Kind.HUB_WITHOUT;
        return new Fault(at, kind, node % nodes, otherIsNode ? other % nodes : other, ticks);
    }

    static Fault draw(SeededRandom dice, int at, List<Kind> kinds) {
        Kind kind = dice.oneOf(kinds);
        int nodes = Members.MAX_NODES;
        int node = dice.between(0, 60 * nodes);
        int other = switch (kind) {
            case CRASH_SOON -> (int) dice.skewed(1, 200);
            case CLOCK_JUMPS -> dice.between(1, 60);
            case CLOCK_DRIFTS -> dice.between(-60, 150);
            case LOSS -> dice.between(20, 80);
            case SPLIT -> dice.between(1, (1 << nodes) - 1);
            case FORGED -> dice.between(0, 3);
            case TRUNCATE -> dice.chance(0.6) ? 0 : (int) dice.skewed(1, 50);
            case DAMAGED_VOTE, DAMAGED_LOG -> dice.between(0, 1 << 20);
            default -> dice.between(0, 60 * nodes);
        };
        boolean takesTime = kind == Kind.STALE_LEADER || kind == Kind.LEFT_BEHIND;
        int ticks = takesTime ? dice.between(20, 150) : (int) dice.skewed(1, 150);
        return new Fault(at, kind, node, other, ticks);
    }
}
