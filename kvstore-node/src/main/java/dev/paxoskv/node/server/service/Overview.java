package dev.paxoskv.node.server.service;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.browse.Grouping;
import dev.paxoskv.node.server.browse.PrefixSizes;
import dev.paxoskv.node.server.insight.ClusterStatus;
import dev.paxoskv.node.server.insight.FlowLoad;
import dev.paxoskv.node.server.insight.Flows;
import dev.paxoskv.node.server.insight.FollowAlarms;
import dev.paxoskv.node.server.insight.HostReport;
import dev.paxoskv.node.server.insight.Pressure;
import dev.paxoskv.node.server.insight.Timeline;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.insight.Vitals;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.replica.request.Places;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.undo.Reach;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RequestClasses;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Principal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the status and the load of all members. Needs no quorum: it asks each member directly, and reports those that do not answer. */
public final class Overview {
    /** The calls share their connections with the protocol, which must keep most of the concurrent calls that a peer allows. */
    private static final int MAX_COLLECTIONS = 6;

    private final Access access;
    private final ClusterAdmin cluster;
    private final Watches watches;
    private final Chronicle chronicle;
    private final Placements placements;
    private final Function<ReadView, Reach> undo;

    /** Its own thread, because people need the status most when the others are overloaded. It has room for all calls. */
    private final ReadPool thread =
            new ReadPool("report-", 1, 4 * MemoryPlan.ofProcess().calls());

    private final Places collections = new Places(MAX_COLLECTIONS);
    private volatile PeerReports peers = PeerReports.NONE;
    private volatile String version = "";
    private @Nullable CompletableFuture<ClusterStatus> collecting;

    /** The answers that this collection has so far. */
    private Map<Member, PeerReports.Answer> collected = new ConcurrentHashMap<>();

    /** Holds the mapper, so that the start of a node does not wait for it. */
    private static final class PeerJson {
        static final ObjectMapper MAPPER =
                new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    /** A question to another member: for its load, for its timeline, to end its alarm, or else for its status. */
    record Asked(@Nullable ForUsage usage, boolean past, boolean disarm) {
        Asked(@Nullable ForUsage usage, boolean past) {
            this(usage, past, false);
        }
    }

    record Disarmed(boolean disarmed) {}

    record Remembered(Timeline.Past past) {}

    /** The fields beside those of the status. */
    record Extras(Pressure pressure, HostReport host) {}

    /**
     * A question for the load.
     *
     * @param reader null while authentication is disabled on the member that asks
     * @param authRevision the member must know the users at least as well as the one that asks
     */
    record ForUsage(Grouping grouping, int limit, @Nullable Principal reader, long authRevision) {}

    /** The status, the notices for one client, and the oldest state that can still be read, if this node has one. */
    public record Status(
            ClusterStatus cluster,
            List<Alarm> notices,
            @Nullable History history) {}

    /**
     * How far back this node reaches.
     *
     * @param revision the oldest one for reads and watches
     * @param millis a time that leads to it or a later one, if that is known
     */
    public record History(long revision, @Nullable Long millis, Reach undo) {}

    /** The load of the members with these names, without that of the missing ones. */
    public record Load(Usage usage, List<String> members, List<String> missing) {}

    Overview(Access access, ClusterAdmin cluster, Watches watches, Function<ReadView, Reach> undo) {
        this.undo = undo;
        this.access = access;
        this.cluster = cluster;
        this.watches = watches;
        chronicle = new Chronicle(access.node(), this);
        placements = new Placements(access, cluster);
    }

    /** Sets the way to other members. Returns where the node counts its own events. */
    public Vitals connect(PeerReports network) {
        peers = network;
        return access.meter().vitals();
    }

    /** Sets the version that this node reports. */
    public void version(String own) {
        version = own;
    }

