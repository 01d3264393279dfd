package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node with its member id, its disk, a checkpoint of its applied state and, while it runs, a process. */
public final class Node {
    private final World world;
    private final int index;
    private final Disk disk;
    private final SeededRandom dice;
    private final Tamper.Factory tampers;
    private Tamper tamper = Tamper.NONE;
    private ReplicaState checkpoint;
    private @Nullable NodeProcess process;
    private int incarnation;
    private boolean lost;
    private boolean vacant;
    private boolean diverged;
    private boolean knowsRemoval;
    private boolean ticking = true;
    private boolean closed;
    private long clockError;

    Node(World world, int index, SeededRandom dice, Tamper.Factory tampers) {
        this.world = world;
        this.index = index;
        this.dice = dice;
        this.tampers = tampers;
        this.checkpoint = ReplicaState.empty(world.cast().genesis(), world.operations());
        this.disk = new Disk(world, this);
    }

    public int index() {
        return index;
    }

    public MemberId id() {
        return world.cast().id(index);
    }

    public String name() {
        return Members.name(index);
    }

    public Disk disk() {
        return disk;
    }

    Tamper tamper() {
        return tamper;
    }

    /** A number that changes when a process starts or ends. */
    int incarnation() {
        return incarnation;
    }

    public boolean isRunning() {
        return process != null;
    }

    /** Whether it believes that it leads. */
    public boolean leads() {
        return process != null && process.role() == Effect.Role.LEADER;
    }

    /** The process; null if none is running. */
    public @Nullable NodeProcess process() {
        return process;
    }

    /** The process, which must be running. */
    public NodeProcess requireProcess() {
        return Objects.requireNonNull(process);
    }

    /** Whether it can never start again. */
    public boolean isLost() {
        return lost;
    }

    /** Sets whether this is a reserved member without a data directory, which cannot start. */
    public void vacant(boolean isVacant) {
        vacant = isVacant;
    }

    /** Whether it reports wrong hashes of its state. */
    public boolean isDiverged() {
        return diverged;
    }

    /** Whether its disk and its state are intact. */
    public boolean isIntact() {
        return !lost && !vacant && !diverged && disk.image().isWhole();
    }

    /** Closes the node for clients, or opens it again. */
    public void close(boolean close) {
        closed = close;
    }

    /** Whether it is ready for clients: it is a member, knows a leader and has an open session. */
    public boolean serves() {
        if (process == null || closed || knowsRemoval) {
            return false;
        }
        PaxosNode.Status status = process.status();
        return !status.leader().equals(Ballot.ZERO)
                && status.latest().member(id()).isPresent()
                && process.isSessionOpen();
    }

    /** All nodes that are ready for clients. */
    public static List<Node> serving(World world) {
        return world.nodes().stream().filter(Node::serves).toList();
    }

    /** A random node that is ready for clients. Without faults, there always is one. */
    public static Node oneServing(World world, SeededRandom dice) {
        List<Node> serving = serving(world);
        Violation.require(!serving.isEmpty(), "peace", () -> "no node serves clients");
        return dice.oneOf(serving);
    }

    /** Whether it knows that it was removed. */
    public boolean knowsItIsRemoved() {
        return knowsRemoval;
    }

    /** The node learns that it was removed. */
    void toldRemoved() {
        knowsRemoval = true;
    }

    /** The last applied slot, with or without a process. */
    public long appliedSlot() {
        return process == null ? checkpoint.appliedSlot() : process.state().appliedSlot();
    }

    /** The last applied slot that a restart would find. */
    public long durablyApplied() {
        return checkpoint.appliedSlot();
    }

    /** Starts a process with the data on the disk. */
    public void start() {
        if (process != null || lost || vacant) {
            return;
        }
        incarnation++;
        tamper = tampers.tamper(world.cast().genesis(), id());
        if (disk.image().isPromiseDamaged() && !tamper.ignoresDamagedPromise()) {
            world.trace().event(name(), "cannot read its promise: does not start");
            lost = true;
            return;
        }
        world.trace().event(name(), "starts, checkpoint " + checkpoint.appliedSlot());
        process = new NodeProcess(world, this, tamper, dice.split(), checkpoint.copy());
        process.start();
        planTick(incarnation);
    }

