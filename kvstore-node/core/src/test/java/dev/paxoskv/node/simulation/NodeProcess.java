package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionNode;
import dev.paxoskv.node.paxos.session.WallClock;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process of a member. It runs the real core in the same way as the real driver: it executes effects in order, and
 * may die before any of them.
 */
public final class NodeProcess {
    private static final int MAX_INBOX = 2_000;

    private final World world;
    private final Node node;
    private final Tamper tamper;
    private final SeededRandom dice;
    private final Recovered recovered;
    private final SessionNode<Reply> core;
    private final Applier applier;
    private final Standing standing;
    private final Map<Long, Requester> requesters = new TreeMap<>();
    private final Map<Long, Consumer<ChangeOutcome>> administrators = new TreeMap<>();
    private final Deque<SessionInput<Reply>> inbox = new ArrayDeque<>();
    private final SortedMap<Long, Long> writesIssuedAt = new TreeMap<>();
    private final WallClock wallClock;
    private Stamp time = new Stamp(0, 0);
    private boolean alive = true;
    private boolean paused;
    private boolean fetching;
    private boolean stepping;
    private Effect.Role role = Effect.Role.FOLLOWER;
    private int leadershipChanges;
    private int leaderships;
    private int quietTicks;
    private long ticks;
    private long slowestWrite;

    /** A caller that waits for the result of a request. */
    public interface Requester {
        /** The write ended. */
        void settled(SessionEffect.WriteOutcome<Reply> outcome);

        /** The read may be answered from this state. */
        void readable(ReplicaState state);

        /** The read failed. */
        void unreadable();

        /** The process died. */
        void broken();
    }

    NodeProcess(World world, Node node, Tamper tamper, SeededRandom dice, ReplicaState state) {
        this.world = world;
        this.node = node;
        this.tamper = tamper;
        this.dice = dice;
        recovered = tamper.recovered(node.disk().image().recover().chosenUpToAtLeast(state.appliedSlot()));
        world.oracles().restarted(node, recovered);
        wallClock = new WallClock(node::millis, () -> TimeUnit.MILLISECONDS.toNanos(world.millis()));
        applier = new Applier(world, node, this, state);
        MemberId self = node.id();
        standing = new Standing(self, Standing.State.empty(), 1, 0);
        core = new SessionNode<>(
                world.tuning(),
                world.cast().genesis(),
                self,
                Envelope.PROTOCOL_VERSION,
                recovered,
                state.appliedSlot(),
                this::newSession,
                state.incarnation(self.value()),
                incarnation -> Operations.openSession(self.value(), incarnation));
    }

    private long newSession() {
        long session = dice.any();
        applier.watch(session);
        return session;
    }

    /** Replays the chosen entries that are in the log but not in the checkpoint. */
    void start() {
        applier.start(recovered.chosenUpTo());
    }

    /** A snapshot of another member is installed durably. */
    void installed(ReplicaState state) {
        applier.installed(state);
        input(new SessionInput.Installed<>(
                state.appliedSlot(), state.configurations(), state.kept(core.session(), node.id())));
    }

    public ReplicaState state() {
        return applier.state();
    }

    /** Makes the thread that applies entries hang or continue. */
    void hangApplier(boolean hang) {
        applier.hang(hang);
    }

    public PaxosNode.Status status() {
        return core.status();
    }

    public @Nullable Obstacle obstacle() {
        return core.obstacle();
    }

    public boolean isSessionOpen() {
        return core.isSessionOpen();
    }

    public Effect.Role role() {
        return role;
    }

    /** The number of times that the core reported a new role or another leader. */
    public int leadershipChanges() {
        return leadershipChanges;
    }

    /** The number of times that this process became leader. */
    int leaderships() {
        return leaderships;
    }

    public boolean isPaused() {
        return paused;
    }

    /** Pauses or resumes the process. Inputs that arrive during a pause wait. */
    public void pause(boolean pause) {
        paused = pause;
        world.trace().event(node.name(), pause ? "pauses" : "resumes");
        drain();
    }

    void end() {
        alive = false;
        List<Requester> waiting = new ArrayList<>(requesters.values());
        requesters.clear();
        waiting.forEach(Requester::broken);
        List<Consumer<ChangeOutcome>> asking = new ArrayList<>(administrators.values());
        administrators.clear();
        asking.forEach(administrator -> administrator.accept(new ChangeOutcome.Unknown()));
    }

    /** Handles an input. Inputs that arrive during a step wait. */
    void input(SessionInput<Reply> input) {
        if (inbox.size() < MAX_INBOX) {
            inbox.add(input);
        }
        drain();
    }

    private void drain() {
        if (stepping) {
            return;
        }
        stepping = true;
        while (alive && !paused && !inbox.isEmpty()) {
            Stamp now = world.isStamping() ? wallClock.read() : time;
            step(now.equals(time) ? inbox.removeFirst() : new SessionInput.Protocol<>(new Input.Clock(now)));
            time = now;
        }
        stepping = false;
    }

