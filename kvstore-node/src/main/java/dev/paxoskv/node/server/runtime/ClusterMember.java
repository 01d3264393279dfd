package dev.paxoskv.node.server.runtime;

import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.data.peer.PeerIdentify;
import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.undo.UndoDirectory;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.formation.Formation;
import dev.paxoskv.node.paxos.formation.FormationStatus;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaDependencies;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.space.SpaceQuota;
import dev.paxoskv.node.server.service.Chronicle;
import dev.paxoskv.node.server.transport.AddressBook;
import dev.paxoskv.node.server.transport.HistoryKeeper;
import dev.paxoskv.node.server.transport.LocalMember;
import dev.paxoskv.node.server.transport.PeerEndpoint;
import dev.paxoskv.node.server.transport.PeerTransport;
import dev.paxoskv.node.server.transport.SharedStanding;
import dev.paxoskv.node.server.transport.formation.ClusterDiscovery;
import dev.paxoskv.node.server.transport.formation.FormationRunner;
import dev.paxoskv.node.server.undo.Surroundings;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.server.watch.Watches;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A node: its data directory, the cluster that it forms or joins, the transport and the replica. Each instance is started
 * and stopped once.
 */
final class ClusterMember implements RenewalBackup {
    private static final Logger LOG = Logger.getLogger(ClusterMember.class);
    private static final Duration FORMATION_INTERVAL = Duration.ofMillis(250);
    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(3);

    /** etcd's tools wait 5 seconds after a start before they change the members, and connections take a moment. */
    private static final Duration STEADY = Duration.ofSeconds(4);

    private final NodeConfig config;
    private final String clientScheme;
    private final StartupGate service;
    private final PeerEndpoint endpoint;
    private final Watches watches;
    private final NodeMetrics metrics;
    private final Consumer<String> onFailure;
    private final PeerChannels channels;
    private final PeerIdentify identify;
    private final Rejoin rejoin;
    private final SecureRandom random = new SecureRandom();
    private final Thread starter;
    private final PeriodicTasks undoAnswers = new PeriodicTasks("undo-peers");
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private @Nullable NodeStorage storage;
    private @Nullable Scrubber scrubber;
    private @Nullable ContentCheck contentCheck;
    private @Nullable HistoryKeeper history;
    private volatile @Nullable SharedStanding standing;
    private Consumer<Verdict> verdicts = _ -> {};
    private @Nullable Chronicle chronicle;
    private @Nullable FormationRunner formation;
    private volatile @Nullable ClusterDiscovery discovery;
    private volatile @Nullable PeerTransport transport;
    private @Nullable Replica replica;
    private @Nullable AutoCompaction compaction;
    private @Nullable Publisher publisher;
    private volatile @Nullable UndoHistory undo;
    private boolean stopped;

    ClusterMember(
            NodeConfig config,
            String clientScheme,
            StartupGate service,
            PeerEndpoint endpoint,
            Watches watches,
            PeerChannels channels,
            NodeMetrics metrics,
            Consumer<String> onFailure) {
        this.config = config;
        this.clientScheme = clientScheme;
        this.service = service;
        this.endpoint = endpoint;
        this.watches = watches;
        this.channels = channels;
        this.identify = new PeerIdentify(channels);
        this.rejoin = new Rejoin(config, identify);
        this.metrics = metrics;
        this.onFailure = onFailure;
        this.starter = Thread.ofPlatform().name("paxos-start").daemon(true).unstarted(this::formAndServe);
    }