    /** Collects the status of all members. Every user may. */
    public CompletableFuture<Status> status(RequestContext request) {
        Authorization rights = access.rights(request);
        rights.requireLogin();
        User user = access.node().auth().user(request.principal().user());
        Set<String> own = user == null ? Set.of() : Flows.classesOf(user, classes());
        Predicate<String> knowsClass = name -> rights.isAdministrator() || own.contains(name);
        CompletableFuture<Optional<History>> history = access.node()
                .read(Consistency.STALE)
                .thenApply(view -> Optional.of(history(view)))
                .exceptionally(_ -> Optional.empty());
        return sharedStatus()
                .thenCombine(
                        history,
                        (status, oldest) -> new Status(
                                status,
                                Stream.of(
                                                FollowAlarms.notices(
                                                        access.follow(),
                                                        System.currentTimeMillis(),
                                                        rights.isAdministrator()),
                                                Pressure.notices(status.members(), knowsClass),
                                                Pressure.waits(status.members(), rights.isAdministrator()),
                                                status.notices().stream())
                                        .flatMap(notices -> notices)
                                        .toList(),
                                oldest.orElse(null)));
    }

    private RequestClasses classes() {
        ReadView state = access.node().applied();
        return state == null ? RequestClasses.NONE : state.classes();
    }

    public Placements placements() {
        return placements;
    }

    /** Where the node reports its events. */
    public Chronicle chronicle() {
        return chronicle;
    }

    /** Returns the figures of a recent period, and all events, without the names that the client may not know. */
    public CompletableFuture<Timeline.Past> timeline(RequestContext request, Duration period) {
        Authorization rights = access.rights(request);
        rights.requireLogin();
        return access.node()
                .read(Consistency.STALE)
                .thenAcceptAsync(chronicle::date, thread)
                .handleAsync(
                        (_, _) -> {
                            Timeline.Past past = chronicle.since(System.currentTimeMillis() - period.toMillis());
                            return new Timeline.Past(
                                    past.points(),
                                    past.events().stream()
                                            .map(event -> event.seenWith(rights))
                                            .toList());
                        },
                        thread);
    }

    /** Passes on the timeline of another member, if it answers with one. */
    void askForPast(Member member, Consumer<Timeline.Past> receiver) {
        var _ = peers.ask(member.id(), encode(new Asked(null, true)))
                .thenAcceptAsync(
                        answer -> {
                            if (answer instanceof PeerReports.Report(byte[] bytes)) {
                                receiver.accept(decode(bytes, Remembered.class).past());
                            }
                        },
                        thread);
    }

    /** Returns the members that answer within this time that they have no space. */
    synchronized CompletableFuture<List<MemberId>> withoutSpace(Duration wait) {
        CompletableFuture<Boolean> complete = sharedStatus().thenApply(_ -> true);
        Map<Member, PeerReports.Answer> answers = collected;
        return complete.completeOnTimeout(false, wait.toNanos(), TimeUnit.NANOSECONDS)
                .thenApplyAsync(_ -> withoutSpace(answers), thread);
    }

    private static List<MemberId> withoutSpace(Map<Member, PeerReports.Answer> answers) {
        return answers.entrySet().stream()
                .filter(each -> each.getValue() instanceof PeerReports.Report(byte[] bytes)
                        && !decode(bytes, MemberStatus.class).space().state().equals("ok"))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(Member::name))
                .map(Member::id)
                .toList();
    }

    /** Ends a member's alarm of the data quota, and completes with whether it has confirmed that there was one. */
    CompletableFuture<Boolean> disarm(RequestContext request, MemberId member) {
        CompletableFuture<Boolean> ended = member.equals(access.node().status().member())
                ? CompletableFuture.completedFuture(access.node().disarm())
                : request.await(collections.take())
                        .thenCompose(_ -> disarmPeer(member).whenComplete((_, _) -> collections.release()));
        // the client's next question must not join a collection that still has the alarm
        return ended.thenCompose(result -> sharedStatus().handle((_, _) -> result));
    }

    private CompletableFuture<Boolean> disarmPeer(MemberId member) {
        return thread.run(new RequestContext(), () -> encode(new Asked(null, false, true)))
                .thenCompose(question -> peers.ask(member, question))
                .thenApplyAsync(
                        answer -> answer instanceof PeerReports.Report(byte[] bytes)
                                && decode(bytes, Disarmed.class).disarmed(),
                        thread);
    }