    private void step(SessionInput<Reply> input) {
        if (!(input instanceof SessionInput.Tick || input instanceof SessionInput.Protocol<Reply>(Input.Clock _))) {
            world.trace().event(node.name(), () -> "< " + world.describe().input(input));
        }
        note(input);
        List<SessionEffect<Reply>> effects = stepCore(input);
        world.oracles().stepped(node, input, effects, core);
        for (SessionEffect<Reply> effect : effects) {
            if (alive && world.conditions().crashesHere(node.index())) {
                world.trace().event(node.name(), "dies during a step");
                node.crash();
            }
            if (!alive) {
                return;
            }
            execute(effect);
        }
        if (alive && input instanceof SessionInput.Protocol<Reply>(Input.Digest(long slot, long hash))) {
            standing.comparison().applied(new Digest(slot, hash), false);
            judge();
        }
    }

    /** This network does not separate members with different data, so a member that a majority would reject is stopped. */
    private void judge() {
        List<MemberId> differing = standing.verdict().differing();
        differing.forEach(other -> world.oracles().diverged(node, other));
        if (!differing.isEmpty() && status().configuration().isMajority(differing)) {
            standing.configured(List.of(status().configuration()));
            Violation.require(standing.verdict().isOut(), "audit", () -> node.name() + " serves against a majority");
            execute(new Effect.Halt("its data differs from that of a majority"));
        }
    }

    private void note(SessionInput<Reply> input) {
        if (input instanceof SessionInput.Installed<Reply> installed) {
            fetching = false;
            applier.coreInstalled(installed.slot());
        } else if (input instanceof SessionInput.Protocol<Reply>(Input.InstallFailed _)) {
            fetching = false;
        } else if (input instanceof SessionInput.Tick) {
            ticks++;
        } else if (input instanceof SessionInput.Protocol<Reply>(Input.Persisted persisted)) {
            Map<Long, Long> completed = writesIssuedAt.headMap(persisted.id() + 1);
            completed.values().forEach(issuedAt -> slowestWrite = Math.max(slowestWrite, ticks - issuedAt));
            completed.clear();
        }
    }

    /** The age of the oldest pending write, in ticks of this process; 0 if there is none. */
    long pendingWrite() {
        return writesIssuedAt.isEmpty()
                ? 0
                : ticks - writesIssuedAt.firstEntry().getValue();
    }

    /** The duration of the slowest completed write, in ticks of this process. */
    long slowestWrite() {
        return slowestWrite;
    }

    private List<SessionEffect<Reply>> stepCore(SessionInput<Reply> input) {
        try {
            return tamper.step(input, this::stepAndCheckQuiet);
        } catch (AssertionError | RuntimeException broken) {
            throw new Violation(
                    Violation.oracleFor(broken, "invariant of the core"),
                    node.name() + " on " + world.describe().input(input) + ": " + broken,
                    broken);
        }
    }

    /** The real driver sleeps through quiet ticks, so an effect of one would be late. */
    private List<SessionEffect<Reply>> stepAndCheckQuiet(SessionInput<Reply> input) {
        List<SessionEffect<Reply>> effects = core.step(input);
        boolean isQuiet = input instanceof SessionInput.Tick && quietTicks > 0;
        if (isQuiet && !effects.isEmpty()) {
            throw new IllegalStateException("a quiet tick has the effects " + effects);
        }
        if (input instanceof SessionInput.Tick) {
            core.checkInvariants();
        }
        quietTicks = isQuiet ? quietTicks - 1 : core.quietTicks();
        return effects;
    }

