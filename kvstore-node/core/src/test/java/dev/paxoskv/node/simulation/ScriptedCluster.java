package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.WriteResult;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.simulation.oracles.MembershipOracle;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster that a script controls, with all oracles. Nothing is random unless the script requests it. Nodes
 * are numbered from 0; times are in ticks.
 */
public final class ScriptedCluster {
    private static final int NO_DEADLINE = 100_000_000;
    private static final int KEPT_LINES = 2_000;

    private final World world;
    private final TreeMap<String, Call> calls = new TreeMap<>();
    private final TreeMap<String, ChangeOutcome> outcomes = new TreeMap<>();
    private final Set<Long> sentBack = new HashSet<>();
    private boolean movable;
    private long numbers;
    private long numbersOfChanges;
    private long leadershipsBefore;

    /** Starts a cluster whose member ids ascend. {@code tampers} can put a defect into each node. */
    public ScriptedCluster(int size, int alpha, Tuning tuning, long seed, Tamper.Factory tampers) {
        this(Members.ordered(size, alpha, Envelope.PROTOCOL_VERSION), tuning, seed, tampers);
    }

    /** Starts a cluster from a feature level that it has stored. */
    public static ScriptedCluster atLevel(int size, int alpha, int featureLevel, long seed) {
        return new ScriptedCluster(
                Members.ordered(size, alpha, featureLevel), Tuning.defaults(), seed, Tamper.Factory.NONE);
    }

    private ScriptedCluster(Members cast, Tuning tuning, long seed, Tamper.Factory tampers) {
        world = new World(cast, tuning, new SeededRandom(seed), KEPT_LINES, tampers);
        world.conditions().calm();
        world.conditions().minDelay = 100;
        world.conditions().maxDelay = 100;
        world.conditions().maxSlowWrite = 2 * World.TICK;
        world.nodes().forEach(Node::start);
    }

    /** The number of nodes. */
    public int size() {
        return world.cast().size();
    }

    /** Runs the cluster for some ticks. */
    public void run(long ticks) {
        world.runTicks(ticks);
    }

    /** Checks what the clients saw. */
    public void finish() {
        world.oracles().finish();
    }

    /** The last events, as text. */
    public List<String> trace() {
        return world.trace().lines();
    }

    // faults

    /** Drops this percentage of all messages. */
    public void loss(int percent) {
        world.conditions().loss = percent / 100.0;
    }

    /** Sets the delay of all messages, in ticks. */
    public void delay(double ticks) {
        world.conditions().minDelay = (int) (ticks * World.TICK);
        world.conditions().maxDelay = world.conditions().minDelay;
    }

    /** Starts or stops the node's clock. */
    public void clock(int node, boolean goes) {
        world.node(node).ticking(goes);
    }

    /** Kills the process. */
    public void crash(int node) {
        world.node(node).crash();
    }

    /** Starts the process with its disk. */
    public void restart(int node) {
        world.node(node).start();
    }

    /** Makes the node's disk hang or continue. */
    public void holdDisk(int node, boolean hold) {
        world.node(node).disk().hang(hold);
    }

    /** Makes the node's state machine hang or continue. */
    public void holdApplier(int node, boolean hold) {
        process(node).hangApplier(hold);
    }

    /** Makes the node's writes slow (one or two ticks) or fast (a small part of a tick). */
    public void slowDisk(int node, boolean slow) {
        world.conditions().slowDisk(node, slow);
    }

    /** Saves a checkpoint of the node's applied state. */
    public void checkpoint(int node) {
        world.node(node).checkpoint();
    }

    /** Cuts the link from one node to the other, in this direction. */
    public void cut(int from, int to) {
        world.network().cut(from, to);
    }

    /** Tells a node that the host of another one refuses connections. */
    public void refuseConnection(int from, int to) {
        process(from)
                .input(new SessionInput.Protocol<>(
                        new Input.ConnectionRefused(world.cast().id(to))));
    }

    /** Sets the quality of all links of a node. */
    public void links(int node, Network.Links kind) {
        world.network().links(node, kind);
    }

    /** Restores all links. */
    public void connectAll() {
        world.network().connectAll();
    }

    /** Stops holding new messages. Held messages stay held. */
    public void holdNothing() {
        world.network().holdNothing();
    }

    /** The index of the sender. */
    public int from(Envelope envelope) {
        return world.cast().index(envelope.from());
    }

    /** The index of the receiver. */
    public int to(Envelope envelope) {
        return world.cast().index(envelope.to());
    }

    /** Holds matching messages. */
    public void hold(Predicate<Envelope> which) {
        world.network().hold(which);
    }

    /** Delivers held messages, and returns their number. */
    public int deliver(Predicate<Envelope> which) {
        return world.network().release(which);
    }

    /** Delivers copies of held messages, which stay held, and returns their number. */
    public int repeat(Predicate<Envelope> which) {
        return world.network().repeat(which);
    }