    private History history(ReadView view) {
        long oldest = Math.max(1, view.compactRevision());
        OptionalLong time = view.times().timeOf(Math.max(2, oldest)); // no write has created revision 1
        // the state at the start of that second is older, and may be compacted
        long later = oldest > 1 ? 1000 : 0;
        return new History(oldest, time.isPresent() ? Long.valueOf(time.getAsLong() + later) : null, undo.apply(view));
    }

    /** Requests that arrive during a collection get its result. */
    synchronized CompletableFuture<ClusterStatus> sharedStatus() {
        if (collecting == null || collecting.isDone()) {
            collected = new ConcurrentHashMap<>();
            Map<Member, Long> arrivals = new ConcurrentHashMap<>();
            BiConsumer<Member, PeerReports.Answer> collect = collected::put;
            long asked = System.currentTimeMillis();
            collecting = askAll(
                            new Asked(null, false),
                            collect.andThen((member, _) -> arrivals.put(member, System.currentTimeMillis())))
                    .thenApplyAsync(
                            answers -> statusOf(answers.entrySet().stream()
                                    .map(each -> reported(
                                            each.getKey(),
                                            each.getValue(),
                                            asked,
                                            arrivals.getOrDefault(each.getKey(), asked)))
                                    .toList()),
                            thread)
                    .thenApplyAsync(
                            status -> {
                                chronicle.observe(status);
                                placements.steer(status);
                                return status;
                            },
                            thread);
        }
        return collecting;
    }

    private ClusterStatus statusOf(List<ClusterStatus.Reported> members) {
        return new ClusterStatus(
                access.node().status(),
                members,
                placements.remember(members),
                FollowAlarms.of(access.follow(), System.currentTimeMillis()));
    }

    private static ClusterStatus.Reported reported(
            Member member, PeerReports.Answer answer, long askedMillis, long answeredMillis) {
        return switch (answer) {
            case PeerReports.Report(byte[] bytes) -> {
                Extras extras = decode(bytes, Extras.class);
                yield new ClusterStatus.Reported(
                        member,
                        true,
                        decode(bytes, MemberStatus.class),
                        null,
                        extras.pressure(),
                        new HostReport.Received(member.name(), extras.host(), askedMillis, answeredMillis));
            }
            case PeerReports.Declined(String reason) -> new ClusterStatus.Reported(member, true, null, reason);
            case PeerReports.Unreachable(String reason) -> new ClusterStatus.Reported(member, false, null, reason);
        };
    }

    /** Collects the load of all members, as far as the client may see it. */
    public CompletableFuture<Load> usage(RequestContext request, Grouping grouping, int limit) {
        AuthState auth = access.node().auth();
        access.rights(request).requireLogin();
        // a key can be at the top of the sum without being at the top anywhere
        ForUsage question = new ForUsage(
                grouping,
                Math.min(Usage.MAX_ROWS, 2 * limit + 10),
                auth.isEnabled() ? request.principal() : null,
                auth.revision());
        return request.await(collections.take())
                .thenCompose(_ -> askAll(new Asked(question, false)).whenComplete((_, _) -> collections.release()))
                .thenApplyAsync(answers -> merge(answers, limit), thread);
    }

    /** Finds the largest groups of keys. Needs no quorum. */
    public CompletableFuture<PrefixSizes.Report> sizes(RequestContext request, Grouping grouping, int limit) {
        return access.readLong(
                request.withoutClass(),
                Consistency.STALE,
                view -> PrefixSizes.read(view, grouping, limit, request::requireClient));
    }

    private static Load merge(Map<Member, PeerReports.Answer> answers, int limit) {
        List<Usage> all = new ArrayList<>();
        List<String> members = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        answers.forEach((member, answer) -> {
            if (answer instanceof PeerReports.Report(byte[] bytes)) {
                all.add(decode(bytes, Usage.class));
                members.add(member.name());
            } else {
                missing.add(member.name());
            }
        });
        return new Load(Usage.merge(all, limit), members, missing);
    }

