package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.formation.Formation.Question;
import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates nodes that form or join a cluster, in one thread and from one seed. The network drops, delays, duplicates and
 * reorders messages, and disks may be wiped. After each stored genesis, checks that it cannot lead to two clusters.
 */
final class FormationWorld {
    static final int ALPHA = 64;

    private final Random random;
    private final int listed;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Runnable> network = new ArrayList<>();
    private final Map<MemberId, Genesis> storedBy = new LinkedHashMap<>();
    private final Set<Genesis> created = new LinkedHashSet<>();
    private final FormationHistory history = new FormationHistory();
    private double loss = 0.2;
    private double repeat = 0.3;
    private boolean quorumIsKept;

    /** A label with a disk, and the process on it, if one is running. */
    final class Node {
        final int label;
        final Mode mode;
        final List<String> seeds;
        MemberId disk;
        int version = Envelope.PROTOCOL_VERSION;

        @Nullable Membership membership;

        PeerList list;

        @Nullable Formation process;

        @Nullable Genesis deciding;

        Node(int label, Mode mode, PeerList list, List<String> seeds) {
            this.label = label;
            this.mode = mode;
            this.list = list;
            this.seeds = seeds;
            this.disk = freshId();
            start();
        }

        void start() {
            Membership found = membership;
            deciding = null;
            process = found != null
                    ? Formation.formed(disk, plan(), found)
                    : new Formation(disk, plan(), new ClusterId(random.nextLong()));
        }

        FormationPlan plan() {
            return new FormationPlan(mode, name(), label, list, seeds, ALPHA);
        }

        String name() {
            return "n" + label;
        }

        FormationStatus status() {
            return Objects.requireNonNull(process).status();
        }

        void crash() {
            process = null;
            deciding = null;
        }

        void wipe() {
            crash();
            disk = freshId();
            membership = null;
        }

        /** Learns the next configuration from its log, if there is one. */
        void learn() {
            Membership mine = membership;
            if (mine != null && history.hasBegun()) {
                Configuration next = history.after(mine.latest());
                membership = mine.with(next);
                if (process != null) {
                    process.learned(next);
                }
            }
        }
    }

    /** Creates nodes that form a cluster from a list. */
    FormationWorld(long seed, int size) {
        this(seed, size, 0, 0);
    }

    /**
     * Creates nodes of all kinds.
     *
     * @param listed nodes that form a cluster from a list
     * @param joining nodes that may only join, and know the addresses of the listed nodes
     * @param managed nodes that may be bootstrapped or join, and know the addresses of all nodes
     */
    FormationWorld(long seed, int listed, int joining, int managed) {
        random = new Random(seed);
        this.listed = listed;
        for (int label = 1; label <= listed; label++) {
            nodes.add(new Node(label, Mode.STATIC, list(listed), List.of()));
        }
        addOthers(Mode.JOIN, joining, addresses(listed));
        addOthers(Mode.MANAGED, managed, addresses(listed + joining + managed));
    }

    private void addOthers(Mode mode, int count, List<String> seeds) {
        for (int i = 0; i < count; i++) {
            int label = nodes.size() + 1;
            nodes.add(new Node(label, mode, new PeerList(List.of(line(label))), seeds));
        }
    }

    private static List<String> addresses(int count) {
        return count == 0
                ? List.of()
                : list(count).peers().stream().map(ListedPeer::peer).toList();
    }

    static PeerList list(int size) {
        List<ListedPeer> peers = new ArrayList<>();
        for (int label = 1; label <= size; label++) {
            peers.add(line(label));
        }
        return new PeerList(peers);
    }

    static ListedPeer line(int label) {
        return new ListedPeer(label, "host:" + (3000 + label), "host:" + (4000 + label), "host:" + (5000 + label));
    }

    private MemberId freshId() {
        return new MemberId(random.nextLong());
    }

    List<Node> nodes() {
        return nodes;
    }

    FormationHistory history() {
        return history;
    }

    Set<Genesis> stored() {
        return new LinkedHashSet<>(storedBy.values());
    }

    /** Simulates one event. */
    void step(boolean crashes, boolean wipes) {
        Node node = nodes.get(random.nextInt(nodes.size()));
        int dice = random.nextInt(100);
        if (node.process == null) {
            if (dice < 40) {
                node.start();
            }
        } else if (crashes && dice < 4) {
            node.crash();
        } else if (wipes && dice < 6) {
            wipe(node);
        } else if (dice < 20) {
            finishStoring(node);
        } else if (dice < 45) {
            tick(node);
        } else if (dice < 50) {
            node.learn();
        } else if (!network.isEmpty()) {
            network.remove(random.nextInt(network.size())).run();
        }
    }

    private void wipe(Node node) {
        if (!quorumIsKept || !history.hasBegun() || keepsQuorumWithout(node)) {
            node.wipe();
        }
    }

