package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.paxos.formation.Formation;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.FormationStatus.Phase;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.formation.Publication;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.Members;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.faults.Losses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds members before they start. Two machines compete for each of them, and a founder whose disk is lost returns with its
 * old list. The machines run the real {@link Formation}, and may crash or lose their disks at each step.
 */
public final class Newcomers {
    private static final int MAX_RESERVED = 4;
    private static final int DEADLINE_TICKS = 30;

    private final World world;
    private final SeededRandom dice;
    private final Losses losses;
    private final List<Machine> machines = new ArrayList<>();
    private final List<Node> reserved = new ArrayList<>();
    private final Map<Event, Integer> events = new TreeMap<>();
    private long requests = Long.MIN_VALUE;
    private boolean stopped;

    /** What the runs must contain to show anything. */
    public enum Event {
        JOINED,
        CLAIM_REJECTED,
        CRASHED_BEFORE_STORING,
        WIPED_BEFORE_STORING,
        WIPED_AFTER_JOINING,
        KEPT_OUT,
        FOUNDER_KEPT_OUT,
        PROMOTED_ITSELF,
        PUBLISHED
    }

    public Newcomers(World world, SeededRandom dice, Losses losses) {
        this.world = world;
        this.dice = dice;
        this.losses = losses;
    }

    public void start() {
        List<ListedPeer> founders = world.nodes().stream().map(Newcomers::line).toList();
        if (founders.size() > 1) {
            for (Node founder : world.nodes()) {
                machines.add(new Machine(founder, Mode.STATIC, founders));
            }
        }
        world.after(World.TICK, this::act);
    }

    /** Stops all requests and machines that have not joined. */
    public void stop() {
        stopped = true;
    }

    public Map<Event, Integer> events() {
        return events;
    }

    private static ListedPeer line(Node node) {
        return new ListedPeer(node.index() + 1, node.name() + ":3000", ":4000", ":5000");
    }

    private void act() {
        if (!stopped) {
            reserve(dice.oneOf(world.nodes()));
            machines.forEach(Machine::act);
            world.after(dice.between(1L, 6 * World.TICK), this::act);
        }
    }

    private void reserve(Node through) {
        if (!through.isRunning()) {
            return;
        }
        if (!reserved.isEmpty()
                && !world.oracles().membership().wasMember(reserved.getLast().id())) {
            Node place = reserved.getLast();
            request(through, new Change.Reserve(place.id(), line(place).peer(), dice.chance(0.6)));
        } else if (reserved.size() < MAX_RESERVED
                && world.cast().size() < Members.MAX_NODES
                && (reserved.isEmpty() || dice.chance(0.05))) {
            Node place = world.join();
            place.vacant(true);
            reserved.add(place);
            machines.add(new Machine(place, Mode.JOIN, List.of(line(place))));
            machines.add(new Machine(place, Mode.JOIN, List.of(line(place))));
        }
    }

    private static Configuration latest(Node node) {
        return node.requireProcess().status().latest();
    }

    private void request(Node through, Change change) {
        Configuration known = latest(through);
        if (!losses.leavesMajority(losses.after(known, change))) {
            return;
        }
        losses.requested(known, change);
        through.requireProcess().change(++requests, known.epoch(), change, DEADLINE_TICKS, outcome -> {
            world.trace().event(through.name(), () -> world.describe().change(change) + ": " + outcome);
            world.oracles().changed(change, known.epoch(), outcome);
            boolean done = outcome instanceof ChangeOutcome.Done;
            boolean taken = outcome instanceof ChangeOutcome.Rejected(Reason reason, String _)
                    && reason == Reason.ALREADY_MEMBER;
            count(Event.CLAIM_REJECTED, taken && change instanceof Change.Claim);
            count(Event.PROMOTED_ITSELF, done && change instanceof Change.Promote);
            count(Event.PUBLISHED, done && change instanceof Change.Update);
        });
    }

    private void count(Event event, boolean happened) {
        if (happened) {
            events.merge(event, 1, Integer::sum);
        }
    }