    /**
     * Opens the data directory.
     *
     * @param obedient gets the verdict on this node before this returns, and each later one
     * @throws dev.paxoskv.node.data.storage.StorageException if the data directory cannot be used
     * @throws dev.paxoskv.node.platform.input.ConfigException if it belongs to another cluster or node than the configured one
     */
    void open(Chronicle events, Consumer<Verdict> obedient) {
        verdicts = obedient;
        chronicle = events;
        NodeStorage opened = rejoin.open(config.storage().withListener(metrics), this::checkSettings);
        storage = opened;
        Scrubber scrubs = new Scrubber(opened, config.scrub(), this::scrubbed);
        scrubber = scrubs;
        var _ = loaded.thenRun(scrubs::start);
        if (opened.isLoaded() || opened.genesis().isEmpty()) {
            loaded.complete(null);
        }
        Optional<Membership> membership = Rejoin.membership(opened);
        metrics.watch(service::status);
        metrics.watchers(watches);
        FormationRunner runner = runner(opened, membership);
        formation = runner;
        service.waiting(
                () -> membership.isPresent() ? starting(opened.member()) : unformed(opened.member(), runner.status()));
        service.administer(
                new LocalAdmin(runner, identify, scrubs::request, config, this::isSteady, this::isConnected));
        Claims claims = new Claims(service, address -> identify(runner, address));
        endpoint.serveIdentity(asker -> {
            claims.askedBy(asker);
            return running(runner.introduce(asker));
        });
        if (membership.isEmpty() && config.foundingDelay().isPositive()) {
            LOG.infof(
                    "%s: has no data, and listens %d ms for an existing cluster before it founds one",
                    config.name(), config.foundingDelay().toMillis());
            endpoint.reportForeignCallers((address, _) -> runner.calledBy(address));
        }
        metrics.exclusion(() -> Optional.ofNullable(service.exclusion()));
        membership.ifPresentOrElse(
                found -> loadStanding(opened, found).follow(obedient),
                () -> runner.follow(status -> obedient.accept(Standing.verdict(status))));
    }

    /**
     * Continues in the background: forms or joins the cluster, and serves. The peer port must be open, so that of two nodes
     * that start together and ask each other, at least one gets an answer.
     */
    void start() {
        starter.start();
    }

    /** Also records that this node has served, because a node that hears so gives way, and must not stop it after a restart. */
    private Introduction running(Introduction formed) {
        SharedStanding known = standing;
        if (known == null) {
            return formed;
        }
        boolean isReady = service.status().isReady();
        if (isReady) {
            known.report(now -> now.others().serves());
        }
        return formed.running(isReady, known.get(now -> now.others().declared()).orElse(null));
    }

    private CompletableFuture<Introduction> identify(FormationRunner runner, String address) {
        return identify.ask(address, runner.introduction().asStranger(), DISCOVERY_INTERVAL);
    }

    /** Checksums do not show what was wrong before it was written, so a comparison follows. */
    private void scrubbed(long bytes) {
        metrics.scrubbed(bytes);
        UndoHistory recorded = undo;
        if (recorded != null) {
            recorded.scrub();
        }
        SharedStanding known = standing;
        if (known != null) {
            known.report(now -> now.rounds().request());
        }
    }

    private boolean isSteady(MemberId member) {
        PeerTransport started = transport;
        return started != null && started.isConnectedFor(member, STEADY);
    }

    private boolean isConnected(MemberId member) {
        PeerTransport started = transport;
        return started != null && started.isConnectedFor(member, Duration.ZERO);
    }

    /** Completes when the node has loaded its data; never if it stops before. */
    CompletableFuture<Void> loaded() {
        return loaded;
    }

    private void checkSettings(NodeStorage opened) {
        Rejoin.membership(opened)
                .ifPresent(found -> IdentityCheck.check(config, opened.member(), found.genesis(), found.latest()));
        LoginCheck.check(config, opened);
    }

    private FormationRunner runner(NodeStorage opened, Optional<Membership> membership) {
        MemberId self = opened.member();
        Formation rules = membership
                .map(found -> Formation.formed(self, config.formation(), found))
                .orElseGet(() -> new Formation(self, config.formation(), new ClusterId(nonZero())));
        if (membership.isEmpty()) {
            rejoin.pending().ifPresent(rules::accepted);
        }
        return new FormationRunner(
                rules, identify, genesis -> form(opened, genesis, rules.member()), FORMATION_INTERVAL);
    }

    private void form(NodeStorage opened, Genesis genesis, MemberId member) {
        opened.form(genesis, member);
        rejoin.joined();
    }

    private long nonZero() {
        return random.longs().filter(number -> number != 0).findFirst().orElseThrow();
    }

    private NodeStatus starting(MemberId member) {
        return StartupGate.notServing(State.STARTING, member, config.name(), StartupGate.STARTING);
    }

