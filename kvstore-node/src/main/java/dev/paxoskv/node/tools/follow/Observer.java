package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.Member;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.SurveyedMember;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.follow.EtcdMembers.Running;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gathers the evidence for a {@link Promotion} in the real stores. Used by one thread. */
public final class Observer implements Promotion.Evidence, AutoCloseable {
    /** A connection that the switch has cut may hang, so the first try in a pause is short. Each next one gets twice the time. */
    private static final Duration FIRST_TRY = Duration.ofMillis(300);

    private static final Duration LONGEST_TRY = Duration.ofSeconds(5);
    /** Presence, the fence, a new connection with its login, and the metrics. */
    private static final int WAITS_OF_A_CHECK = 8;

    private static final Duration RETRY = Duration.ofMillis(50);
    private static final Duration ROUND = Duration.ofMillis(250);

    /**
     * What the administrator has chosen.
     *
     * @param clientAddresses empty for those that the cluster remembers
     * @param metrics empty for etcd's client addresses
     * @param assumesClientsWork whether a cut-over begins although the nodes seem to reject etcd's clients or their requests
     * @param assumesFenced whether the fence counts as held if etcd stopped before this command saw it
     * @param allowsEarlyExpiry whether a cluster that cannot hold leases may be sealed
     */
    public record Settings(
            List<URI> clientAddresses,
            StoreAccess clientAccess,
            List<URI> metrics,
            boolean assumesNoClients,
            boolean assumesClientsWork,
            boolean assumesFenced,
            boolean allowsEarlyExpiry,
            Stop stop) {}

    /**
     * When etcd counts as stopped.
     *
     * @param isAssumed whether members do that are out of reach
     * @param members those that do even if something listens at their ports
     * @param lasting how long etcd must stay stopped
     */
    public record Stop(boolean isAssumed, Set<Long> members, Duration lasting) {
        boolean covers(EtcdMembers.Doubt doubt) {
            return (isAssumed && !doubt.listens()) || members.contains(doubt.id());
        }
    }

    private final Source source;
    private final Target target;
    private final Settings settings;
    private final StopSignal signal;
    private final Consumer<String> progress;
    private final EtcdMembers members;
    private final EtcdMetrics metrics;
    private final long ownId;
    private EtcdSurvey survey;
    private List<Running> running = List.of();
    private Duration patience = LONGEST_TRY;
    private boolean isConnected;
    private boolean isRemoved;
    private @Nullable FenceMonitor monitor;

    public Observer(Source source, Target target, Settings settings, StopSignal signal, Consumer<String> progress) {
        this.source = source;
        this.target = target;
        this.settings = settings;
        this.signal = signal;
        this.progress = progress;
        members = new EtcdMembers(source);
        metrics = new EtcdMetrics(settings.metrics());
        ownId = target.store().header().getClusterId();
        survey = target.status().getSurvey();
    }

    StopSignal signal() {
        return signal;
    }

    /** Tries before the pause all that it will need after the switch, and returns what would fail then. An external switch vouches for the stop. */
    List<String> rehearse(boolean isExternal) {
        survey = takeSurvey();
        List<String> found = new ArrayList<>();
        presence()
                .silent()
                .forEach(member -> found.add("cannot observe etcd's " + member
                        + ". Add it to --source, or add --assume-stopped if it has stopped"));
        if (!isExternal && survey.getMembersList().stream().anyMatch(member -> member.getOwnUrlsCount() == 0)) {
            warn("a peer port of etcd is unreachable, so this command cannot verify that etcd stops."
                    + " If the switch stops etcd, add --assume-stopped");
        } else if (!isExternal && !settings.stop().isAssumed()) {
            progress.accept("if --switch removes etcd's pods or machines, it needs --assume-stopped");
        }
        if (found.isEmpty() && !running.isEmpty() && !settings.assumesNoClients()) {
            metrics.clients(running, patience)
                    .forEach(calls ->
                            progress.accept("with the watches of this command and of followers, etcd's " + calls));
        }
        progress.accept("clients that discover etcd's members bypass a balancer, and use "
                + Visible.line(source.members().stream()
                        .flatMap(member -> member.getClientURLsList().stream())
                        .collect(Collectors.joining(", "))));
        found.addAll(rehearseClients());
        isConnected = true;
        return found;
    }