    /** Returns the answers of all members, this one included, by name. */
    private CompletableFuture<Map<Member, PeerReports.Answer>> askAll(Asked asked) {
        return askAll(asked, (_, _) -> {});
    }

    private CompletableFuture<Map<Member, PeerReports.Answer>> askAll(
            Asked asked, BiConsumer<Member, PeerReports.Answer> onArrival) {
        return thread.run(new RequestContext(), () -> encode(asked)).thenCompose(question -> {
            ClusterView view = cluster.view();
            Map<Member, CompletableFuture<PeerReports.Answer>> calls = new LinkedHashMap<>();
            view.configuration().stream()
                    .flatMap(newest -> newest.members().stream())
                    .sorted(Comparator.comparing(Member::name))
                    .forEach(member -> calls.put(
                            member,
                            member.id().equals(view.node().member())
                                    ? answer(question).<PeerReports.Answer>thenApply(PeerReports.Report::new)
                                    : peers.ask(member.id(), question)));
            calls.replaceAll((member, call) -> call.thenApply(answer -> {
                onArrival.accept(member, answer);
                return answer;
            }));
            return CompletableFuture.allOf(calls.values().toArray(CompletableFuture[]::new))
                    .thenApply(_ -> {
                        Map<Member, PeerReports.Answer> answers = new LinkedHashMap<>();
                        calls.forEach((member, call) -> answers.put(member, call.join()));
                        return answers;
                    });
        });
    }

    /** Answers the question of a member. */
    public CompletableFuture<byte[]> answer(byte[] question) {
        return thread.run(new RequestContext(), () -> {
            Asked asked = decode(question, Asked.class);
            if (asked.disarm()) {
                return encode(new Disarmed(access.node().disarm()));
            }
            if (asked.past()) {
                return encode(new Remembered(chronicle.since(0)));
            }
            ForUsage usage = asked.usage();
            return encode(usage == null ? ownStatus() : ownUsage(usage));
        });
    }

    private ObjectNode ownStatus() {
        ObjectNode status = PeerJson.MAPPER.valueToTree(
                access.meter().vitals().report(access.node().status(), version, watches.watchers()));
        status.putPOJO("host", access.meter().vitals().host(System.currentTimeMillis()));
        return status.putPOJO(
                "pressure",
                Pressure.of(
                        access.turns().rejections().recent(),
                        classes().all(),
                        access.meter().flows(),
                        access.turns().memory().shortages()));
    }

    /** Decides with the users that this member knows, because those of the member that asks may be old. */
    private Usage ownUsage(ForUsage asked) {
        AuthState auth = access.node().auth();
        Principal reader = Objects.requireNonNullElse(asked.reader(), Principal.ANONYMOUS);
        boolean enabledThere = asked.reader() != null; // enabling does not raise the revision
        if (enabledThere != auth.isEnabled() || (enabledThere && auth.revision() < asked.authRevision())) {
            throw new RequestException(RequestException.Kind.NOT_SERVING, "the users have just changed; try again");
        }
        Authorization rights = Authorization.of(auth, reader);
        rights.requireLogin();
        int limit = Math.min(Usage.MAX_ROWS, asked.limit());
        return access.meter()
                .usage(new Usage.Question(asked.grouping(), limit, rights, reader.user()))
                .withFlows(
                        rights.isAdministrator() ? access.meter().flows() : flowsOf(auth.user(reader.user())), limit);
    }

    private List<FlowLoad> flowsOf(@Nullable User user) {
        return user == null
                ? List.of()
                : Flows.seenBy(user, classes(), access.meter().flows());
    }

    private static byte[] encode(Object value) {
        try {
            return PeerJson.MAPPER.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> T decode(byte[] json, Class<T> type) {
        try {
            return PeerJson.MAPPER.readValue(json, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void close() {
        chronicle.close();
        thread.stop();
    }
}
