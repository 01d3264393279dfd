package dev.paxoskv.node.server.transport.formation;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.paxoskv.node.data.peer.PeerIdentify;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.OtherClusters;
import dev.paxoskv.node.server.transport.PeerEndpoint;
import dev.paxoskv.node.server.transport.SharedStanding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks other nodes for their clusters. A member without a leader may have been removed, or all other members may have been
 * replaced or have new addresses. A lone member may run beside the cluster that its clients mean. Thread-safe.
 */
public final class ClusterDiscovery implements PeerEndpoint.Inquiry {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Members call a missing peer at least every two seconds. */
    private static final Duration TIME_FOR_CALLS = Duration.ofSeconds(3);

    /** The limit for open questions that strangers have caused. */
    private static final int MAX_INQUIRIES = 4;

    private final PeerIdentify identify;
    private final FormationPlan plan;
    private final Supplier<Introduction> self;
    private final SharedStanding standing;
    private final Map<String, CompletableFuture<Void>> inquiries = new ConcurrentHashMap<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Consumer<String> invitations = _ -> {};

    /**
     * Creates an inactive discovery.
     *
     * @param identify asks nodes for their identity
     * @param plan has the configured addresses
     * @param self this node, a member of a cluster
     * @param standing takes the evidence of other clusters
     */
    public ClusterDiscovery(
            PeerIdentify identify, FormationPlan plan, Supplier<Introduction> self, SharedStanding standing) {
        this.identify = identify;
        this.plan = plan;
        this.self = self;
        this.standing = standing;
    }

    /** Passes on the address of a node each time that it invites this one to its cluster. The listener must not block. */
    public void reportInvitations(Consumer<String> listener) {
        invitations = listener;
    }

    /**
     * A lone member needs no other node to serve, so it first waits for the answers of those in its settings, and of the
     * cluster that it replaces. So does a readmitted member.
     */
    public void askBeforeServing() {
        if (OtherClusters.isLone(plan, self.get())
                || standing.get(now -> now.others().mustAskFormerRival())) {
            askAll(_ -> {}).join();
            if (standing.get(now -> now.others().awaitsCallsOfPredecessor())) {
                var _ = Uninterruptibles.awaitUninterruptibly(stopped, TIME_FOR_CALLS);
                CompletableFuture.allOf(inquiries.values().toArray(CompletableFuture[]::new))
                        .join();
            }
        }
        standing.report(now -> now.others().askedPredecessor());
    }

    /**
     * Asks in rounds while the node is alone, has no leader or gives way to another cluster. Returns after {@link #stop} was called.
     *
     * @param lost whether the node has no leader
     * @param interval the length of a round
     * @param hints receives configurations of this node's cluster
     */
    public void run(BooleanSupplier lost, Duration interval, Consumer<Configuration> hints)
            throws InterruptedException {
        while (!stopped.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
            standing.report(now -> now.others().nextRound());
            boolean givesWay = standing.get(now -> !now.others().addresses().isEmpty());
            if (givesWay || lost.getAsBoolean() || OtherClusters.isLone(plan, self.get())) {
                var _ = askAll(hints);
            }
        }
    }

    /** A configuration says who may vote, so it is believed only from an address in the settings or in the log. */
    private CompletableFuture<Void> askAll(Consumer<Configuration> hints) {
        MemberId member = self.get().member();
        Set<String> trusted = new LinkedHashSet<>(plan.contacts());
        own().latest().members().stream()
                .filter(each -> !each.id().equals(member))
                .forEach(each -> trusted.add(each.peerAddress()));
        Set<String> all = new LinkedHashSet<>(trusted);
        all.addAll(standing.get(now -> now.others().addresses()));
        all.addAll(standing.get(now -> now.others().addressesOfPredecessor()));
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        for (String address : all) {
            answers.add(question(address, (_, answer) -> {
                Membership theirs = answer.membership();
                if (trusted.contains(address)
                        && theirs != null
                        && theirs.genesis().equals(own().genesis())) {
                    hints.accept(theirs.latest());
                }
            }));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
    }

    @Override
    public void ask(String address, BiConsumer<Introduction, Introduction> answered) {
        CompletableFuture<Void> open = new CompletableFuture<>();
        if (inquiries.size() < MAX_INQUIRIES && inquiries.putIfAbsent(address, open) == null) {
            var _ = question(address, answered).whenComplete((_, _) -> {
                inquiries.remove(address, open);
                open.complete(null);
            });
        }
    }

    @Override
    public CompletableFuture<Void> settled(String address) {
        return inquiries.getOrDefault(address, CompletableFuture.completedFuture(null));
    }

    /** Completes within the timeout, also without an answer. */
    private CompletableFuture<Void> question(String address, BiConsumer<Introduction, Introduction> answered) {
        return identify.ask(address, self.get().asStranger(), TIMEOUT)
                .thenAccept(answer -> {
                    Introduction me = self.get();
                    standing.report(now -> now.answered(plan, me, address, answer));
                    if (standing.get(now -> now.isInvited(plan, me, address, answer))) {
                        invitations.accept(address);
                    }
                    answered.accept(me, answer);
                })
                .exceptionally(_ -> null);
    }

    private Membership own() {
        return Objects.requireNonNull(self.get().membership());
    }

    /** Ends {@link #run}. */
    public void stop() {
        stopped.countDown();
    }
}