    private boolean keepsQuorumWithout(Node lost) {
        List<MemberId> keeping = nodes.stream()
                .filter(node -> node != lost && node.membership != null)
                .map(node -> node.disk)
                .toList();
        boolean othersRemember =
                nodes.stream().anyMatch(node -> node != lost && node.mode == Mode.STATIC && node.membership != null);
        return history.latest().isMajority(keeping) && (lost.mode != Mode.STATIC || othersRemember);
    }

    /**
     * Prevents later wipes that would leave the cluster without a quorum, or without a listed node that knows the cluster. A
     * list of nodes with empty disks would form a new cluster, as intended.
     */
    void keepQuorum() {
        quorumIsKept = true;
    }

    /** Adds, promotes or removes a member, if the cluster allows it. */
    void administer() {
        Node node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(3)) {
            case 0 -> add(node);
            case 1 -> history.promote(node.disk, node.membership != null);
            default -> history.remove(history.randomMember(random));
        }
    }

    void add(Node node) {
        ListedPeer line = line(node.label);
        history.add(new Member(node.disk, node.name(), Member.Role.LEARNER, line.peer(), line.http(), line.grpc()));
    }

    /** Bootstraps a cluster with this node as the first member. Returns whether it is or will be the first member. */
    boolean bootstrap(Node node, ClusterId cluster, MemberId member) {
        Formation process = node.process;
        if (process == null) {
            return false;
        }
        return switch (process.bootstrap(cluster, member)) {
            case BootstrapOutcome.Store store -> {
                created.add(store.genesis());
                node.deciding = store.genesis();
                yield true;
            }
            case BootstrapOutcome.Done _ -> true;
            case BootstrapOutcome.Rejected _ -> false;
        };
    }

    /** Ends all faults, and starts all nodes. */
    void heal() {
        loss = 0;
        repeat = 0;
        for (Node node : nodes) {
            boolean odd = node.mode == Mode.STATIC && !node.list.equals(list(listed));
            if (node.process == null || odd) {
                node.list = odd ? list(listed) : node.list;
                node.start();
            }
        }
    }

    /** Lets all nodes send requests, delivers all messages, stores all decisions, and lets nodes with a log catch up. */
    void round() {
        for (Node node : nodes) {
            tick(node);
        }
        while (!network.isEmpty()) {
            network.removeFirst().run();
        }
        for (Node node : nodes) {
            finishStoring(node);
            while (node.membership != null
                    && node.membership.latest().epoch() < history.latest().epoch()) {
                node.learn();
            }
        }
    }

    private void tick(Node node) {
        Formation process = node.process;
        if (process == null) {
            return;
        }
        process.conclude().ifPresent(genesis -> {
            created.add(genesis);
            node.deciding = genesis;
        });
        Introduction me = process.introduction();
        for (Question question : process.ask()) {
            deliver(() -> request(node, process, question, me));
        }
    }

    /** Delivers a request to the process that now runs at its address. Only the process that asked gets the answer. */
    private void request(Node asker, Formation process, Question question, Introduction me) {
        Node asked = at(question.address());
        if (asked == null || asked.process == null) {
            deliver(() -> process.silent(question));
            return;
        }
        Introduction answer = asked.process.introduce(me).withVersion(asked.version);
        deliver(() -> {
            if (asker.process == process) {
                process.answered(question, answer).ifPresent(genesis -> asker.deciding = genesis);
            }
        });
    }

    private @Nullable Node at(String address) {
        return nodes.stream()
                .filter(node -> line(node.label).peer().equals(address))
                .findFirst()
                .orElse(null);
    }

    private void deliver(Runnable delivery) {
        if (random.nextDouble() < loss) {
            return;
        }
        network.add(delivery);
        if (random.nextDouble() < repeat) {
            network.add(delivery);
        }
    }

    /** Makes a decided genesis durable. The process may crash before it learns this. */
    private void finishStoring(Node node) {
        Genesis decided = node.deciding;
        Formation process = node.process;
        if (decided == null || process == null) {
            return;
        }
        node.membership = Membership.of(decided);
        node.deciding = null;
        noteStored(node.disk, decided);
        if (loss > 0 && random.nextInt(5) == 0) {
            node.crash();
        } else {
            process.stored();
        }
    }

    private void noteStored(MemberId member, Genesis genesis) {
        Genesis before = storedBy.putIfAbsent(member, genesis);
        check(before == null || before.equals(genesis), "a member stored two geneses");
        check(created.contains(genesis), "a genesis that no node created");
        history.begin(genesis);
        check(
                genesis.configuration().isVoter(member) || history.wasLearner(member),
                "a genesis was stored by a node that its cluster never added");
        for (Node node : nodes) {
            check(
                    node.membership == null || node.membership.genesis().equals(genesis),
                    "two clusters on the disks of one list");
        }
    }

    Optional<Genesis> common() {
        Set<Genesis> all = new LinkedHashSet<>();
        for (Node node : nodes) {
            if (node.membership == null) {
                return Optional.empty();
            }
            all.add(node.membership.genesis());
        }
        return all.size() == 1 ? Optional.of(all.iterator().next()) : Optional.empty();
    }

    private static void check(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }
}
