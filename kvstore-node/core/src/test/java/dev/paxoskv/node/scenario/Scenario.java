package dev.paxoskv.node.scenario;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.simulation.Network;
import dev.paxoskv.node.simulation.ScriptedCluster;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs a scenario: one command per line, {@code #} for comments. Nodes are A, B, C and so on; {@code *} matches all.
 *
 * <pre>
 * nodes 3                     starts the cluster; must come first; may be followed by {@code alpha 8} and by
 *                             {@code heartbeat 5 missed 3 resend 10} (ticks, rounds, ticks)
 * join                        starts a node with an empty disk that is not a member yet; its name is the next letter
 * run 20                      runs this number of ticks
 * clock A off | on            stops or starts the clock of a node
 * crash A, restart A          kills or starts a process; the disk survives
 * checkpoint A                makes the applied state durable
 * disk A hold | go            blocks writes, or lets them complete
 * applier A hold | go         the state machine stops to apply entries, or continues
 * disk A slow | fast          writes take one or two ticks, or a small part of a tick
 * cut A-B | A>B               cuts a link or one direction of it; connect restores all links, and heal also ends all holds
 * refuse A>B                  A learns that the host of B refuses connections
 * links A lossy | far | fast  the links of a node retransmit packets, have a long steady delay, or neither
 * loss 80                     drops this percentage of messages
 * hold A>B Kind ...           holds messages of these kinds, or all; {@code Accept@12} only those for slot 12;
 *                             deliver releases held messages, drop discards them, repeat delivers copies of them
 * truncate A                  truncates the log up to the checkpoint
 * damage A 12                 makes a slot of the log unreadable; the process dies
 * damage A promise            makes the promise unreadable; the process dies
 * diverge A                   the state machine computes a different state from now on
 * change c1 A add D           requests a change of members from A; also promote, demote, remove, move; c1 names the request
 * transfer t1 A B             requests a leadership transfer to B from A; without B, to any voter
 * any configuration           the oracles allow any sequence of configurations
 * put w1 A key value          a client of A writes; w1 names the request
 * fill A 100                  a client of A writes this number of keys; {@code apart} one per tick, each in its own slot
 * read r1 A key               a client of A reads
 * clients move | stay         whether the clients of later requests would repeat them at another member
 * mark                        starts to count new leaders
 * expect [within 30] ...      a condition holds now, or within this number of ticks; with {@code for 30}, at each tick:
 *     leader A | leader       A leads and a majority follows it; the same for any node
 *     leader A B              the same for one of these
 *     claims A                A believes that it leads
 *     w1 done | w1 open       a request is answered or not
 *     w1 back                 a request was sent back without an effect
 *     obstacle A CUT_OFF      A has an obstacle with this cause, or {@code none}; may be followed by {@code lasting}
 *     impaired A HUNG_DISK    A reports this impairment, or {@code none}
 *     c1 is done              a change or transfer is done, or unknown, open, or rejected for this reason
 *     voters ABC, learners D  the members of the last chosen configuration; or {@code none}
 *     settled                 that configuration is settled
 *     removed C, halted C     C knows that it was removed; it has stopped permanently
 *     whole A                 every record on A's disk is readable
 *     truncated A 12          the log of A starts after slot 12 or later
 *     r1 = value              a read returned this value; {@code none} for no value
 *     value A key = value     the applied state of A has this value
 *     level                   every running member has applied all chosen slots
 *     behind A 100            A lacks at least this number of chosen slots
 *     leaderships 1           at most this number of new leaders since the mark
 *     copies 0                the log has at most this number of duplicate commands
 *     filled                  every write of {@code fill} is answered
 * </pre>
 */
final class Scenario {
    private static final int ALPHA = 256;

    private final String name;
    private final List<String> lines;
    private final Tamper.Factory tampers;
    private final long seed;
    private ScriptedCluster cluster;
    private int filled;

    Scenario(String name, List<String> lines, long seed, Tamper.Factory tampers) {
        this.name = name;
        this.lines = lines;
        this.seed = seed;
        this.tampers = tampers;
        cluster = new ScriptedCluster(1, ALPHA, Tuning.defaults(), seed, tampers);
    }

    /** Runs all lines, then the checks of the clients' history. */
    void run() {
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            if (!line.isEmpty()) {
                run(i + 1, line);
            }
        }
        cluster.finish();
    }

    private void run(int number, String line) {
        try {
            execute(line.split("\\s+"));
        } catch (AssertionError | RuntimeException failed) {
            throw new AssertionError(
                    name + " line " + number + ", \"" + line + "\": " + failed.getMessage() + tail(), failed);
        }
    }

    private String tail() {
        List<String> trace = cluster.trace();
        return "\nThe last events:\n" + String.join("\n", trace.subList(Math.max(0, trace.size() - 40), trace.size()));
    }

    private void execute(String[] words) {
        switch (words[0]) {
            case "nodes" ->
                cluster = new ScriptedCluster(
                        integer(words[1]), number(words, "alpha", ALPHA), tuning(words), seed, tampers);
            case "join" -> cluster.join();
            case "truncate" -> each(words[1], cluster::truncate);
            case "damage" -> damage(node(words[1]), words[2]);
            case "diverge" -> cluster.diverge(node(words[1]));
            case "change" -> cluster.change(words[1], node(words[2]), change(words[3], node(words[4])));
            case "transfer" -> cluster.transfer(words[1], node(words[2]), words.length > 3 ? node(words[3]) : -1);
            case "any" -> cluster.anyConfiguration();
            case "run" -> cluster.run(integer(words[1]));
            case "clock" -> each(words[1], node -> cluster.clock(node, words[2].equals("on")));
            case "crash" -> each(words[1], cluster::crash);
            case "restart" -> each(words[1], cluster::restart);
            case "checkpoint" -> each(words[1], cluster::checkpoint);
            case "applier" -> each(words[1], node -> cluster.holdApplier(node, words[2].equals("hold")));
            case "disk" -> each(words[1], node -> disk(node, words[2]));
            case "cut" -> Arrays.stream(words).skip(1).forEach(this::cut);
            case "refuse" -> cluster.refuseConnection(node(words[1].substring(0, 1)), node(words[1].substring(2)));
            case "connect" -> cluster.connectAll();
            case "heal" -> {
                cluster.connectAll();
                cluster.holdNothing();
            }
            case "links" ->
                each(words[1], node -> cluster.links(node, Network.Links.valueOf(words[2].toUpperCase(Locale.ROOT))));
            case "loss" -> cluster.loss(integer(words[1]));
            case "hold" -> cluster.hold(messages(words));
            case "deliver" -> requireAny(cluster.deliver(messages(words)));
            case "repeat" -> requireAny(cluster.repeat(messages(words)));
            case "drop" -> requireAny(cluster.drop(messages(words)));
            case "put" -> cluster.put(words[1], node(words[2]), words[3], words[4]);
            case "fill" ->
                fill(node(words[1]), integer(words[2]), Arrays.asList(words).contains("apart"));
            case "read" -> cluster.read(words[1], node(words[2]), words[3]);
            case "clients" -> cluster.movable(words[1].equals("move"));
            case "mark" -> cluster.mark();
            case "expect" -> expect(words);
            default -> throw new IllegalArgumentException("no such command");
        }
    }

    /** The production tuning, with the times from the command. */
    private static Tuning tuning(String[] words) {
        Tuning production = Tuning.defaults();
        return production.withTimes(
                number(words, "heartbeat", production.heartbeatTicks()),
                number(words, "missed", production.missedRounds()),
                number(words, "resend", production.resendTicks()));
    }

    /** The number after a word, or the default if the word is missing. */
    private static int number(String[] words, String word, int otherwise) {
        int at = Arrays.asList(words).indexOf(word);
        return at < 0 ? otherwise : integer(words[at + 1]);
    }

    private Change change(String what, int node) {
        Member member = cluster.member(node);
        return switch (what) {
            case "add" -> new Change.AddLearner(member);
            case "move" ->
                new Change.Update(new Member(
                        member.id(),
                        member.name(),
                        member.role(),
                        "elsewhere",
                        member.httpAddress(),
                        member.grpcAddress()));
            case "promote" -> new Change.Promote(member.id());
            case "demote" -> new Change.Demote(member.id());
            case "remove" -> new Change.Remove(member.id());
            default -> throw new IllegalArgumentException("no such change");
        };
    }

    private void fill(int node, int count, boolean apart) {
        for (int i = 0; i < count; i++) {
            String number = "fill" + ++filled;
            cluster.put(number, node, number, number);
            cluster.run(apart ? 1 : 0);
        }
    }

    private void disk(int node, String what) {
        switch (what) {
            case "hold" -> cluster.holdDisk(node, true);
            case "go" -> cluster.holdDisk(node, false);
            case "slow" -> cluster.slowDisk(node, true);
            case "fast" -> cluster.slowDisk(node, false);
            default -> throw new IllegalArgumentException("no such disk state");
        }
    }

    private void damage(int node, String what) {
        if (what.equals("promise")) {
            cluster.damagePromise(node);
        } else {
            cluster.damage(node, integer(what));
        }
    }

    private void cut(String link) {
        int from = node(link.substring(0, 1));
        int to = node(link.substring(2));
        cluster.cut(from, to);
        if (link.charAt(1) == '-') {
            cluster.cut(to, from);
        }
    }

    private Predicate<Envelope> messages(String[] words) {
        String from = words[1].substring(0, 1);
        String to = words[1].substring(2);
        List<String> kinds = Arrays.asList(words).subList(2, words.length);
        return envelope -> matches(from, cluster.from(envelope))
                && matches(to, cluster.to(envelope))
                && (kinds.isEmpty() || kinds.stream().anyMatch(kind -> isOf(kind, envelope.message())));
    }

    private static boolean isOf(String kind, Message message) {
        String name = message.getClass().getSimpleName();
        return kind.equals(name)
                || (message instanceof Message.Accept accept && kind.equals(name + "@" + accept.slot()));
    }

    private static boolean matches(String name, int node) {
        return name.equals("*") || node(name) == node;
    }

    private static void requireAny(int messages) {
        if (messages == 0) {
            throw new AssertionError("no held message matches");
        }
    }

    private void expect(String[] words) {
        if (words[1].equals("for")) {
            for (int i = 0; i < integer(words[2]); i++) {
                cluster.run(1);
                expect(Arrays.copyOfRange(words, 2, words.length));
            }
            return;
        }
        boolean waits = words[1].equals("within");
        int ticks = waits ? integer(words[2]) : 0;
        String[] condition = Arrays.copyOfRange(words, waits ? 3 : 1, words.length);
        BooleanSupplier holds = () -> holds(condition);
        for (int i = 0; i < ticks && !holds.getAsBoolean(); i++) {
            cluster.run(1);
        }
        if (!holds.getAsBoolean()) {
            throw new AssertionError("does not hold");
        }
    }

    private boolean holds(String[] words) {
        return switch (words[0]) {
            case "leader" ->
                words.length == 1
                        ? cluster.leader() >= 0
                        : Arrays.stream(words).skip(1).anyMatch(name -> cluster.leader() == node(name));
            case "claims" -> cluster.believesToLead(node(words[1]));
            case "obstacle" -> hasObstacle(words);
            case "impaired" ->
                cluster.status(node(words[1])).impairment()
                        == (words[2].equals("none") ? null : Impairment.valueOf(words[2]));
            case "level" -> cluster.isLevel();
            case "behind" -> cluster.chosen() - cluster.applied(node(words[1])) >= integer(words[2]);
            case "copies" -> cluster.copies() <= integer(words[1]);
            case "leaderships" -> cluster.leaderships() <= integer(words[1]);
            case "value" ->
                String.valueOf(cluster.value(node(words[1]), words[2])).equals(value(words[4]));
            case "filled" -> isFilled();
            case "voters" -> cluster.members(true).equals(words[1]);
            case "learners" -> cluster.members(false).equals(words[1].equals("none") ? "" : words[1]);
            case "settled" -> cluster.isSettled();
            case "removed" -> cluster.knowsItIsRemoved(node(words[1]));
            case "halted" -> cluster.isHalted(node(words[1]));
            case "whole" -> cluster.isWhole(node(words[1]));
            case "truncated" -> cluster.truncatedUpTo(node(words[1])) >= integer(words[2]);
            default -> request(words);
        };
    }

    private boolean hasObstacle(String[] words) {
        Obstacle expected =
                words[2].equals("none") ? null : new Obstacle(Obstacle.Cause.valueOf(words[2]), words.length > 3);
        return Objects.equals(cluster.obstacle(node(words[1])), expected);
    }

    private boolean isFilled() {
        for (int i = 1; i <= filled; i++) {
            if (!cluster.isAnswered("fill" + i)) {
                return false;
            }
        }
        return true;
    }

    private boolean request(String[] words) {
        return switch (words[1]) {
            case "done" -> cluster.isAnswered(words[0]);
            case "is" -> cluster.outcome(words[0]).equals(words[2]);
            case "open" -> !cluster.isAnswered(words[0]) && !cluster.isSentBack(words[0]);
            case "back" -> cluster.isSentBack(words[0]);
            case "=" ->
                cluster.isAnswered(words[0])
                        && String.valueOf(cluster.seen(words[0])).equals(value(words[2]));
            default -> throw new IllegalArgumentException("no such condition");
        };
    }

    private static String value(String word) {
        return word.equals("none") ? "null" : word;
    }

    private interface ForNode {
        void accept(int node);
    }

    private void each(String name, ForNode action) {
        if (!name.equals("*")) {
            action.accept(node(name));
            return;
        }
        for (int node = 0; node < cluster.size(); node++) {
            action.accept(node);
        }
    }

    private static int node(String name) {
        if (name.length() != 1 || name.charAt(0) < 'A' || name.charAt(0) > 'Z') {
            throw new IllegalArgumentException("\"" + name + "\" is not a node");
        }
        return name.charAt(0) - 'A';
    }

    private static int integer(String word) {
        return Integer.parseInt(word);
    }
}