    /** Drops held messages, and returns their number. */
    public int drop(Predicate<Envelope> which) {
        return world.network().drop(which);
    }

    /** Damages a slot of the node's log, and kills the process. */
    public void damage(int node, long slot) {
        if (!world.node(node).disk().image().log().containsKey(slot)) {
            throw new IllegalArgumentException(Members.name(node) + " has nothing at slot " + slot);
        }
        world.node(node).damage(slot);
    }

    /** Damages the node's promise, and kills the process. */
    public void damagePromise(int node) {
        world.node(node).damagePromise();
    }

    /** Makes the node report wrong hashes of its state from now on. */
    public void diverge(int node) {
        world.node(node).diverge();
    }

    /** Truncates the node's log up to its checkpoint. */
    public void truncate(int node) {
        world.node(node).truncate(0);
    }

    // administrators

    /** Starts a new node with an empty disk, which is not a member yet. */
    public void join() {
        world.join(new MemberId(0xA + world.cast().size())).start();
    }

    /** A node as a configuration lists it, as a learner. */
    public Member member(int node) {
        return world.cast().member(node, Member.Role.LEARNER);
    }

    /** Allows configurations to follow each other in any way, for scenarios that show why the rules exist. */
    public void anyConfiguration() {
        world.oracles().membership().disableChecks();
    }

    /** Requests a change of the configuration that this node knows. {@link #outcome} finds the result by the name. */
    public void change(String name, int node, Change change) {
        long epoch = process(node).status().latest().epoch();
        process(node).change(--numbersOfChanges, epoch, change, NO_DEADLINE, outcome -> {
            world.oracles().changed(change, epoch, outcome);
            outcomes.put(name, outcome);
        });
    }

    /** Requests a leadership transfer through this node; a negative target lets the leader select one. */
    public void transfer(String name, int node, int target) {
        process(node)
                .transfer(
                        --numbersOfChanges,
                        target < 0 ? MemberId.NONE : world.cast().id(target),
                        NO_DEADLINE,
                        outcome -> outcomes.put(name, outcome));
    }

    /** The outcome of a change or a transfer: done, unknown, the reason of a rejection, or open. */
    public String outcome(String name) {
        ChangeOutcome outcome = outcomes.get(name);
        return switch (outcome) {
            case null -> "open";
            case ChangeOutcome.Done done -> "done";
            case ChangeOutcome.Unknown unknown -> "unknown";
            case ChangeOutcome.Rejected(ChangeOutcome.Reason reason, String text) -> reason.name();
        };
    }

    /** The letters of the voters, or of the learners, in the latest chosen configuration. */
    public String members(boolean voters) {
        StringBuilder names = new StringBuilder();
        for (Member member : world.oracles().membership().latest().members()) {
            if ((member.role() == Member.Role.VOTER) == voters) {
                names.append(world.cast().name(member.id()));
            }
        }
        return names.toString();
    }

    /** Whether a majority of the voters has everything that the previous configuration has chosen. */
    public boolean isSettled() {
        return world.oracles().isSettled();
    }

    /** Whether a node knows that it was removed. */
    public boolean knowsItIsRemoved(int node) {
        return world.node(node).knowsItIsRemoved();
    }

    /** Whether every record of a node's disk can be read. */
    public boolean isWhole(int node) {
        return world.node(node).disk().image().isWhole();
    }

    /** Whether a node can never start again. */
    public boolean isHalted(int node) {
        return world.node(node).isLost();
    }

    /** The last slot that was truncated from a node's log. */
    public long truncatedUpTo(int node) {
        return world.node(node).disk().image().truncatedUpTo();
    }

    // clients

    /** Tells a node whether it has neither watchers nor stale reads. */
    public void patient(int node, boolean patient) {
        process(node).input(new SessionInput.Protocol<>(new Input.Patient(patient)));
    }

    /** Runs the cluster until the request is answered, at most for 100 ticks. Returns the time in ticks. */
    public double await(String name) {
        long begun = world.now();
        while (!isAnswered(name) && world.now() - begun < 100 * World.TICK) {
            world.runUntil(world.now() + World.TICK / 100);
        }
        return (double) (world.now() - begun) / World.TICK;
    }

    /** Sends a write to this node. {@link #isAnswered} finds the request by the name. */
    public void put(String name, int node, String key, String value) {
        long number = ++numbers;
        Operations.ClientWrite write = new Operations.Put(key, value);
        byte[] payload = world.operations().payload(number, write, 0);
        Call call = world.oracles().history().write(number, write);
        calls.put(name, call);
        process(node)
                .write(
                        List.of(new SessionInput.Write(number, payload, NO_DEADLINE, movable)),
                        List.of(new Waiting(call)));
    }