    /** The number of etcd's members that answered in the rehearsal. */
    int runningMembers() {
        return running.size();
    }

    /** For a switch that only changes a balancer's servers, the address of the clients must lead to that balancer already. */
    List<String> problemsOfBalancer() {
        ClientPath path = clientPath();
        Stream<String> members = running.stream()
                .map(Running::address)
                .filter(path.addresses()::contains)
                .map(address -> address + " is a member of etcd");
        return Stream.concat(members, path.problems(Set.of(source.clusterId()), patience).stream())
                .map(problem -> "--client-address must be the address of HAProxy, which leads to etcd now: " + problem)
                .toList();
    }

    /** No option waives the check that the nodes refuse the clients that etcd refuses. */
    private List<String> rehearseClients() {
        List<String> failures = new ArrayList<>(Obstacles.ofLimits(target.status()));
        failures.addAll(usesOfV2());
        List<URI> nodes = reachableNodes(failures::add);
        Strangers strangers = Strangers.tryAt(
                running.stream()
                        .filter(member -> !member.status().getIsLearner())
                        .map(Running::address),
                Stream.concat(nodes.stream(), target.store().members().stream().map(StoreMember::address))
                        .distinct(),
                patience);
        failures.addAll(strangers.closures());
        ClientPath path = clientPath();
        failures.addAll(path.addresses().isEmpty() ? rehearseLikeSource(path, nodes) : rehearseAt(path, nodes));

        List<String> found = new ArrayList<>(strangers.openings());
        if (settings.assumesClientsWork()) {
            failures.forEach(this::warn);
        } else if (!failures.isEmpty()) {
            found.addAll(failures);
            found.add("if you know that your clients can use the nodes nevertheless, add --assume-clients-work");
        }
        return found;
    }

    /** The metrics also show the clients of hidden keys. */
    private List<String> usesOfV2() {
        if (running.isEmpty()) {
            return List.of(); // a stopped etcd has no clients, and --assume-stopped vouches for it
        }
        V2Api v2 = V2Api.atEach(running, patience);
        return switch (v2.use()) {
            case NONE -> List.of();
            case CERTAIN, UNKNOWN -> List.of(v2.text());
            case POSSIBLE -> {
                warn(v2.text());
                yield settings.assumesNoClients()
                        ? List.of()
                        : metrics.v2Clients(running, patience).stream()
                                .map(calls -> "etcd's " + calls + ". " + V2Api.LOSS)
                                .toList();
            }
        };
    }

    private List<String> rehearseAt(ClientPath path, List<URI> nodes) {
        path.problems(Set.of(ownId, source.clusterId()), patience)
                .forEach(problem -> warn("--client-address does not work yet: " + problem));
        return path.refusalsAt(nodes, ownId, patience, this::warn).stream()
                .map(ClientPath.Refusal::text)
                .toList();
    }

    /**
     * Without the address of the clients, the scheme and the login of {@code --source} stand for theirs. The name that the clients
     * use is unknown, so each node is tried under its own, which its certificate may lack.
     */
    private List<String> rehearseLikeSource(ClientPath path, List<URI> nodes) {
        warn(
                "without --client-address, nothing checks the host name that the clients use, or that the switch moves them");
        boolean usesTls = source.store().members().stream().anyMatch(member -> Endpoints.isSecure(member.address()));
        UnaryOperator<URI> ownName = node -> ClientPath.withScheme(usesTls ? "https" : "http", node);
        List<String> found = new ArrayList<>();
        for (ClientPath.Refusal refusal : path.refusals(nodes, ownName, ownId, patience)) {
            if (refusal.cause() == Rejection.NAME) {
                warn(refusal.text());
            } else {
                found.add(refusal.text());
            }
        }
        if (!found.isEmpty()) {
            found.add("this assumes that the clients connect like --source. If they do not, give --client-address");
        }
        return found;
    }

