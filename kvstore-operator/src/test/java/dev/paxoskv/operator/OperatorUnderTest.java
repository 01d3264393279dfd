package dev.paxoskv.operator;

import dev.paxoskv.operator.act.Actor;
import dev.paxoskv.operator.act.Ids;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.archive.ArchiveKeeper;
import dev.paxoskv.operator.backup.BackupActor;
import dev.paxoskv.operator.backup.BackupObserver;
import dev.paxoskv.operator.backup.BackupReconciliation;
import dev.paxoskv.operator.backup.ScheduleReconciliation;
import dev.paxoskv.operator.dependent.Applier;
import dev.paxoskv.operator.dependent.Archiver;
import dev.paxoskv.operator.dependent.MemberSet;
import dev.paxoskv.operator.dependent.Monitor;
import dev.paxoskv.operator.dependent.ObjectKeeper;
import dev.paxoskv.operator.dependent.Verifier;
import dev.paxoskv.operator.metrics.OperatorMetrics;
import dev.paxoskv.operator.observe.Observer;
import dev.paxoskv.operator.placement.PlacementKeeper;
import dev.paxoskv.operator.status.Events;
import dev.paxoskv.operator.status.StatusBuilder;
import dev.paxoskv.operator.tls.CertificateKeeper;
import dev.paxoskv.operator.users.ClassKeeper;
import dev.paxoskv.operator.users.UserKeeper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.jspecify.annotations.Nullable;

/** Runs the operator without its Quarkus application. */
public final class OperatorUnderTest implements AutoCloseable {

    /** The registry of the operator's metrics. */
    public final MeterRegistry meters = new SimpleMeterRegistry();

    /** Whether this operator was elected, if it uses leader election. */
    public final AtomicBoolean acting = new AtomicBoolean();

    private final Operator operator;
    private boolean closed;

    /** Starts an operator without leader election. */
    public OperatorUnderTest(
            KubernetesClient client, Set<String> namespaces, NodeAdmin nodes, OperatorSettings settings) {
        this(client, namespaces, nodes, settings, Clock.systemUTC());
    }

    /** Starts an operator without leader election, and with its own clock. */
    public OperatorUnderTest(
            KubernetesClient client, Set<String> namespaces, NodeAdmin nodes, OperatorSettings settings, Clock clock) {
        this(client, namespaces, nodes, settings, clock, null);
    }

    /** Starts an operator that acts only while it holds the Lease of the namespace. */
    public static OperatorUnderTest elected(
            KubernetesClient client, String namespace, NodeAdmin nodes, OperatorSettings settings, String identity) {
        return new OperatorUnderTest(
                client,
                Set.of(namespace),
                nodes,
                settings,
                Clock.systemUTC(),
                acting -> LeaderElection.lease(namespace, identity, () -> acting.set(true), () -> acting.set(false)));
    }

    private OperatorUnderTest(
            KubernetesClient client,
            Set<String> namespaces,
            NodeAdmin nodes,
            OperatorSettings settings,
            Clock clock,
            @Nullable Function<AtomicBoolean, LeaderElectionConfiguration> election) {
        OperatorMetrics metrics = new OperatorMetrics(meters);
        operator = new Operator(overrider -> {
            overrider
                    .withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withMetrics(metrics)
                    .withReconciliationTerminationTimeout(Duration.ofSeconds(30))
                    .withStopOnInformerErrorDuringStartup(stopsOnInformerError())
                    .withCacheSyncTimeout(Duration.ofSeconds(5))
                    .checkingCRDAndValidateLocalModel(false);
            if (election != null) {
                overrider.withLeaderElectionConfiguration(election.apply(acting));
            }
        });
        Applier applier = new Applier(client);
        operator.register(
                new PaxosKVClusterReconciler(
                        settings,
                        client,
                        new CertificateKeeper(client, settings, clock),
                        new Observer(nodes, clock),
                        new Actor(client, nodes, new Ids(), new MemberSet(applier)),
                        new StatusBuilder(clock),
                        new Events(client, clock),
                        new ObjectKeeper(client, applier),
                        new Monitor(client),
                        new UserKeeper(client, nodes),
                        new ClassKeeper(nodes),
                        new PlacementKeeper(client, nodes, clock),
                        new ArchiveKeeper(new Archiver(client, applier), new Verifier(client, applier), nodes, clock),
                        metrics,
                        clock),
                overrider -> overrider.settingNamespaces(namespaces));
        Events events = new Events(client, clock);
        operator.register(
                new PaxosKVBackupReconciler(
                        settings,
                        new BackupReconciliation(
                                new BackupObserver(client, clock),
                                new BackupActor(client, settings),
                                events,
                                metrics,
                                clock)),
                overrider -> overrider.settingNamespaces(namespaces));
        operator.register(
                new PaxosKVBackupScheduleReconciler(
                        settings, new ScheduleReconciliation(client, events, metrics, clock)),
                overrider -> overrider.settingNamespaces(namespaces));
        operator.start();
    }

    /** Whether the liveness probe succeeds. */
    public boolean isLive() {
        return new InformerLiveness(operator).call().getStatus() == HealthCheckResponse.Status.UP;
    }

    /** The setting of the packaged operator. */
    private static boolean stopsOnInformerError() {
        Properties settings = new Properties();
        try (InputStream file = OperatorUnderTest.class.getResourceAsStream("/application.properties")) {
            settings.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Boolean.parseBoolean(
                settings.getProperty("quarkus.operator-sdk.stop-on-informer-error-during-startup", "true"));
    }

    @Override
    public void close() {
        stop();
    }

    /** Stops the operator, and releases its resources. */
    public void stop() {
        if (!closed) {
            closed = true;
            operator.stop();
        }
    }
}
