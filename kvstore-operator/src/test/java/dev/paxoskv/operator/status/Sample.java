package dev.paxoskv.operator.status;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.dependent.ClientChecks;
import dev.paxoskv.operator.dependent.Monitor;
import dev.paxoskv.operator.observe.Observed;
import dev.paxoskv.operator.observe.SpecReading;
import dev.paxoskv.operator.placement.Places;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.BootstrapRecord;
import dev.paxoskv.operator.plan.ClaimClass;
import dev.paxoskv.operator.plan.ClaimSize;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Exclusion;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.Memory;
import dev.paxoskv.operator.plan.NodeReport;
import dev.paxoskv.operator.plan.PodView;
import dev.paxoskv.operator.plan.Setbacks;
import dev.paxoskv.operator.plan.TlsStage;
import dev.paxoskv.operator.tls.TlsState;
import dev.paxoskv.operator.users.UserKeeper;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The observed state of a cluster, which a test changes between reconciliations. */
final class Sample {

    private static final String CLUSTER_ID = "c1";

    private final PaxosKVCluster cluster = Serialization.unmarshal("""
        apiVersion: paxoskv.dev/v1alpha1
        kind: PaxosKVCluster
        metadata: {name: demo, namespace: shop, uid: u1}
        spec: {version: 1.0.0, storage: {size: 1Gi, storageClassName: fast}}
        """, PaxosKVCluster.class);

    private final PlannedStarts starts = new PlannedStarts();
    private final int voters;

    final Map<Integer, PodView> pods = new TreeMap<>();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    final Map<Integer, AdminWire.Status> statuses = new TreeMap<>();
    List<Integer> withoutSpace = List.of();
    UserKeeper.Result users = new UserKeeper.Result.Unwanted();
    ClaimClass storageClass = new ClaimClass("fast", "fast");
    Setbacks setbacks = Setbacks.NONE;
    StalledCondition stalled = new StalledCondition();
    long generation = 1;
    int learner = -1;
    int withoutVolume = -1;
    int deletedClaim = -1;
    long applied = 1;
    private PaxosKVClusterStatus status = PaxosKVClusterStatus.NONE;
    boolean quorum = true;
    boolean hasRun = true;

    /** A cluster whose voters all work. */
    Sample(int voters) {
        this.voters = voters;
        IntStream.range(0, voters).forEach(ordinal -> ready(ordinal, "old"));
    }

    void ready(int ordinal, String uid) {
        NodeReport report = new NodeReport("m" + ordinal, CLUSTER_ID, true, applied, List.of(), null);
        pods.put(
                ordinal,
                new PodView(ordinal, uid, true, false, false, false, false, false, TlsStage.OFF, null, report));
    }

    void out(int ordinal, @Nullable Exclusion cause, State state) {
        NodeReport report = new NodeReport("m" + ordinal, CLUSTER_ID, false, 1, List.of(), cause);
        pods.put(
                ordinal,
                new PodView(
                        ordinal,
                        "old",
                        false,
                        state == State.STUCK,
                        false,
                        false,
                        false,
                        false,
                        TlsStage.OFF,
                        null,
                        report));
    }

    /** A member that is not ready, and has these fields in its status. */
    void reports(int ordinal, Map<String, String> fields) {
        out(ordinal, null, State.STUCK);
        statuses.put(
                ordinal,
                CommandWire.parse(Serialization.asJson(fields), AdminWire.Status.class)
                        .orElseThrow());
    }

    /** The states of a pod that is not ready. */
    enum State {
        STOPPING,
        YOUNG,
        STUCK,
        LATE
    }

    void notReady(int ordinal, String uid, State state, @Nullable String trouble) {
        boolean late = state == State.LATE;
        boolean stuck = late || state == State.STUCK;
        boolean deleting = state == State.STOPPING;
        pods.put(
                ordinal,
                new PodView(ordinal, uid, false, stuck, late, false, deleting, false, TlsStage.OFF, trouble, null));
    }

    /** Returns the condition of a type after a reconciliation with an action. */
    Condition after(Action action, Outcome result, String type) {
        return find(action, result, type).orElseThrow();
    }

    Optional<Condition> find(Action action, Outcome result, String type) {
        SpecReading spec = SpecReading.of(cluster, null, setbacks, TlsStage.OFF, now);
        ClusterObservation seen = new ClusterObservation(
                spec.intent(),
                new BootstrapRecord(CLUSTER_ID, "m0"),
                null,
                hasRun ? new Memory(CLUSTER_ID, 1, voters - 1, null) : Memory.NONE,
                null,
                pods.keySet().stream().map(this::claim).toList(),
                List.copyOf(pods.values()),
                quorum ? membership() : null,
                List.of());
        Outcome outcome = starts.tolerate("u1", result, now);
        Findings found = new Findings(
                cluster,
                spec,
                new TlsState(
                        TlsSpec.Mode.Disabled, null, TlsStage.OFF, ClientChecks.NONE, null, null, null, null, false),
                new Observed(seen, null, statuses, Map.of(), withoutSpace),
                action,
                outcome,
                starts.update("u1", seen, action, outcome, now),
                List.of(),
                Outcome.NOTHING,
                Places.NONE,
                new Monitor.Result.Unwanted(),
                users,
                null,
                null,
                null,
                null);
        List<Problem> problems = new Diagnosis(found, now).problems();
        List<Condition> all = stalled.addTo(
                new Conditions(found, status, generation, now).build(problems), problems, cluster, status, now);
        status = Serialization.unmarshal(Serialization.asJson(Map.of("conditions", all)), PaxosKVClusterStatus.class);
        return all.stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst();
    }

    private ClaimView claim(int ordinal) {
        return new ClaimView(
                ordinal,
                "c",
                "1",
                new ClaimSize(1, 1, ordinal == withoutVolume, false, null),
                storageClass,
                ordinal == deletedClaim,
                false,
                false,
                false,
                null,
                null,
                null,
                ClaimView.Restoration.NONE,
                ClaimView.Origin.UNRECORDED,
                null);
    }

    private Membership membership() {
        List<Membership.Member> members = IntStream.range(0, voters)
                .mapToObj(ordinal -> new Membership.Member(
                        "m" + ordinal, ordinal, ordinal != learner, ordinal != learner, ordinal == 0))
                .toList();
        return new Membership(CLUSTER_ID, 1, true, members, Set.of());
    }
}