    /** Sends a linearizable read to this node. */
    public void read(String name, int node, String key) {
        Call call = world.oracles().history().read(++numbers, false, key);
        calls.put(name, call);
        process(node).read(new SessionInput.Read(call.number, NO_DEADLINE, movable), new Waiting(call));
    }

    /** Sets whether the clients of later requests would repeat them at another member. */
    public void movable(boolean repeated) {
        movable = repeated;
    }

    /** Whether the request has failed without an effect. */
    public boolean isSentBack(String name) {
        return sentBack.contains(call(name).number);
    }

    /** The obstacle of a running node; null if it has none. */
    public @Nullable Obstacle obstacle(int node) {
        return process(node).obstacle();
    }

    /** Whether the request was answered. */
    public boolean isAnswered(String name) {
        return call(name).end == Call.End.ANSWERED;
    }

    /** The value that a read returned; null if the key did not exist. */
    public @Nullable String seen(String name) {
        return call(name).seen;
    }

    private Call call(String name) {
        Call call = calls.get(name);
        if (call == null) {
            throw new IllegalArgumentException("no request is named " + name);
        }
        return call;
    }

    private NodeProcess process(int node) {
        NodeProcess process = world.node(node).process();
        if (process == null) {
            throw new IllegalArgumentException(Members.name(node) + " is not running");
        }
        return process;
    }

    private final class Waiting implements NodeProcess.Requester {
        private final Call call;

        Waiting(Call call) {
            this.call = call;
        }

        @Override
        public void settled(SessionEffect.WriteOutcome<Reply> outcome) {
            if (outcome instanceof SessionEffect.WriteOutcome.Done<Reply>(Reply reply)) {
                WriteResult result = WriteResult.of(reply);
                world.oracles().apply().told(call.number, result);
                world.oracles().history().answered(call, result.revision(), result.succeeded(), null);
            } else if (outcome instanceof SessionEffect.WriteOutcome.NotDone<Reply>) {
                world.oracles().apply().toldNotDone(call.number);
                sentBack.add(call.number);
            }
        }

        @Override
        public void readable(ReplicaState state) {
            world.oracles().history().answered(call, state.revision(), true, state.read(call.key));
        }

        @Override
        public void unreadable() {
            sentBack.add(call.number);
        }

        @Override
        public void broken() {}
    }

    // observations

    /** The leader that a majority follows; -1 if there is none. */
    public int leader() {
        int leader = -1;
        for (Node node : world.nodes()) {
            if (node.leads() && followedByMajority(node)) {
                leader = node.index();
            }
        }
        return leader;
    }

    private boolean followedByMajority(Node leader) {
        List<MemberId> followers = new ArrayList<>();
        for (Node node : world.nodes()) {
            NodeProcess process = node.process();
            if (process != null && process.status().leader().member().equals(leader.id())) {
                followers.add(node.id());
            }
        }
        return MembershipOracle.isMajority(world.oracles().membership().latest(), followers);
    }

    /** The status of a running node. */
    public PaxosNode.Status status(int node) {
        return process(node).status();
    }

    /** Whether the node believes that it leads. */
    public boolean believesToLead(int node) {
        return world.node(node).leads();
    }

    /** The value of a key in a running node's applied state; null if it does not exist. */
    public @Nullable String value(int node, String key) {
        return process(node).state().read(key);
    }

    /** Whether every running member has applied all that is chosen. */
    public boolean isLevel() {
        long prefix = chosen();
        return world.nodes().stream().allMatch(node -> isCaughtUp(node, prefix));
    }

    private boolean isCaughtUp(Node node, long prefix) {
        NodeProcess process = node.process();
        boolean member = world.oracles().membership().latest().member(node.id()).isPresent();
        return process == null || !member || process.state().appliedSlot() == prefix;
    }

    /** The number of slots that a node has applied. */
    public long applied(int node) {
        return process(node).state().appliedSlot();
    }

    /** The number of slots that are chosen without a gap. */
    public long chosen() {
        return world.oracles().agreement().chosenPrefix();
    }

    /** The number of commands in the log that repeat an earlier one. */
    public long copies() {
        Set<Map.Entry<Long, Long>> seen = new HashSet<>();
        long copies = 0;
        for (long slot = 1; slot <= chosen(); slot++) {
            if (world.oracles().agreement().chosen(slot) instanceof Entry.Batch batch) {
                for (Command command : batch.commands()) {
                    copies += seen.add(Map.entry(command.session(), command.sequence())) ? 0 : 1;
                }
            }
        }
        return copies;
    }

    /** Counts changes of leadership from now on. */
    public void mark() {
        leadershipsBefore = allLeaderships();
    }

    /** The number of processes that became leader since the mark. */
    public long leaderships() {
        return allLeaderships() - leadershipsBefore;
    }

    private long allLeaderships() {
        long changes = 0;
        for (Node node : world.nodes()) {
            NodeProcess process = node.process();
            changes += process == null ? 0 : process.leaderships();
        }
        return changes;
    }
}
