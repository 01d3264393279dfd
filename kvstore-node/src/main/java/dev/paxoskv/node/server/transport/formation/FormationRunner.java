package dev.paxoskv.node.server.transport.formation;

import dev.paxoskv.node.data.peer.NoAnswer;
import dev.paxoskv.node.data.peer.PeerIdentify;
import dev.paxoskv.node.paxos.formation.BootstrapOutcome;
import dev.paxoskv.node.paxos.formation.Formation;
import dev.paxoskv.node.paxos.formation.FormationStatus;
import dev.paxoskv.node.paxos.formation.FormationStatus.Phase;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Formation} over the network until the node has its genesis. Thread-safe; the thread that starts the node calls
 * {@link #run} once.
 */
public final class FormationRunner {
    private static final Logger LOG = Logger.getLogger(FormationRunner.class);

    /** The longest time between two rounds of questions, in intervals. */
    private static final int MOST_INTERVALS = 16;

    private static final int MOST_LOGGED_FAILURES = 100;

    private final Formation formation;
    private final PeerIdentify identify;
    private final Consumer<Genesis> store;
    private final Duration interval;
    private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();

    /** Each reason is logged once for each peer, because the rounds repeat it. */
    private final Set<String> loggedFailures = ConcurrentHashMap.newKeySet();

    /** Held from a decision until it is durable, so that there is only one decision at a time. */
    private final Object deciding = new Object();

    private volatile boolean stopped;
    private volatile @Nullable RuntimeException failure;
    private String lastText = "";
    private volatile Consumer<FormationStatus> listener = _ -> {};

    /** Whether a question has timed out since the last round began. */
    private final AtomicBoolean timedOut = new AtomicBoolean();

    /** The time between two rounds of questions, in intervals. */
    private int intervals = 1;

    /** The response to a question, or its failure. Without a question, it only wakes the runner. */
    private record Event(
            Formation.@Nullable Question question, @Nullable Introduction answer) {}

    /**
     * Creates a runner that has not started.
     *
     * @param formation the rules
     * @param identify asks the peers
     * @param store makes the genesis durable before it returns; {@link #run} throws its exceptions
     * @param interval how often to ask the peers while no question times out; the timeout is twice as long
     */
    public FormationRunner(Formation formation, PeerIdentify identify, Consumer<Genesis> store, Duration interval) {
        this.formation = formation;
        this.identify = identify;
        this.store = store;
        this.interval = interval;
    }

    /** Returns the state of the formation, for health checks and status. */
    public FormationStatus status() {
        synchronized (formation) {
            return formation.status();
        }
    }

    /** Passes the state to a listener, now and after each change until the node has a cluster. Call it before {@link #run}. */
    public void follow(Consumer<FormationStatus> changes) {
        listener = changes;
        changes.accept(status());
    }

    /** Responds to a peer: {@code PeerEndpoint.serveIdentity}. Does not block. */
    public Introduction introduce(Introduction asker) {
        synchronized (formation) {
            return formation.introduce(asker);
        }
    }

    /** See {@link Formation#calledBy}. Does not block. */
    public void calledBy(String peerAddress) {
        synchronized (formation) {
            formation.calledBy(peerAddress);
        }
        wake();
    }

    /** Waits for a call of an existing cluster, unless this node has one. Call it before {@link #run}. */
    public void awaitCallers(Duration time) throws InterruptedException {
        if (membership().isEmpty()) {
            var _ = events.poll(time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Returns the introduction of this node. Does not block. */
    public Introduction introduction() {
        synchronized (formation) {
            return formation.introduction();
        }
    }

    /** Sets the configuration of the cluster for future responses to peers, if it is newer. Does not block. */
    public void learned(Configuration configuration) {
        synchronized (formation) {
            formation.learned(configuration);
        }
    }

    /**
     * Makes this node the first member of a new cluster, if that is allowed. Blocks until the cluster is durable.
     *
     * @param cluster the new cluster's id
     * @param member the expected member id of this node
     * @return {@link BootstrapOutcome.Done} or {@link BootstrapOutcome.Rejected}
     */
    public BootstrapOutcome bootstrap(ClusterId cluster, MemberId member) {
        synchronized (deciding) {
            BootstrapOutcome outcome;
            synchronized (formation) {
                outcome = formation.bootstrap(cluster, member);
            }
            return switch (outcome) {
                case BootstrapOutcome.Store decided -> {
                    store(decided.genesis());
                    wake();
                    yield new BootstrapOutcome.Done(decided.genesis());
                }
                case BootstrapOutcome.Done done -> done;
                case BootstrapOutcome.Rejected rejected -> rejected;
            };
        }
    }

    /**
     * Asks the peers and blocks until this node has a durable genesis.
     *
     * @return the cluster; empty if {@link #stop} was called first
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    public Optional<Membership> run() throws InterruptedException {
        while (!stopped) {
            conclude();
            Optional<Membership> membership = membership();
            if (membership.isPresent()) {
                return membership;
            }
            Duration round = nextRound();
            ask(round.multipliedBy(2));
            listen(round);
            tell();
        }
        return Optional.empty();
    }

    /** Ends {@link #run}. */
    public void stop() {
        stopped = true;
        wake();
    }

    private void wake() {
        events.add(new Event(null, null));
    }

    /**
     * Returns the length of the next round, which doubles after a timeout. Each question needs a new connection. On a
     * slow machine, frequent TLS handshakes would use all CPU time, and none would complete in time.
     */
    private Duration nextRound() {
        if (timedOut.getAndSet(false)) {
            intervals = Math.min(2 * intervals, MOST_INTERVALS);
        }
        return interval.multipliedBy(intervals);
    }

    private void ask(Duration timeout) {
        Introduction me;
        List<Formation.Question> questions;
        synchronized (formation) {
            me = formation.introduction();
            questions = formation.ask();
        }
        long start = System.nanoTime();
        for (Formation.Question question : questions) {
            var _ = identify.ask(question.address(), me, timeout).whenComplete((answer, failed) -> {
                if (failed != null) {
                    logFailure(question.address(), failed);
                }
                if (answer == null && System.nanoTime() - start >= timeout.toNanos()) {
                    timedOut.set(true);
                }
                events.add(new Event(question, answer));
            });
        }
    }

    /** Peers start at different times, so only a failure that waiting cannot end is a warning. */
    private void logFailure(String address, Throwable failed) {
        String line = "cannot ask the node at " + address + " for its cluster: " + NoAnswer.reason(failed);
        if (loggedFailures.size() < MOST_LOGGED_FAILURES && loggedFailures.add(line)) {
            LOG.log(NoAnswer.of(failed) == NoAnswer.UNUSABLE ? Logger.Level.WARN : Logger.Level.INFO, line);
        }
    }

    /** Processes responses until it is time for the next round, or until the genesis is known. */
    private void listen(Duration round) throws InterruptedException {
        long end = System.nanoTime() + round.toNanos();
        while (!stopped && membership().isEmpty()) {
            Event event = events.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (event == null) {
                return;
            }
            take(event);
            tell();
        }
    }

    private void take(Event event) {
        RuntimeException failed = failure;
        if (failed != null) {
            throw failed;
        }
        Formation.Question question = event.question();
        Introduction answer = event.answer();
        if (question == null) {
            return;
        }
        if (answer == null) {
            synchronized (formation) {
                formation.silent(question);
            }
        } else {
            decide(() -> formation.answered(question, answer));
        }
        conclude();
    }

    private void conclude() {
        decide(formation::conclude);
    }

    private void decide(Supplier<Optional<Genesis>> decision) {
        synchronized (deciding) {
            Optional<Genesis> decided;
            synchronized (formation) {
                decided = decision.get();
            }
            decided.ifPresent(this::store);
        }
    }

    /** Runs without the lock: peers that ask meanwhile get a response without the new genesis. */
    private void store(Genesis genesis) {
        try {
            store.accept(genesis);
        } catch (RuntimeException notStored) {
            failure = notStored;
            wake();
            throw notStored;
        }
        Introduction me;
        synchronized (formation) {
            formation.stored();
            me = formation.introduction();
        }
        boolean founder = genesis.configuration().isVoter(me.member());
        LOG.infof(
                "%s cluster %s with members %s",
                founder ? "formed" : "joined",
                genesis.cluster(),
                membership().orElseThrow().latest().members());
    }

    private Optional<Membership> membership() {
        return Optional.ofNullable(introduction().membership());
    }

    private void tell() {
        FormationStatus status = status();
        if (!status.text().equals(lastText) && status.phase() != Phase.FORMED) {
            lastText = status.text();
            listener.accept(status);
            switch (status.phase()) {
                case WAITING, JOINING -> LOG.info(status.text());
                case MISMATCH, TAKEN, REJECTED, REMOVED -> LOG.warn(status.text());
                case FORMED -> {}
            }
        }
    }
}
