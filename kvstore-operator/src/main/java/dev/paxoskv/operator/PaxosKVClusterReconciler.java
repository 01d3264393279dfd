package dev.paxoskv.operator;

import dev.paxoskv.operator.act.Actor;
import dev.paxoskv.operator.act.Attempts;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.api.v1alpha1.ClassSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.archive.ArchiveKeeper;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.dependent.CredentialRetention;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.dependent.MemberOptions;
import dev.paxoskv.operator.dependent.MemberPod;
import dev.paxoskv.operator.dependent.MemberSet;
import dev.paxoskv.operator.dependent.Monitor;
import dev.paxoskv.operator.dependent.ObjectKeeper;
import dev.paxoskv.operator.dependent.SetChange;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.metrics.OperatorMetrics;
import dev.paxoskv.operator.observe.CachedObjects;
import dev.paxoskv.operator.observe.ClusterObjects;
import dev.paxoskv.operator.observe.LiveObjects;
import dev.paxoskv.operator.observe.MemberPulse;
import dev.paxoskv.operator.observe.Observed;
import dev.paxoskv.operator.observe.Observer;
import dev.paxoskv.operator.observe.SpecReading;
import dev.paxoskv.operator.placement.PlacementKeeper;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Planner;
import dev.paxoskv.operator.plan.Setbacks;
import dev.paxoskv.operator.plan.TlsStage;
import dev.paxoskv.operator.status.ChangedConditions;
import dev.paxoskv.operator.status.Events;
import dev.paxoskv.operator.status.Findings;
import dev.paxoskv.operator.status.HeldDeletion;
import dev.paxoskv.operator.status.IgnoredFields;
import dev.paxoskv.operator.status.IssuerNotice;
import dev.paxoskv.operator.status.PlannedStarts;
import dev.paxoskv.operator.status.StatusBuilder;
import dev.paxoskv.operator.status.Unreadable;
import dev.paxoskv.operator.takeover.CutoverFinalizer;
import dev.paxoskv.operator.takeover.Takeover;
import dev.paxoskv.operator.takeover.TakeoverState;
import dev.paxoskv.operator.tls.CertificateKeeper;
import dev.paxoskv.operator.tls.TlsState;
import dev.paxoskv.operator.users.ClassKeeper;
import dev.paxoskv.operator.users.LoginPolicy;
import dev.paxoskv.operator.users.UserKeeper;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles one cluster: observe, decide, act, report.
 *
 * <p>The first observation comes from the caches of the informers, and usually leads to no change. If it leads to one, the
 * operator reads the current state from the API server and the members, and decides again. A reconciliation never waits: the
 * next one continues.
 */
@ControllerConfiguration(
        name = OperatorMetrics.CLUSTERS,
        fieldManager = Names.MANAGER,
        finalizerName = CutoverFinalizer.NAME,
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 60, timeUnit = TimeUnit.SECONDS))
public class PaxosKVClusterReconciler implements Reconciler<PaxosKVCluster>, Cleaner<PaxosKVCluster> {

    private final Planner planner = new Planner();
    private final PlannedStarts starts = new PlannedStarts();
    private final OperatorSettings settings;
    private final KubernetesClient client;
    private final CertificateKeeper certificates;
    private final Observer observer;
    private final Actor actor;
    private final StatusBuilder statuses;
    private final Events events;
    private final ObjectKeeper keeper;
    private final PodDefaults defaults;
    private final Monitor monitor;
    private final UserKeeper users;
    private final ClassKeeper classes;
    private final PlacementKeeper placements;
    private final ArchiveKeeper archives;
    private final OperatorMetrics metrics;
    private final Clock clock;
    private final Attempts attempts;
    private final MemberPulse pulse;

    @Inject
    PaxosKVClusterReconciler(
            OperatorSettings settings,
            KubernetesClient client,
            CertificateKeeper certificates,
            Observer observer,
            Actor actor,
            StatusBuilder statuses,
            Events events,
            ObjectKeeper keeper,
            Monitor monitor,
            UserKeeper users,
            ClassKeeper classes,
            PlacementKeeper placements,
            ArchiveKeeper archives,
            OperatorMetrics metrics,
            Clock clock) {
        this.settings = settings;
        this.client = client;
        this.certificates = certificates;
        this.observer = observer;
        this.actor = actor;
        this.statuses = statuses;
        this.events = events;
        this.keeper = keeper;
        this.defaults = PodDefaults.of(settings, client);
        this.monitor = monitor;
        this.users = users;
        this.classes = classes;
        this.placements = placements;
        this.archives = archives;
        this.metrics = metrics;
        this.clock = clock;
        this.attempts = new Attempts(settings.growthRetry());
        this.pulse = new MemberPulse(observer, settings.busyInterval());
    }

