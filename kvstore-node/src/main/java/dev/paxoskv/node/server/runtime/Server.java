package dev.paxoskv.node.server.runtime;

import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.ServiceManager;
import dev.paxoskv.node.platform.network.ServiceWatchdog;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.config.Binds;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.insight.Vitals;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.peers.TokenUses;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Turns;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.auth.RootPassword;
import dev.paxoskv.node.server.service.metrics.EtcdMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.transport.PeerEndpoint;
import dev.paxoskv.node.server.transport.PeerServer;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.server.watch.ProgressRule;
import dev.paxoskv.node.server.watch.Watches;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The node of this process with its gRPC servers. It starts before Quarkus, so that the members elect a leader and serve gRPC
 * clients while REST is still starting. After a power failure, all members start at once and share few processors.
 */
public final class Server {
    private static final Logger LOG = Logger.getLogger(Server.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The timeout of the leadership transfer. */
    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(2);

    /** After this time, the start continues while the data is still loading. */
    private static final Duration SHORT_LOAD = Duration.ofSeconds(2);

    private static final Duration KEPT_DATA_INTERVAL = Duration.ofSeconds(5);
    private static final Duration GC_INTERVAL = Duration.ofMinutes(5);
    private static final int LONGEST_CHECK_MILLIS = 200;

    private static volatile @Nullable Server current;

    private final NodeConfig config;
    private final Vitals vitals;
    private final StartupGate service = new StartupGate();
    private final Watches watches =
            new Watches(() -> service.read(Consistency.STALE).join());
    private final LeaseKeeper leases;
    private final Authenticator authenticator;
    private final SavedTokenUses tokenUses;
    private final NodeTls tls;
    private final AuditLog audit;
    private final KnownHosts knownHosts;
    private final Services services;
    private final EtcdServer etcd;
    private final PeerChannels channels;
    private final PeerServer peers;
    private final ClusterMember node;

    /** For periodic tasks that do not block. */
    private final PeriodicTasks housekeeping = new PeriodicTasks("housekeeping");

    private final PeriodicTasks rootPassword = new PeriodicTasks("root-password");
    private final PeriodicGc gc = new PeriodicGc();
    private final LearnerLag learnerLag = new LearnerLag(Metrics.globalRegistry);
    private final OpenAccessWarning openAccess;
    private final ReadyFile readyFile = new ReadyFile(
            System.getenv().getOrDefault(ReadyFile.VARIABLE, ""),
            () -> service.status().isReady());
    private final Consequences consequences;
    private volatile @Nullable Integer exitCode;

    private Server(NodeConfig config, NodeTls tls, AuditLog audit) {
        MeterRegistry registry = Metrics.globalRegistry; // Quarkus adds its own registry to this one
        PeerEndpoint endpoint = new PeerEndpoint();
        this.config = config;
        this.tls = tls;
        EtcdMetrics etcdMetrics = new EtcdMetrics();
        NodeMetrics metrics = new NodeMetrics(registry, etcdMetrics);
        CertificateMetrics.register(registry, tls);
        if (!config.engine().equals("memory")) {
            metrics.volume(config.dataDirectory());
        }
        openAccess = new OpenAccessWarning(config, service);
        channels = new PeerChannels(tls);
        node = new ClusterMember(config, tls.scheme(), service, endpoint, watches, channels, metrics, this::fail);
        leases = new LeaseKeeper(service, node, System::nanoTime);
        metrics.leases(leases);
        endpoint.serveRenewals(leases);
        authenticator = new Authenticator(service, config.issuers(), config.tokens());
        config.issuers().forEach(each -> IssuerMetrics.register(registry, each.issuer(), authenticator::failuresOf));
        tokenUses = new SavedTokenUses(config.dataDirectory(), authenticator);
        endpoint.shareTokenUses(new TokenUses(authenticator::recentTokens, authenticator::tokensUsedElsewhere));
        this.audit = audit;
        knownHosts = new KnownHosts(config.hostNames(), config.restHostNames(), tls::isCertifiedFor);
        Turns turns = new Turns(service, config.replica());
        new FairnessMetrics(registry).follow(turns);
        services = new Services(
                new Services.Backend(service, service, service, service, service, watches, leases, node::undo),
                turns,
                authenticator,
                tls,
                audit);
        metrics.reportTo(services.overview().connect(node::ask));
        BackupMetrics.register(registry, services.maintenance()::snapshotSent, services.logPages()::archiverSeen);
        vitals = metrics.vitals();
        vitals.watchSecurity(this::security);
        vitals.watchImpairment(service::impairment);
        HostCheck.start(vitals);
        vitals.place(config.placement());
        endpoint.serveReports(this::report);
        watches.notifyBy(ProgressRule.of(config.progressInterval(), config.retention(), config.maxRevisions()));
        etcd = new EtcdServer(
                services,
                new RequestMetrics(registry),
                etcdMetrics,
                tls,
                audit,
                knownHosts,
                ClientLimits.ofNode().withPingInterval(config.pingInterval()));
        consequences = new Consequences(
                service,
                watches,
                etcd::dismissClients,
                metrics::diverged,
                config.exitsWhenExcluded() ? this::exitExcluded : _ -> {},
                new ScheduledThreadPoolExecutor(
                        1,
                        Thread.ofPlatform().name("paxos-standing").daemon(true).factory(),
                        new ThreadPoolExecutor.DiscardPolicy()));
        peers = new PeerServer(
                config.binds().peers(), endpoint, config.transport().maxFrameBytes(), channels);
    }

    /**
     * Opens the data directory and the gRPC ports, and joins the cluster in the background.
     *
     * @throws IOException if a port cannot be opened, or a certificate or the audit log cannot be used
     * @throws dev.paxoskv.node.data.storage.StorageException if the data directory cannot be used
     * @throws dev.paxoskv.node.platform.input.ConfigException if it belongs to another cluster or node than the configured one
     */
    public static Server start(NodeConfig config) throws IOException {
        Server started = new Server(config, NodeTls.of(config.tls(), config.peerTls()), auditLog(config));
        Binds binds = config.binds();
        EtcdServer.Ports ports = new EtcdServer.Ports(
                binds.clients(),
                binds.httpClients(),
                binds.metrics(),
                binds.http().isEmpty(),
                config.hasGateway());
        try {
            started.watches.start();
            started.applyRootPassword();
            // meanwhile, the node opens its data, which takes long if there are many keys
            Thread.ofPlatform().name("etcd-prepare").daemon(true).start(() -> started.etcd.prepare(ports));
            started.node.open(started.services.overview().chronicle(), started.consequences);
            started.services.overview().chronicle().start();
            if (!config.engine().equals("memory")) {
                started.tokenUses.start();
                started.reportKeptData();
                started.services
                        .logPages()
                        .rememberArchiverIn(config.dataDirectory().resolve("archiver"));
                started.services
                        .maintenance()
                        .rememberSnapshotIn(config.dataDirectory().resolve("last-backup"));
            }
            started.leases.start();
            started.peers.start();
            started.node.start();
            started.listenWhenLoaded(ports);
            started.gc.start(GC_INTERVAL, MemoryPlan.ofProcess()::usedDataBytes);
            started.openAccess.start(started.housekeeping);
            started.learnerLag.start(started.housekeeping, started.service::view);
            started.readyFile.start();
            ServiceWatchdog.of(System.getenv())
                    .ifPresent(watchdog -> started.housekeeping.every(
                            "watchdog", Duration.ZERO, watchdog.interval(), watchdog::reportAlive));
        } catch (IOException | RuntimeException e) {
            started.stop();
            throw e;
        }
        LOG.infof(
                "%s: client gRPC on %s, peers on %s, data in %s",
                config.name(), text(binds.clients()), text(binds.peers()), config.dataDirectory());
        current = started;
        return started;
    }

    /**
     * Opens the gRPC port only when the data is loaded. etcd's clients skip a member that refuses connections, but do not
     * repeat a write that it rejects. The HTTP port and the ports for metrics open earlier, for probes.
     */
    private void listenWhenLoaded(EtcdServer.Ports ports) throws IOException {
        etcd.prepare(ports);
        etcd.startMetrics();
        node.loaded()
                .copy()
                .completeOnTimeout(null, SHORT_LOAD.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (node.loaded().isDone()) {
            etcd.startIfPrepared();
        } else {
            LOG.infof("%s: votes while it loads its data; the client gRPC port opens afterwards", config.name());
            var _ = node.loaded().thenRun(this::listen);
        }
    }

    /** A recovery needs a stopped node, so such data can only disappear while this one runs. */
    private void reportKeptData() {
        List<KeptData> kept = KeptData.in(config.dataDirectory());
        vitals.keeps(kept);
        if (!kept.isEmpty()) {
            housekeeping.every(
                    "kept data", KEPT_DATA_INTERVAL, () -> vitals.keeps(KeptData.in(config.dataDirectory())));
        }
    }

    private void applyRootPassword() {
        Path file = config.tokens().rootPasswordFile();
        if (file != null) {
            service.awaitLogins();
            new RootPassword(service, file, LoginCheck.appliedPassword(config), vitals::staleRootPassword)
                    .start(rootPassword);
        }
    }

    private void listen() {
        try {
            etcd.startIfPrepared();
        } catch (IOException failure) {
            fail(String.valueOf(failure.getMessage()));
        }
    }

    /** Logs the line for which etcd's tools wait, as soon as it is true. Call it when HTTP is served. */
    void announceWhenReady(Runnable onReady) {
        Thread.ofVirtual().name("announce-ready").start(() -> {
            // a node can wait for its cluster for days, so the checks become rarer
            for (long millis = 1; equals(current); millis = Math.min(millis + 1, LONGEST_CHECK_MILLIS)) {
                if (service.status().isReady() && etcd.isListening()) {
                    LOG.infof("%s: ready to serve client requests", config.name());
                    ServiceManager.reportReady();
                    onReady.run();
                    return;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
            }
        });
    }

    private static String text(List<Listener> listeners) {
        return listeners.stream().map(Listener::toString).collect(Collectors.joining(" and "));
    }

    private static AuditLog auditLog(NodeConfig config) throws IOException {
        if (config.auditFile().isEmpty()) {
            return AuditLog.off();
        }
        Path file = config.auditFile().get();
        try {
            return AuditLog.to(file);
        } catch (IOException failure) {
            throw new IOException("cannot write the audit log " + file + ": " + Causes.of(failure), failure);
        }
    }

    private CompletableFuture<byte[]> report(byte[] question) {
        UndoHistory undo = node.undo();
        return undo != null && UndoHistory.isAsked(question)
                ? undo.answer(question)
                : services.overview().answer(question);
    }

    /** Returns the node of this process. */
    static Server current() {
        Server running = current;
        if (running == null) {
            throw new IllegalStateException("no node was started");
        }
        return running;
    }

    NodeConfig config() {
        return config;
    }

    EtcdServer etcd() {
        return etcd;
    }

    NodeTls tls() {
        return tls;
    }

    StartupGate service() {
        return service;
    }

    Services services() {
        return services;
    }

    AuditLog auditLog() {
        return audit;
    }

    KnownHosts knownHosts() {
        return knownHosts;
    }

    private MemberStatus.Security security() {
        Function<Instant, Long> left = expiry -> expiry.toEpochMilli() - System.currentTimeMillis();
        return new MemberStatus.Security(
                config.admitsRemoteClientsWithoutCertificate()
                        && service.status().isReady()
                        && !service.auth().isEnabled(),
                tls.certificateExpiry().map(left).orElse(null),
                tls.revocationsExpiry().map(left).orElse(null),
                LoadedCertificates.of(tls));
    }

    private void fail(String reason) {
        LOG.fatalf("stopping the node: %s", reason);
        exit(1);
    }

    private void exitExcluded(int code) {
        LOG.warnf("stopping the node: %s", service.status().detail());
        exit(code);
    }

    private void exit(int code) {
        exitCode = code;
        Quarkus.asyncExit(code);
    }

    /** Present if the node cannot continue, so that the process has to end. */
    Optional<Integer> exitCode() {
        return Optional.ofNullable(exitCode);
    }

    /** Transfers the leadership, if another member can lead, and asks gRPC clients to connect to other members. */
    void leave() {
        node.transferLeadership(TRANSFER_LIMIT);
        etcd.drain();
        watches.close();
    }

    /** Stops everything. Requests that are in progress get a few seconds. Returns false if the stop has failed. */
    boolean stop() {
        current = null;
        consequences.close();
        gc.close();
        housekeeping.close();
        rootPassword.close();
        readyFile.close();
        watches.close();
        etcd.stop(PATIENCE);
        services.close();
        leases.close();
        tokenUses.close();
        authenticator.close();
        boolean isClean = node.stop(PATIENCE);
        peers.stop(PATIENCE);
        channels.close();
        tls.close();
        audit.close();
        return isClean;
    }
}
