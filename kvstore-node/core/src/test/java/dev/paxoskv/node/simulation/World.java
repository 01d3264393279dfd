package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.faults.Conditions;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.simulation.oracles.Oracles;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * A cluster with its disks, clocks and network, in one thread and in virtual time. Events run in the order of their
 * times; for equal times, in the order in which they were scheduled.
 */
public final class World {
    /** One tick of a correct clock, in units of virtual time. */
    public static final long TICK = 1000;

    /** Members compare the hashes of their states once in this many slots. */
    private static final int AUDIT_EVERY = 8;

    private final Members cast;
    private final Tuning tuning;
    private final Operations operations = new Operations();
    private final Describe describe;
    private final Trace trace;
    private final Conditions conditions;
    private final Oracles oracles;
    private final Network network;
    private final List<Node> nodes = new ArrayList<>();
    private final SeededRandom dice;
    private final Tamper.Factory tampers;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long now;
    private long scheduled;
    private boolean stamping = true;

    private record Event(long at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    World(Members cast, Tuning tuning, SeededRandom dice, int keptLines, Tamper.Factory tampers) {
        this.cast = cast;
        this.tuning = tuning;
        this.dice = dice;
        this.tampers = tampers;
        describe = new Describe(cast, operations);
        trace = new Trace(() -> now, keptLines);
        conditions = new Conditions(dice.split());
        oracles = new Oracles(this);
        network = new Network(this);
        for (int i = 0; i < cast.size(); i++) {
            nodes.add(new Node(this, i, dice.split(), tampers));
        }
    }

    /** Adds a node with an empty disk. It is not a member yet, but knows the first configuration of the cluster. */
    public Node join() {
        return join(new MemberId(dice.any() | 1));
    }

    /** Adds such a node with a given member id. */
    public Node join(MemberId id) {
        int index = cast.join(id);
        nodes.add(new Node(this, index, dice.split(), tampers));
        return nodes.getLast();
    }

    /** The node of this member. */
    public Node node(MemberId id) {
        return nodes.get(cast.index(id));
    }

    int auditEvery() {
        return AUDIT_EVERY;
    }

    public Members cast() {
        return cast;
    }

    public Tuning tuning() {
        return tuning;
    }

    public Operations operations() {
        return operations;
    }

    public Describe describe() {
        return describe;
    }

    public Trace trace() {
        return trace;
    }

    public Conditions conditions() {
        return conditions;
    }

    public Oracles oracles() {
        return oracles;
    }

    public Network network() {
        return network;
    }

    public Node node(int index) {
        return nodes.get(index);
    }

    public List<Node> nodes() {
        return nodes;
    }

    /** The current virtual time. */
    public long now() {
        return now;
    }

    /** The true time of day, in milliseconds since 1970. A tick takes a tenth of a second. */
    public long millis() {
        return 1_800_000_000_000L + now * 100 / TICK;
    }

    /** In every fourth seed, the cores get no time, so all batches have the form that older logs have. */
    void drawStamping(long seed) {
        stamping = seed % 4 != 0;
    }

    boolean isStamping() {
        return stamping;
    }

    /** Schedules an action. */
    public void after(long delay, Runnable action) {
        events.add(new Event(now + delay, scheduled++, action));
    }

    /** Runs all events that are scheduled up to a time. */
    void runUntil(long time) {
        while (!events.isEmpty() && events.peek().at() <= time) {
            Event event = events.remove();
            now = event.at();
            event.action().run();
        }
        now = time;
    }

    /** Runs all events of the next ticks. */
    void runTicks(long ticks) {
        runUntil(now + ticks * TICK);
    }
}