    @Override
    public List<EventSource<?, PaxosKVCluster>> prepareEventSources(EventSourceContext<PaxosKVCluster> context) {
        List<EventSource<?, PaxosKVCluster>> sources = new ArrayList<>();
        Stream.concat(ObjectKeeper.TYPES.stream(), Stream.of(StatefulSet.class, Pod.class, PersistentVolumeClaim.class))
                .forEach(type -> sources.add(informer(type, context)));
        sources.add(pulse);
        return sources;
    }

    /** Watches only objects with the label of a cluster, because there may be many others. */
    private static <T extends HasMetadata> EventSource<T, PaxosKVCluster> informer(
            Class<T> type, EventSourceContext<PaxosKVCluster> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(type, PaxosKVCluster.class)
                        .withLabelSelector(Names.CLUSTER)
                        .withSecondaryToPrimaryMapper(PaxosKVClusterReconciler::clusterOf)
                        .withNamespacesInheritedFromController()
                        .build(),
                context);
    }

    private static Set<ResourceID> clusterOf(HasMetadata object) {
        String name = object.getMetadata().getLabels().get(Names.CLUSTER);
        return Set.of(new ResourceID(name, object.getMetadata().getNamespace()));
    }

    @Override
    public UpdateControl<PaxosKVCluster> reconcile(PaxosKVCluster cluster, Context<PaxosKVCluster> context) {
        return Unreadable.report(cluster, events)
                .map(message -> reportUnreadable(cluster, message, context))
                .orElseGet(() -> manage(cluster, context));
    }

    /** Removes the finalizer itself, for the same reason as {@link PaxosKVBackupReconciler}. */
    @Override
    public DeleteControl cleanup(PaxosKVCluster cluster, Context<PaxosKVCluster> context) {
        Optional<String> hold = cluster.releasesEtcd() || cluster.hasTakenOver()
                ? Optional.empty()
                : Unreadable.report(cluster, events).or(() -> endCutover(cluster, context));
        if (hold.isEmpty()) {
            var _ = context.resourceOperations().removeFinalizer();
            return DeleteControl.noFinalizerRemoval();
        }
        PaxosKVClusterStatus status = HeldDeletion.status(cluster, hold.get(), clock.instant());
        if (!status.equals(cluster.getStatus()) && StatusPatch.apply(cluster, new PaxosKVCluster(), status, context)) {
            events.tell(cluster, true, HeldDeletion.REASON, hold.get());
        }
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(settings.busyInterval());
    }

    /** Only reads the members' objects, because the deletion may have removed or orphaned them on purpose. */
    private Optional<String> endCutover(PaxosKVCluster cluster, Context<PaxosKVCluster> context) {
        ClusterObjects cached = new CachedObjects(cluster, context);
        List<TlsStage> stages =
                optionsOfPods(cached).stream().map(MemberOptions::tls).toList();
        SpecReading.Rejection rejection = SpecReading.check(cluster);
        TlsState tls = certificates.keep(cluster, rejection != null, options(cached), stages, true);
        SpecReading spec = SpecReading.of(cluster, rejection, Setbacks.NONE, tls.desired(), clock.instant());
        Observed seen = observer.observe(cluster, spec.intent(), tls.trust(), cached);
        return takeover(cluster, spec, seen, false).flatMap(CutoverFinalizer::holdDeletion);
    }

    private UpdateControl<PaxosKVCluster> reportUnreadable(
            PaxosKVCluster cluster, String message, Context<PaxosKVCluster> context) {
        PaxosKVClusterStatus status = Unreadable.status(cluster, message, clock.instant());
        metrics.unreadable(ResourceID.fromResource(cluster), Objects.requireNonNull(status.conditions()));
        boolean outdated = !status.equals(cluster.getStatus())
                && !StatusPatch.apply(cluster, new PaxosKVCluster(), status, context);
        return UpdateControl.<PaxosKVCluster>noUpdate()
                .rescheduleAfter(outdated ? settings.afterChange() : settings.quietInterval());
    }

    private UpdateControl<PaxosKVCluster> manage(PaxosKVCluster cluster, Context<PaxosKVCluster> context) {
        ClusterObjects cached = new CachedObjects(cluster, context);
        SpecReading.Rejection rejection =
                SpecReading.unsupported(cluster, cached).orElseGet(() -> SpecReading.check(cluster));
        return manage(cluster, rejection, cached, context);
    }

    private UpdateControl<PaxosKVCluster> manage(
            PaxosKVCluster cluster,
            SpecReading.@Nullable Rejection rejection,
            ClusterObjects cached,
            Context<PaxosKVCluster> context) {
        MemberOptions current = options(cached);
        List<MemberOptions> pods = optionsOfPods(cached);
        List<TlsStage> stages = pods.stream().map(MemberOptions::tls).toList();
        TlsState tls = certificates.keep(
                cluster, rejection != null, current, stages, SpecReading.isPaused(cluster, rejection));
        LoginPolicy policy = LoginPolicy.of(cluster, rejection != null, tls.mode(), current, pods);
        SpecReading spec = SpecReading.of(
                cluster, rejection, attempts.setbacks(cluster, clock.instant()), tls.desired(), clock.instant());
        Observed seen = observer.observe(cluster, spec.intent(), tls.trust(), cached);
        Action action = planner.decide(seen.observation());
        if (action.mutates()) {
            seen = observer.observe(cluster, spec.intent(), tls.trust(), new LiveObjects(cluster, client));
            action = planner.decide(seen.observation());
        }
        Optional<SpecReading.Rejection> unsupported = SpecReading.unsupported(cluster, seen);
        if (unsupported.isPresent() && !spec.isUnsupported()) {
            return manage(cluster, unsupported.get(), cached, context);
        }
        PodDefaults ofCluster = MemberPod.defaults(cluster, defaults, () -> podOf(cached));
        boolean applies = !spec.intent().paused() && (spec.rejection() == null || action.mutates());
        List<String> rejected = new ArrayList<>(applies ? keeper.keep(cluster, authorities(tls), context) : List.of());
        rejected.addAll(keepRetention(cluster, spec));
        Outcome set = applies
                ? actor.apply(cluster, setChange(cluster, spec, tls, policy, current, seen, action, ofCluster))
                : Outcome.NOTHING;
        String uid = cluster.getMetadata().getUid();
        Outcome outcome = starts.tolerate(uid, actor.perform(cluster, seen, action, set, ofCluster), clock.instant());
        Set<Integer> starting = starts.update(uid, seen.observation(), action, outcome, clock.instant());
        recordOutcome(cluster, seen, action, outcome);
        Monitor.Result monitoring = spec.intent().paused() ? new Monitor.Result.Unwanted() : monitor.keep(cluster);
        UserKeeper.Result applied = keepUsers(cluster, spec, tls, policy, seen);
        Boolean login = users.isLoginRequired(applied, seen.readyMember()).orElse(null);
        ArchiveState archive = archives.keep(cluster, seen.observation(), tls.trust(), ofCluster)
                .orElse(null);
        return report(
                new Findings(
                        cluster,
                        spec,
                        tls,
                        seen,
                        action,
                        outcome,
                        starting,
                        rejected,
                        set,
                        placements.keep(cluster, cached.pods(), seen, !isAtRest(spec)),
                        monitoring,
                        applied,
                        login,
                        keepClasses(cluster, spec, seen),
                        archive,
                        takeover(cluster, spec, seen, action instanceof Action.Idle && set.equals(Outcome.NOTHING))
                                .map(steps -> steps.run(context.resourceOperations()::removeFinalizer))
                                .orElse(null)),
                context);
    }

    private List<String> keepRetention(PaxosKVCluster cluster, SpecReading spec) {
        return spec.intent().paused()
                ? List.of()
                : new CredentialRetention(client, cluster)
                        .keep(
                                spec.rejection() != null,
                                text -> events.tell(cluster, true, "CredentialsNotRetained", text));
    }

    private Optional<CutoverFinalizer> takeover(PaxosKVCluster cluster, SpecReading spec, Observed seen, boolean idle) {
        Takeover.Members members = new Takeover.Members(
                () -> observer.followProgress(seen),
                idle && !isAtRest(spec),
                spec.intent().paused());
        return EtcdAccess.of(cluster)
                .map(etcd -> new Takeover(
                        client,
                        etcd,
                        members,
                        defaults,
                        clock.instant(),
                        text -> events.tell(cluster, false, "Takeover", text)))
                .map(CutoverFinalizer::new);
    }

    /** Authentication comes first, so that neither a user nor a rejected spec can leave the cluster open. */
    private UserKeeper.Result keepUsers(
            PaxosKVCluster cluster, SpecReading spec, TlsState tls, LoginPolicy policy, Observed seen) {
        if (spec.intent().paused() || spec.intent().hibernate()) {
            return new UserKeeper.Result.Unwanted();
        }
        Runnable report = () -> events.tell(
                cluster,
                true,
                "OpenAccessClosed",
                "enabled authentication; until now, clients could read and change all data without a login");
        Reply closed = seen.readyMember()
                .map(member -> users.requireLogin(policy, member, report))
                .orElse(Reply.DONE);
        if (!closed.done()) {
            return new UserKeeper.Result.Failed("clients may need no login: " + closed.text());
        }
        return isAtRest(spec) ? new UserKeeper.Result.Unwanted() : users.keep(cluster, tls, policy, seen.readyMember());
    }

    private @Nullable Reply keepClasses(PaxosKVCluster cluster, SpecReading spec, Observed seen) {
        List<ClassSpec> desired = cluster.getSpec().classes();
        return desired == null || isAtRest(spec)
                ? null
                : seen.readyMember()
                        .map(member -> classes.keep(desired, member))
                        .orElse(null);
    }

    private static boolean isAtRest(SpecReading spec) {
        return spec.intent().paused() || spec.intent().hibernate() || spec.rejection() != null;
    }

    /** Null if the cluster has neither a StatefulSet nor pods. */
    private static @Nullable MemberOptions options(ClusterObjects objects) {
        return objects.set()
                .map(set -> set.getSpec().getTemplate().getMetadata())
                .or(() -> objects.pods().stream().findFirst().map(Pod::getMetadata))
                .map(MemberOptions::of)
                .orElse(null);
    }

    private static Optional<PodSpec> podOf(ClusterObjects objects) {
        return objects.set()
                .map(set -> set.getSpec().getTemplate().getSpec())
                .or(() -> objects.pods().stream().findFirst().map(Pod::getSpec));
    }

    private static List<MemberOptions> optionsOfPods(ClusterObjects objects) {
        return objects.pods().stream()
                .map(pod -> MemberOptions.of(pod.getMetadata()))
                .toList();
    }

    private static @Nullable String authorities(TlsState tls) {
        return tls.trust() == null ? null : tls.trust().authorities();
    }

    private SetChange setChange(
            PaxosKVCluster cluster,
            SpecReading spec,
            TlsState tls,
            LoginPolicy policy,
            @Nullable MemberOptions cached,
            Observed seen,
            Action action,
            PodDefaults ofCluster) {
        StatefulSet set = seen.set();
        MemberOptions current = set == null
                ? cached
                : MemberOptions.of(set.getSpec().getTemplate().getMetadata());
        MemberOptions options = new MemberOptions(
                TlsStage.next(seen.observation()), tls.checks(), current == null || current.headroom());
        // Enabling authentication closes running members, so they do not restart only for the gate.
        boolean gated = policy.required()
                && (current == null
                        || current.gated()
                        || (set != null && MemberSet.startsAllPods(cluster, set, options)));
        return new SetChange(
                action instanceof Action.PodChange pods ? pods : null,
                set,
                spec.rejection() != null,
                ofCluster,
                gated ? options.withGate() : options);
    }

    private void recordOutcome(PaxosKVCluster cluster, Observed seen, Action action, Outcome outcome) {
        metrics.reconciled(action, outcome);
        attempts.record(cluster, action, outcome, clock.instant());
        if (StatusBuilder.isEvent(outcome)) {
            events.publish(cluster, seen.observation(), action, outcome);
        }
    }

    private UpdateControl<PaxosKVCluster> report(Findings found, Context<PaxosKVCluster> context) {
        PaxosKVCluster cluster = found.cluster();
        PaxosKVClusterStatus status = statuses.build(found);
        List<Condition> conditions = Objects.requireNonNullElse(status.conditions(), List.of());
        metrics.cluster(ResourceID.fromResource(cluster), conditions);
        metrics.archive(ResourceID.fromResource(cluster), conditions, status.archive());
        boolean outdated = StatusBuilder.hasChanged(cluster.getStatus(), status)
                && !StatusPatch.apply(cluster, new PaxosKVCluster(), status, context);
        if (!outdated) {
            ChangedConditions.of(cluster.getStatus(), status).forEach(condition -> events.publish(cluster, condition));
            IgnoredFields.news(found, status).ifPresent(text -> events.tell(cluster, true, IgnoredFields.REASON, text));
            IssuerNotice.of(cluster.getSpec().tls(), cluster.getStatus(), status)
                    .ifPresent(text -> events.tell(cluster, false, "IssuerNotTrustedForClients", text));
        }
        Duration pause = outdated ? settings.afterChange() : interval(found);
        pulse.watch(ResourceID.fromResource(cluster), found.seen().hosts().values(), pause);
        return UpdateControl.<PaxosKVCluster>noUpdate().rescheduleAfter(pause);
    }

    private Duration interval(Findings found) {
        TakeoverState takeover = found.takeover();
        if (found.outcome().result() == Outcome.Result.DONE
                || found.hasNewSet()
                || (takeover != null && takeover.urgent())) {
            return settings.afterChange();
        }
        boolean settled = (found.archive() == null || found.archive().reason().isSettled())
                && (takeover == null || takeover.reason().isSettled());
        return found.action() instanceof Action.Idle && settled ? settings.quietInterval() : settings.busyInterval();
    }
}