    /** Returns a client URL of each node, and reports the nodes that have none that works before the switch. */
    private List<URI> reachableNodes(Consumer<String> unreachable) {
        List<Member> listed = target.store()
                .call(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .getMembersList();
        if (!settings.assumesClientsWork()) {
            NewNames.inDns(this::pause)
                    .await(
                            listed.stream()
                                    .map(node -> EtcdMembers.urls(node.getClientURLsList())
                                            .toList())
                                    .toList(),
                            progress);
        }
        List<URI> nodes = new ArrayList<>();
        for (Member node : listed) {
            EtcdMembers.urls(node.getClientURLsList())
                    .filter(url -> Port.at(url, patience) == Port.OPEN && !leadsToEtcd(url))
                    .findFirst()
                    .ifPresentOrElse(
                            nodes::add,
                            () -> unreachable.accept("cannot try a client at the node " + Visible.line(node.getName())
                                    + ", because its client URL does not lead there from here"));
        }
        return nodes;
    }

    /** A node may advertise an address that it gets only with the switch. */
    private boolean leadsToEtcd(URI url) {
        boolean isKnown = survey.getMembersList().stream()
                .anyMatch(member -> member.getClientUrlsList().contains(url.toString()));
        return isKnown
                || source.members().stream()
                        .anyMatch(member -> member.getClientURLsList().contains(url.toString()))
                || (settings.clientAddresses().contains(url)
                        && new ClientPath(List.of(url), settings.clientAccess())
                                .problems(Set.of(source.clusterId()), patience)
                                .isEmpty());
    }

    private EtcdSurvey takeSurvey() {
        return members.survey(source.members(), LONGEST_TRY).toBuilder()
                .addAllClientAddresses(EtcdMembers.texts(settings.clientAddresses()))
                .build();
    }

    @Override
    public void recordSurvey(Stage stage) {
        remember(stage);
        if (target.status().getSurvey().getMembersCount() == 0 && !settings.allowsEarlyExpiry()) {
            throw FollowException.conflict(
                    "the cluster cannot reach feature level 16, so copied leases would expire while etcd"
                            + " can renew them. Start or upgrade all members. Or let the switch stop etcd,"
                            + " and add --allow-early-expiry");
        }
    }

    private void remember(Stage stage) {
        target.remember(CutoverEvidence.newBuilder().setAttempt(stage.attempt()).setSurvey(survey));
    }

    /** Adds the members that have joined since the survey, or all if the attempt has none. */
    private boolean extendSurvey(Running voter) {
        List<Long> known =
                survey.getMembersList().stream().map(SurveyedMember::getId).toList();
        List<Member> listed = voter.store()
                .call(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .getMembersList();
        if (listed.stream().allMatch(member -> member.getName().isEmpty() || known.contains(member.getID()))) {
            return false;
        }
        EtcdSurvey fresh = members.survey(listed, LONGEST_TRY);
        survey = known.isEmpty()
                ? fresh
                : survey.toBuilder()
                        .addAllMembers(fresh.getMembersList().stream()
                                .filter(member -> !known.contains(member.getId()))
                                .toList())
                        .build();
        remember(target.stage());
        return true;
    }

    private static Optional<Running> voter(List<Running> all) {
        return all.stream()
                .min(Comparator.comparing(member ->
                        member.status().getIsLearner() || member.status().getLeader() == 0));
    }

    @Override
    public void recheck() {
        if (!UserCopy.version(voter(running).orElseThrow().store()).equals(UserCopy.version(target.store()))) {
            throw FollowException.conflict(
                    "etcd's users or roles have changed behind the fence, so this attempt needs an abort");
        }
    }

    @Override
    public Promotion.Presence presence() {
        EtcdMembers.Found found = isRemoved ? members.findRemoved(survey, patience) : members.find(survey, patience);
        if (voter(found.running()).filter(this::extendSurvey).isPresent()) {
            found = members.find(survey, patience);
        }
        running = found.running();
        return new Promotion.Presence(
                voter(running).map(member -> source.at(member.store())).orElse(null),
                running.stream().map(Running::name).toList(),
                found.doubts().stream()
                        .filter(doubt -> !settings.stop().covers(doubt) && (!isRemoved || doubt.listens()))
                        .map(EtcdMembers.Doubt::text)
                        .toList());
    }

    @Override
    public void monitorFence(Stage copied) {
        if (monitor == null && !running.isEmpty()) {
            monitor = new FenceMonitor(
                    running.stream().map(member -> source.at(member.store())).toList(), copied);
        }
    }

    @Override
    public Promotion.Fence fence() {
        if (monitor == null) {
            return settings.assumesFenced() ? Promotion.Fence.HELD : Promotion.Fence.UNKNOWN;
        }
        return monitor.isBroken() ? Promotion.Fence.BROKEN : Promotion.Fence.HELD;
    }

    @Override
    public List<String> clientsOfEtcd() {
        return settings.assumesNoClients() ? List.of() : metrics.clients(running, patience);
    }

    @Override
    public void requireClientAddress() {
        FollowException.refuse(
                "this cluster does not answer at --client-address",
                clientPath().problems(Set.of(ownId), patience.multipliedBy(4)));
    }

    /** Returns a try that any thread can run. It describes each address of the clients at which this cluster does not answer. */
    Supplier<List<String>> tryOfClientAddress(Duration timeout) {
        ClientPath path = clientPath();
        return () -> path.problems(Set.of(ownId), timeout);
    }

    /** From now on, members that are out of reach count as stopped. */
    void assumeRemoved() {
        isRemoved = true;
    }

    private ClientPath clientPath() {
        List<URI> given = settings.clientAddresses();
        return new ClientPath(
                given.isEmpty()
                        ? EtcdMembers.urls(survey.getClientAddressesList()).toList()
                        : given,
                settings.clientAccess());
    }

    /** Giving up does not end the pause, so this tries for as long as a request may take. */
    @Override
    public boolean eventually(BooleanSupplier check) {
        RetryPolicy retries =
                RetryPolicy.fixed(RETRY).withTimeLimit(source.store().access().timeout());
        patience = isConnected ? FIRST_TRY : LONGEST_TRY;
        while (true) {
            try {
                boolean passed = TimeLimit.within(
                        patience.multipliedBy(WAITS_OF_A_CHECK),
                        "etcd runs, but does not confirm its fence",
                        check::getAsBoolean);
                if (passed) {
                    signal.check();
                }
                return passed;
            } catch (FollowException | StoreFailure failure) {
                signal.check();
                if (!retries.mayRetry()) {
                    throw failure;
                }
            }
            TimeLimit.sleep(retries.nextPause());
            patience = Duration.ofNanos(Math.min(2 * patience.toNanos(), LONGEST_TRY.toNanos()));
        }
    }

    @Override
    public void continuously(Runnable check) {
        patience = LONGEST_TRY;
        check.run();
        progress.accept(
                "etcd is down; checking for " + Times.span(settings.stop().lasting()) + " that nothing restarts it");
        long end = System.nanoTime() + settings.stop().lasting().toNanos();
        while (System.nanoTime() - end < 0) {
            pause();
            check.run();
        }
    }

    private void pause() {
        TimeLimit.sleep(ROUND);
        signal.check();
    }

    /** Fails if etcd serves again after a complete cut-over. Without a leader, it renews no lease. */
    public void requireNoLeader() {
        EtcdMembers.Found found = members.find(survey, LONGEST_TRY);
        FollowException.refuse(
                "etcd runs again, so a lock can have two owners. Stop it for good, or add --end-quorum",
                found.running().stream()
                        .filter(member -> member.status().getLeader() != 0)
                        .map(Running::name)
                        .toList());
        FollowException.refuse(
                "the cut-over is complete, but this command cannot check that etcd stays stopped. If you know that"
                        + " these members have stopped, add --assume-stopped, or --stopped-member if another program has"
                        + " their ports",
                found.doubts().stream()
                        .filter(doubt -> !settings.stop().covers(doubt))
                        .map(EtcdMembers.Doubt::text)
                        .toList());
    }

    /** Saves a snapshot of etcd, and takes away its quorum for good. Fails unless it then has no leader. */
    public void endQuorum(Path snapshot) {
        new Retirement(source, () -> members.find(survey, LONGEST_TRY).running(), progress).run(snapshot);
    }

    private void warn(String text) {
        progress.accept("warning: " + text);
    }

    @Override
    public void close() {
        if (monitor != null) {
            monitor.close();
        }
        metrics.close();
        members.close();
    }
}