    private NodeStatus unformed(MemberId member, FormationStatus status) {
        return StartupGate.notServing(State.UNFORMED, member, config.name(), status.text());
    }

    private void formAndServe() {
        try {
            FormationRunner runner = Objects.requireNonNull(formation);
            runner.awaitCallers(config.foundingDelay());
            runner.run().ifPresent(membership -> serve(runner, membership));
            ClusterDiscovery searching = discovery;
            PeerTransport started = transport;
            if (searching != null && started != null) {
                searching.run(this::isLost, DISCOVERY_INTERVAL, started::hint);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            onFailure.accept(String.valueOf(failure.getMessage()));
        }
    }

    /** Whether the node should have a leader but has none. */
    private boolean isLost() {
        NodeStatus status = service.status();
        return status.state() == State.SERVING && status.leader().equals(Ballot.ZERO);
    }

    private synchronized void serve(FormationRunner runner, Membership membership) {
        NodeStorage opened = storage;
        if (stopped || opened == null) {
            return;
        }
        Genesis genesis = membership.genesis();
        LocalMember self = new LocalMember(
                genesis.cluster(),
                opened.member(),
                config.name(),
                config.formation().own().peer());
        Recovered recovered = opened.recovered();
        AddressBook book =
                AddressBook.atStart(Configurations.of(genesis, recovered.configurations()), recovered.chosenUpTo());
        SharedStanding saved = standing;
        SharedStanding judge = saved == null ? loadStanding(opened, membership) : saved;
        ClusterDiscovery searching =
                new ClusterDiscovery(identify, config.formation(), () -> running(runner.introduction()), judge);
        if (opened.journalEnd() > 0) {
            searching.reportInvitations(address -> rejoin.restartFor(address, onFailure));
        }
        discovery = searching;
        endpoint.reportForeignCallers(searching);
        searching.askBeforeServing();
        PeerTransport started = new PeerTransport(self, book, judge, endpoint, channels, config.transport(), metrics);
        DirectorySize size = new DirectorySize(config.dataDirectory());
        SpaceQuota space = new SpaceQuota(opened.space(), size::bytes, config.space(), System::nanoTime);
        planMemory(space);
        metrics.vitals()
                .watchSpace(used -> MemberStatus.Shares.of(
                        used,
                        opened.space().currentBytes(),
                        opened.space().readableBytes() - opened.space().currentBytes(),
                        size.logBytes(),
                        space.lacksMemory()));
        Replica running = new Replica(
                config.replica(),
                opened,
                genesis,
                config.name(),
                new ReplicaDependencies(
                        started,
                        random::nextLong,
                        space,
                        onFailure,
                        new ReplicaEvents(
                                metrics,
                                started,
                                runner,
                                watches,
                                Objects.requireNonNull(chronicle),
                                judge,
                                this::isCopying)));
        transport = started;
        replica = running;
        if (!config.engine().equals("memory")) {
            undo = undoHistory(running, started, genesis, space);
        }
        running.start();
        started.start(running, running.snapshots(), space);
        started.hint(membership.latest());
        service.serve(running);
        if (saved == null) {
            judge.follow(verdicts);
        }
        var _ = running.loaded().thenRun(() -> loaded.complete(null));
        AutoCompaction compacting = new AutoCompaction(
                service,
                space::rejectsData,
                opened,
                config.retention(),
                config.maxRevisions(),
                config.revisionsInterval(),
                System::nanoTime,
                System::currentTimeMillis);
        compaction = compacting;
        compacting.start();
        contentCheck = ContentCheck.start(judge, running, config.compareInterval(), metrics::contentHashed);
        Publisher publishing = Publisher.of(service, config, clientScheme);
        publisher = publishing;
        Thread.ofPlatform().name("paxos-publish").daemon(true).start(() -> publishing.run(opened.journalEnd() > 0));
        LOG.infof("%s: member %s of cluster %s", config.name(), opened.member(), genesis.cluster());
    }

    private UndoHistory undoHistory(Replica running, PeerReports peers, Genesis genesis, SpaceQuota space) {
        UndoHistory created = new UndoHistory(
                new UndoDirectory(config.dataDirectory()),
                genesis.cluster(),
                config.undo(),
                new Surroundings(
                        running.status().member(),
                        running::intactState,
                        running::releaseChanges,
                        () -> running.view().configuration().orElseThrow(),
                        peers,
                        System::currentTimeMillis,
                        System::nanoTime,
                        random::nextLong),
                task -> undoAnswers.after("undo history", Duration.ZERO, task));
        space.shareWith(created);
        metrics.undo(created);
        created.start();
        return created;
    }

    /** Null until the member runs, and for an engine without files. */
    @Nullable UndoHistory undo() {
        return undo;
    }

    /** For the threads of the replica, which start before the gate knows it. */
    private boolean isCopying() {
        return Objects.requireNonNull(replica).applied().follow().isCopying();
    }

    private SharedStanding loadStanding(NodeStorage opened, Membership membership) {
        HistoryFile file = new HistoryFile(config.dataDirectory());
        boolean hasDirectory = opened.journalEnd() > 0;
        HistoryKeeper keeper = new HistoryKeeper(
                opened.member(), opened::journalEnd, file::read, hasDirectory ? file::writeBesideData : _ -> {});
        history = keeper;
        SharedStanding kept = keeper.start();
        kept.report(now -> now.configured(List.of(membership.latest())));
        standing = kept;
        return kept;
    }

    private void planMemory(SpaceQuota space) {
        MemoryPlan plan = MemoryPlan.ofProcess();
        int cacheMegabytes = config.storage().cacheMegabytes();
        plan.follow((long) cacheMegabytes << 20, () -> space.memory().usedBytes());
        metrics.data(service, space::memory);
        if (plan.safeDataBytes() < plan.dataBytes()) {
            LOG.warnf(
                    "the heap is small for a cache of %d MiB: under load, this node can run out of memory if its index"
                            + " and leases exceed %d MiB. Raise -Xmx, or lower paxoskv.storage.cache-megabytes",
                    cacheMegabytes, plan.safeDataBytes() >> 20);
        }
        if (plan.residentBytes() > plan.containerBytes()) {
            LOG.warnf(
                    "the heap is large for a memory limit of %d MiB: under load, this node can use %d MiB and be killed."
                            + " Raise the limit, or lower -Xmx",
                    plan.containerBytes() >> 20, plan.residentBytes() >> 20);
        }
    }

    /** Asks other members to remember renewals of this node's clients. */
    @Override
    public CompletableFuture<Boolean> remember(List<Long> leases, long renewals) {
        PeerTransport started = transport;
        return (started == null ? RenewalBackup.NONE : started).remember(leases, renewals);
    }

    /** Asks another member for a report. */
    CompletableFuture<PeerReports.Answer> ask(MemberId member, byte[] question) {
        PeerTransport started = transport;
        return (started == null ? PeerReports.NONE : started).ask(member, question);
    }

    /** Prepares the shutdown: transfers the leadership if another member can lead. Requests are still served. */
    void transferLeadership(Duration patience) {
        Replica leading;
        synchronized (this) {
            stopped = true;
            leading = replica;
        }
        if (leading != null) {
            leading.transferLeadership(patience);
        }
    }

    /**
     * Stops everything in an order that loses no data: first the clients' requests, then the protocol, then the disk.
     *
     * @return false if a thread of the replica hangs, or its last checkpoint has failed
     */
    synchronized boolean stop(Duration patience) {
        stopped = true;
        if (formation != null) {
            formation.stop();
        }
        ClusterDiscovery searching = discovery;
        if (searching != null) {
            searching.stop();
        }
        if (publisher != null) {
            publisher.close();
        }
        if (compaction != null) {
            compaction.close();
        }
        if (contentCheck != null) {
            contentCheck.close();
        }
        if (scrubber != null) {
            scrubber.close();
        }
        UndoHistory recording = undo;
        if (recording != null) {
            recording.close();
        }
        boolean isClean = replica == null || replica.stop(patience);
        if (transport != null) {
            transport.stop(Duration.ofMillis(500));
        }
        undoAnswers.close();
        if (history != null) {
            history.close();
        }
        if (storage != null) {
            storage.close();
        }
        return isClean;
    }
}
