package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.FormationStatus.Phase;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Cluster formation for one node. The node forms a cluster from a static list, joins an existing one, or is
 * bootstrapped as the first member of a new one. A node without a genesis repeatedly asks all known peers for their
 * identity:
 * <ul>
 * <li>A peer belongs to a cluster whose newest configuration lists this member: this node stores the same genesis. It is one
 * of the nodes that formed the cluster, was added as a learner, or its directory has claimed a reserved member.
 * <li>A peer belongs to a cluster that does not list this member: this node has an empty disk, and the cluster is already
 * formed. It does not vote, reports this, and continues to ask until it is added. See {@link Joining}.
 * <li>This node is the <em>coordinator</em>, the one with the lowest label. All other nodes have responded, have no genesis,
 * have the same list and different ids, and are pledged to it. Then it creates the genesis and stores it. The other nodes
 * fetch it.
 * </ul>
 *
 * <p>This is safe whenever a process crashes, and when a coordinator loses its disk and returns with another member id. A
 * node that pledges itself to a coordinator ignores all responses to its earlier questions. So a delayed genesis of an old
 * coordinator cannot be stored by a node that a new coordinator counts on. The only requirement is that two processes with
 * the same label never run at the same time.
 *
 * <p>Pure and not thread-safe: the caller handles the network and the disk. It makes the decisions of {@link #answered},
 * {@link #conclude} and {@link #bootstrap} durable and then calls {@link #stored}. Other nodes learn nothing about a
 * decision before that.
 */
public final class Formation {
    private final MemberId self;
    private final FormationPlan plan;
    private final ClusterId proposedCluster;
    private final GenesisMaker maker;
    private final Joining joining;

    /** The latest response of each listed peer; none if the last question had no response. */
    private final Map<Integer, Introduction> answers = new TreeMap<>();

    private final Map<String, Long> newestHandled = new HashMap<>();
    private long nextQuestion = 1;

    /** The member that this directory acts as: its own id, unless it has claimed a reserved one. */
    private MemberId actsAs;

    /** The peer address of a member of an existing cluster that has called this node. */
    private @Nullable String caller;

    /** The cluster whose {@link Invitation} this node has accepted. */
    private @Nullable ClusterId inviter;

    private MemberId pledgedTo = MemberId.NONE;

    /** Responses to questions below this number are ignored. */
    private long firstValidQuestion;

    private @Nullable Membership storing;
    private @Nullable Membership membership;

    /**
     * A question to one peer. Its response, or its failure, is reported with it.
     *
     * @param label the peer's label in the list; 0 if it has none
     * @param address the peer's address
     * @param number an ascending number
     */
    public record Question(int label, String address, long number) {}

    /**
     * Creates a node without a genesis.
     *
     * @param self its member id
     * @param plan its configuration
     * @param proposedCluster the cluster id for a genesis that it creates: random, and new for every process
     */
    public Formation(MemberId self, FormationPlan plan, ClusterId proposedCluster) {
        this.self = self;
        this.actsAs = self;
        this.plan = plan;
        this.proposedCluster = proposedCluster;
        this.maker = new GenesisMaker(self, plan);
        this.joining = new Joining(self, plan);
    }

    /** Creates a node with a genesis, which only responds to questions. */
    public static Formation formed(MemberId self, FormationPlan plan, Membership membership) {
        Formation formation = new Formation(self, plan, membership.genesis().cluster());
        formation.membership = membership;
        return formation;
    }

    /** Starts a round and returns its questions; none once the cluster is formed. */
    public List<Question> ask() {
        List<Question> questions = new ArrayList<>();
        if (membership == null && storing == null) {
            Set<String> asked = new HashSet<>(List.of(plan.own().peer()));
            if (inviter == null) {
                for (ListedPeer peer : plan.list().peers()) {
                    ask(peer.label(), peer.peer(), asked, questions);
                }
                plan.seeds().forEach(seed -> ask(0, seed, asked, questions));
            }
            if (caller != null) {
                ask(0, caller, asked, questions);
            }
            joining.members().stream()
                    .filter(member -> inviter == null || member.isStarted())
                    .forEach(member -> ask(0, member.peerAddress(), asked, questions));
            newestHandled.keySet().retainAll(asked);
        }
        return questions;
    }

    private void ask(int label, String address, Set<String> asked, List<Question> questions) {
        if (asked.add(address)) {
            questions.add(new Question(label, address, nextQuestion++));
        }
    }

    /** Ends a round. Returns the genesis to store, if this node is the coordinator and can create it now. */
    public Optional<Genesis> conclude() {
        if (membership != null || storing != null || caller != null || !plan.isCoordinator()) {
            return Optional.empty();
        }
        return contradiction().isPresent()
                ? Optional.empty()
                : maker.ofList(proposedCluster, answers).map(made -> decide(Membership.of(made)));
    }

    /** Processes a response. Returns the genesis to store, if the response shows that this node belongs to a cluster. */
    public Optional<Genesis> answered(Question question, Introduction answer) {
        if (membership != null || storing != null || !isCurrent(question)) {
            return Optional.empty();
        }
        if (question.label() != 0) {
            answers.put(question.label(), answer);
        }
        if (answer.membership() != null
                && (inviter == null || answer.membership().genesis().cluster().equals(inviter))) {
            joining.heard(answer.membership());
        }
        return joining.home().map(this::decide);
    }

    /**
     * A member of an existing cluster expects a member at this node's address. This node then asks it, and founds no
     * cluster. A founder whose list has only itself cannot learn in another way that it has lost its disk.
     */
    public void calledBy(String peerAddress) {
        if (inviter == null) {
            caller = peerAddress;
        }
    }

    /**
     * This node has set its data aside for an invitation. Whatever its settings say, it helps to found no cluster, and asks
     * and joins only the one that has invited it. A second recovered cluster would take a question for a claim.
     */
    public void accepted(Invitation invitation) {
        caller = invitation.address();
        inviter = invitation.cluster();
    }

    /** The member id to store with the genesis. */
    public MemberId member() {
        return actsAs;
    }

    /** There was no response in time. */
    public void silent(Question question) {
        if (isCurrent(question)) {
            answers.remove(question.label());
        }
    }

    /** Returns whether the question is newer than the last one that was handled for its address, and marks it as handled. */
    private boolean isCurrent(Question question) {
        if (question.number() < firstValidQuestion
                || question.number() <= newestHandled.getOrDefault(question.address(), 0L)) {
            return false;
        }
        newestHandled.put(question.address(), question.number());
        return true;
    }

    /**
     * Makes this node the first member of a new cluster, if that is allowed.
     *
     * @param cluster the new cluster's id
     * @param member the expected member id; any other id than this node's is rejected
     */
    public BootstrapOutcome bootstrap(ClusterId cluster, MemberId member) {
        Membership mine = membership;
        Optional<String> rejection = bootstrapRejection(cluster, member);
        if (rejection.isPresent()) {
            return new BootstrapOutcome.Rejected(rejection.get());
        }
        if (mine != null) {
            return new BootstrapOutcome.Done(mine.genesis());
        }
        return new BootstrapOutcome.Store(decide(Membership.of(maker.alone(cluster))));
    }

    private Optional<String> bootstrapRejection(ClusterId cluster, MemberId member) {
        Membership mine = membership;
        if (!member.equals(self)) {
            return Optional.of(
                    "this is member " + self + ", not " + member + ": its data directory is a different one");
        }
        if (mine != null) {
            Genesis genesis = mine.genesis();
            boolean same = genesis.cluster().equals(cluster)
                    && genesis.configuration().voters().equals(List.of(self));
            return same
                    ? Optional.empty()
                    : Optional.of("this node belongs to cluster " + genesis.cluster() + " already");
        }
        if (plan.mode() != Mode.MANAGED) {
            return Optional.of("this node is not managed: paxoskv.cluster.mode is not \"managed\"");
        }
        if (storing != null) {
            return Optional.of(
                    "this node is about to join cluster " + storing.genesis().cluster());
        }
        return joining.cluster()
                .map(met -> "this node has found cluster " + met + " at its configured seed addresses: add it"
                        + " to that cluster, or start it with other seeds");
    }

    private Genesis decide(Membership decided) {
        storing = decided;
        actsAs = decided.latest().ofDirectory(self).orElseThrow().id();
        return decided.genesis();
    }

    /** The genesis is durable. */
    public void stored() {
        if (storing == null) {
            throw new IllegalStateException("there is no decision that could have been stored");
        }
        membership = storing;
        storing = null;
    }

    /** Records that this configuration of the cluster is chosen; future responses contain it. */
    public void learned(Configuration configuration) {
        if (membership != null) {
            membership = membership.with(configuration);
        }
    }

    /**
     * Responds to a peer that asks for this node's identity. If the peer is the coordinator of the same list, this node
     * pledges itself to it.
     */
    public Introduction introduce(Introduction asker) {
        if (membership == null && storing == null && isMyCoordinator(asker) && !pledgedTo.equals(asker.member())) {
            pledgedTo = asker.member();
            firstValidQuestion = nextQuestion;
            answers.clear();
            joining.forget();
        }
        return introduction();
    }

    /** Returns this node's introduction. */
    public Introduction introduction() {
        return new Introduction(
                membership == null ? self : actsAs,
                plan.name(),
                plan.label(),
                plan.list(),
                membership,
                membership == null ? pledgedTo : MemberId.NONE);
    }

    private boolean isMyCoordinator(Introduction asker) {
        return plan.mode() == Mode.STATIC
                && inviter == null
                && !plan.isCoordinator()
                && asker.label() == plan.list().lowestLabel()
                && asker.membership() == null
                && !asker.member().equals(MemberId.NONE)
                && !asker.member().equals(self)
                && plan.list().merge(asker.list()).isPresent();
    }

    /** Returns the progress of the formation. */
    public FormationStatus status() {
        Membership mine = membership;
        if (mine != null) {
            return new FormationStatus(
                    Phase.FORMED, "member of cluster " + mine.genesis().cluster());
        }
        if (storing != null) {
            return new FormationStatus(
                    Phase.WAITING,
                    "storing the genesis of cluster " + storing.genesis().cluster());
        }
        return joining.status()
                .or(
                        () -> Optional.ofNullable(caller)
                                .map(
                                        address -> new FormationStatus(
                                                Phase.WAITING,
                                                "the member at " + address
                                                        + " expects this node in an existing cluster, so this node founds none; waiting for its response")))
                .or(() -> contradiction().map(text -> new FormationStatus(Phase.MISMATCH, text)))
                .orElseGet(() -> new FormationStatus(Phase.WAITING, new WaitingText(self, plan).of(answers)));
    }

    private Optional<String> contradiction() {
        return plan.mode() == Mode.STATIC ? new Contradictions(self, plan).in(answers) : Optional.empty();
    }
}