    private void planTick(int process) {
        world.after(world.conditions().tickPeriod(index), () -> {
            if (process == incarnation && isRunning()) {
                if (ticking) {
                    input(new SessionInput.Tick<>());
                }
                planTick(process);
            }
        });
    }

    /** Starts or stops the clock. */
    public void ticking(boolean ticks) {
        ticking = ticks;
    }

    /** The time of the wall clock, in milliseconds since 1970. */
    long millis() {
        return world.millis() + clockError;
    }

    /** Sets how far the wall clock is ahead of the true time. */
    public void clockError(long millis) {
        clockError = millis;
    }

    /** Makes the clock jump ahead. */
    public void tickMany(int ticks) {
        for (int i = 0; i < ticks; i++) {
            input(new SessionInput.Tick<>());
        }
    }

    /** Ends the process without a warning. */
    public void crash() {
        if (process == null) {
            return;
        }
        world.trace().event(name(), "crashes");
        NodeProcess ended = process;
        process = null;
        incarnation++;
        disk.crash();
        ended.end();
    }

    /** Ends the process. It never restarts, because the disk is lost or damaged. */
    public void lose() {
        crash();
        lost = true;
    }

    /** Saves a checkpoint of the applied state, as soon as the log is durable up to it. */
    public void checkpoint() {
        if (process != null) {
            ReplicaState captured = process.state().copy();
            disk.whenDurable(() -> {
                if (captured.appliedSlot() > checkpoint.appliedSlot()) {
                    checkpoint = captured;
                    world.trace().event(name(), "checkpoint " + captured.appliedSlot());
                }
            });
        }
    }

    /** Truncates the log up to some slots below the checkpoint. */
    public void truncate(int tail) {
        if (process == null) {
            return;
        }
        long upTo = Math.min(checkpoint.appliedSlot(), process.status().chosenUpTo()) - tail;
        if (upTo > disk.image().truncatedUpTo()) {
            world.trace().event(name(), "truncates up to " + upTo);
            disk.image().truncate(upTo);
            input(new SessionInput.Protocol<>(new Input.Truncated(upTo)));
        }
    }

    /** Returns a snapshot for another member. The process must be running. */
    Snapshot capture() {
        ReplicaState state = requireProcess().state();
        return new Snapshot(this, state.copy(), state.stateHash());
    }

    /** Replaces the state by another member's snapshot in one durable step. Then the process learns about it. */
    void install(Snapshot snapshot) {
        NodeProcess running = requireProcess();
        world.trace().event(name(), "installs snapshot " + snapshot.slot());
        world.oracles().installs(this, snapshot);
        checkpoint = snapshot.state().copy();
        disk.image().install(snapshot.slot(), snapshot.state().configurations());
        if (world.conditions().crashesAfterInstall()) {
            crash();
        } else {
            running.installed(snapshot.state().copy());
        }
    }

    /** Ends the process and damages the record of a slot. The next read finds the damage. */
    public void damage(long slot) {
        crash();
        world.trace().event(name(), "damaged at " + slot);
        disk.image().damage(slot);
    }

    /** Ends the process and damages the record of its promise. The next start finds the damage. */
    void damagePromise() {
        crash();
        world.trace().event(name(), "promise damaged");
        disk.image().damagePromise();
    }

    /** Makes the node report wrong hashes of its state from now on. */
    public void diverge() {
        diverged = true;
    }

    void receive(Envelope envelope) {
        input(new SessionInput.Received<>(envelope));
    }

    void input(SessionInput<Reply> input) {
        if (process != null) {
            process.input(input);
        }
    }

    /** A batch is durable. */
    void durable(List<Effect> batch, long micros) {
        if (process != null) {
            process.durable(batch, micros);
        }
    }

    /** The core stops the node, which never restarts. */
    void halt() {
        lose();
    }
}