    /** A machine at the address of a member. Once its directory has the genesis, the member's {@link Node} stands for it. */
    private final class Machine {
        private final Node place;
        private final FormationPlan plan;
        private MemberId directory = new MemberId(dice.any() | 1);
        private Formation process;
        private boolean joined;

        Machine(Node place, Mode mode, List<ListedPeer> list) {
            this.place = place;
            plan = new FormationPlan(
                    mode, place.name(), place.index() + 1, new PeerList(list), List.of("seed:3000"), 1);
            process = new Formation(directory, plan, new ClusterId(2));
            joined = mode == Mode.STATIC;
        }

        void act() {
            if (!joined) {
                ask(dice.oneOf(world.nodes()));
            } else if (place.isLost()
                    || (dice.chance(plan.mode() == Mode.JOIN ? 0.02 : 0.001) && losses.mayLose(place))) {
                count(Event.WIPED_AFTER_JOINING, plan.mode() == Mode.JOIN);
                place.lose();
                restart(true);
            } else if (plan.mode() == Mode.JOIN && place.serves()) {
                Configuration known = latest(place);
                Publication own = new Publication(place.name(), ":4000", ":5000", List.of("https://" + place.name()));
                known.member(place.id()).flatMap(own::next).ifPresent(change -> request(place, change));
            }
        }

        private void restart(boolean wiped) {
            world.trace().event(place.name(), "directory " + directory + (wiped ? " is wiped" : " restarts"));
            directory = wiped ? new MemberId(dice.any() | 1) : directory;
            process = new Formation(directory, plan, new ClusterId(2));
            joined = false;
        }

        private void ask(Node member) {
            if (dice.chance(0.05)) {
                restart(dice.chance(0.2));
            }
            Formation asking = process;
            asking.ask().stream()
                    .findFirst()
                    .ifPresent(question -> send(place, member, () -> {
                        if (member.isRunning()) {
                            Membership known = new Membership(world.cast().genesis(), latest(member));
                            world.oracles()
                                    .knows(
                                            member,
                                            member.requireProcess().status().latestSlot(),
                                            known.latest());
                            Introduction answer = new Introduction(
                                    member.id(), member.name(), question.label(), plan.list(), known, MemberId.NONE);
                            send(member, place, () -> answered(asking, question, answer));
                            known.latest()
                                    .member(place.id())
                                    .filter(listed -> !listed.isStarted())
                                    .flatMap(asking.introduction()::claim)
                                    .ifPresent(claim -> submitLater(member, claim));
                        }
                    }));
        }

        /** The member's call to the reserved address can take so long that another claim is chosen meanwhile. */
        private void submitLater(Node member, Change claim) {
            world.after(dice.skewed(World.TICK, 100 * World.TICK), () -> {
                if (!stopped && member.isRunning()) {
                    request(member, claim);
                }
            });
        }

        private void answered(Formation asking, Formation.Question question, Introduction answer) {
            if (asking != process) {
                return;
            }
            if (process.answered(question, answer).isEmpty()) {
                Violation.require(
                        process.conclude().isEmpty(), "one cluster", () -> place.name() + " founds another one");
                count(
                        plan.mode() == Mode.JOIN ? Event.KEPT_OUT : Event.FOUNDER_KEPT_OUT,
                        process.status().phase() == Phase.TAKEN);
            } else if (dice.chance(0.4)) {
                boolean wiped = dice.chance(0.3);
                count(wiped ? Event.WIPED_BEFORE_STORING : Event.CRASHED_BEFORE_STORING, true);
                restart(wiped);
            } else {
                world.trace().event(place.name(), "directory " + directory + " stores the genesis");
                world.oracles().membership().occupied(process.member(), directory);
                count(Event.JOINED, true);
                process.stored();
                joined = true;
                place.vacant(false);
                place.start();
            }
        }

        private void send(Node from, Node to, Runnable arrival) {
            world.network().send(from.index(), to.index(), () -> {
                if (!stopped) {
                    arrival.run();
                }
            });
        }
    }
}