    private void execute(SessionEffect<Reply> effect) {
        switch (effect) {
            case SessionEffect.Protocol<Reply>(Effect protocol) -> execute(protocol);
            case SessionEffect.WriteSettled<Reply>(long request, var outcome) -> {
                Requester requester = requesters.remove(request);
                if (requester != null) {
                    requester.settled(outcome);
                }
            }
            case SessionEffect.ReadReady<Reply>(long request) -> {
                Requester requester = requesters.remove(request);
                if (requester != null) {
                    requester.readable(applier.state());
                }
            }
            case SessionEffect.Changed<Reply>(long request, ChangeOutcome outcome) -> {
                Consumer<ChangeOutcome> administrator = administrators.remove(request);
                if (administrator != null) {
                    administrator.accept(outcome);
                }
            }
            case SessionEffect.ReadFailed<Reply>(long request, var failure) -> {
                Requester requester = requesters.remove(request);
                if (requester != null) {
                    requester.unreadable();
                }
            }
        }
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Send(Envelope envelope) -> send(envelope);
            case Effect.Persist persist -> {
                writesIssuedAt.put(persist.id(), ticks);
                node.disk().submit(persist);
            }
            case Effect.Chosen(long slot, Entry entry) -> {
                world.trace()
                        .event(
                                node.name(),
                                () -> "chosen " + slot + "=" + world.describe().entry(entry));
                world.oracles().chosen(node, slot, entry);
                applier.chosen(slot, entry);
            }
            case Effect.ServePage page -> node.disk().submit(page);
            case Effect.LeadershipChanged(Effect.Role newRole, var leader) -> {
                role = newRole;
                leadershipChanges++;
                if (newRole == Effect.Role.LEADER) {
                    leaderships++;
                    world.oracles().peace().leads(node.name());
                }
                world.trace()
                        .event(node.name(), newRole + " " + world.describe().ballot(leader));
            }
            case Effect.Halt(String reason) -> {
                world.trace().event(node.name(), "halts: " + reason);
                world.oracles().halts(node, reason);
                node.halt();
            }
            case Effect.FetchSnapshot(MemberId from) -> {
                Violation.require(
                        !fetching, "one snapshot at a time", () -> node.name() + " fetches two snapshots at once");
                fetching = true;
                world.trace()
                        .event(
                                node.name(),
                                "fetches a snapshot of " + world.describe().member(from));
                fetch(from);
            }
            case Effect.ConfigurationChanged(long slot, var latest) ->
                world.oracles().knows(node, slot, latest);
            case Effect.Removed removed -> {
                world.trace().event(node.name(), "is removed");
                world.oracles().removed(node);
                node.toldRemoved();
            }
            case Effect.PeerDigest(MemberId other, long slot, long hash) -> {
                standing.comparison().heard(other, List.of(new Digest(slot, hash)));
                judge();
            }
            case Effect.Changed changed -> throw new Violation("session layer", "passes on " + changed);
            case Effect.ReadReady ready -> throw new Violation("session layer", "passes on " + ready);
            case Effect.ReadRejected rejected -> throw new Violation("session layer", "passes on " + rejected);
            case Effect.Rejected rejected -> throw new Violation("session layer", "passes on " + rejected);
        }
    }

    private void fetch(MemberId from) {
        int source = world.cast().index(from);
        if (source < 0) {
            input(new SessionInput.Protocol<>(new Input.InstallFailed())); // from a forged message: there is no sender
        } else {
            new Download(world, node, world.node(source)).start();
        }
    }

    private void send(Envelope envelope) {
        world.trace().event(node.name(), () -> "> " + world.describe().envelope(envelope));
        world.oracles().sent(node, envelope);
        world.network().send(envelope);
    }

    /** A batch is durable. Sends the messages that waited for it, and informs the core. */
    void durable(List<Effect> batch, long micros) {
        long last = -1;
        for (Effect effect : batch) {
            if (!alive) {
                return;
            }
            switch (effect) {
                case Effect.Persist persist -> {
                    release(persist);
                    last = persist.id();
                }
                case Effect.ServePage page -> servePage(page);
                default -> throw new IllegalStateException("not for the disk: " + effect);
            }
        }
        if (alive && last >= 0) {
            input(new SessionInput.Protocol<>(new Input.Persisted(last, micros)));
        }
        if (alive) {
            applier.replay();
        }
    }

    private void release(Effect.Persist persist) {
        for (Envelope envelope : persist.sendAfterSync()) {
            if (alive && world.conditions().crashesHere(node.index())) {
                world.trace().event(node.name(), "dies after a write");
                node.crash();
            }
            if (alive) {
                send(envelope);
            }
        }
    }

    private void servePage(Effect.ServePage page) {
        DurableImage image = node.disk().image();
        List<AcceptedEntry> entries = image.page(page.from(), page.maxBytes(), page.chosenUpTo());
        for (Message part : page.pages(entries, image.truncatedUpTo())) {
            send(new Envelope(world.cast().genesis().cluster(), node.id(), page.to(), Envelope.PROTOCOL_VERSION, part));
        }
        if (alive && entries.isEmpty() && page.from() <= page.chosenUpTo() && image.isDamaged(page.from())) {
            input(new SessionInput.Protocol<>(new Input.Damaged(page.from())));
        }
    }

    // clients of this process

    public void write(List<SessionInput.Write> writes, List<? extends Requester> clients) {
        for (int i = 0; i < writes.size(); i++) {
            requesters.put(writes.get(i).request(), clients.get(i));
        }
        input(new SessionInput.Writes<>(writes));
    }

    public void read(SessionInput.Read read, Requester client) {
        requesters.put(read.request(), client);
        input(new SessionInput.Reads<>(List.of(read)));
    }

    // administrators at this process

    public void change(
            long request, long expectedEpoch, Change change, int deadlineTicks, Consumer<ChangeOutcome> answer) {
        administrators.put(request, answer);
        input(new SessionInput.Change<>(request, expectedEpoch, change, deadlineTicks));
    }

    public void transfer(long request, MemberId target, int deadlineTicks, Consumer<ChangeOutcome> answer) {
        administrators.put(request, answer);
        input(new SessionInput.Transfer<>(request, target, deadlineTicks));
    }

    /** The number of requests without an answer. */
    public int waiting() {
        return requesters.size();
    }
}
