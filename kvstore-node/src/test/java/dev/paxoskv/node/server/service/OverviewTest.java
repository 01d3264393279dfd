package dev.paxoskv.node.server.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.browse.Grouping;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.undo.Reach;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.PagedRevert;
import dev.paxoskv.node.undo.Selection;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The load that a client sees at a member whose peer has served a write. The two may know different users. */
class OverviewTest {
    private static final byte[] KEY = "app/key".getBytes(UTF_8);
    private static final Grouping ALL = new Grouping(new byte[0], new byte[] {'/'});
    private static final Principal ALICE = Principal.ofCertificate("alice");
    private static final Operation ENABLE = new Operation.SwitchAuth(true);

    private final LocalKeyValueService ownStore = new LocalKeyValueService();
    private final LocalKeyValueService peerStore = new LocalKeyValueService();
    private final LocalClusterAdmin cluster = new LocalClusterAdmin(ownStore);
    private final Overview overview = new Overview(
            new Access(
                    ownStore,
                    new Turns(ownStore, ReplicaOptions.defaults()),
                    new Levels(() -> CompletableFuture.completedFuture(true)),
                    false),
            cluster,
            ownStore.watches(),
            Reach::ofStore);
    private final Services peer = LocalServices.of(peerStore);

    @BeforeEach
    void start() {
        Member member = new Member(new MemberId(2), "peer", Member.Role.LEARNER, "peer:1", "peer:2", "peer:3");
        var _ = cluster.change(1, new Change.AddLearner(member)).join();
        var _ = overview.connect((_, question) -> peer.overview()
                .answer(question)
                .<PeerReports.Answer>thenApply(PeerReports.Report::new)
                .exceptionally(_ -> new PeerReports.Declined("it cannot report now")));
        serve(request -> peer.keyValues().write(request, Operation.Put.of(KEY, KEY)));
        for (String user : List.of("root", "alice")) {
            apply(new Operation.AddUser(user, new byte[0]), ownStore, peerStore);
            apply(new Operation.GrantRole(user, "root"), ownStore, peerStore);
        }
    }

    @AfterEach
    void stop() {
        overview.close();
        peer.close();
        ownStore.watches().close();
        peerStore.watches().close();
    }

    @Test
    void aFrozenPeerDoesNotHoldUpTheAlarms() {
        var _ = overview.connect((_, _) -> new CompletableFuture<>());
        assertThat(overview.withoutSpace(Duration.ofMillis(1)))
                .succeedsWithin(Duration.ofMinutes(1))
                .isEqualTo(List.of());
    }

    @Test
    void comparesTheClockOfAPeer() {
        assertThat(noticesIfThePeerSends(report -> {})).isEmpty();
        assertThat(noticesIfThePeerSends(report ->
                        report.getJsonObject("host").put("clockMillis", System.currentTimeMillis() + 480_000)))
                .containsExactly("clock_skew");
    }

    private List<String> noticesIfThePeerSends(Consumer<JsonObject> change) {
        var _ = overview.connect((_, question) -> peer.overview()
                .answer(question)
                .thenApply(answer -> {
                    JsonObject report = new JsonObject(new String(answer, UTF_8));
                    change.accept(report);
                    return new PeerReports.Report(report.encode().getBytes(UTF_8));
                }));
        return overview.sharedStatus().join().notices().stream()
                .map(Alarm::code)
                .toList();
    }

    @Test
    void aPeerThatRequiresALoginTellsAnAnonymousClientNothing() {
        assertThat(load(Principal.ANONYMOUS).usage().keys()).hasSize(1);

        apply(ENABLE, peerStore);
        assertThat(load(Principal.ANONYMOUS).missing()).containsExactly("peer");
    }

    @Test
    void aPeerKnowsThatAnAdministratorHasLostItsRights() {
        apply(ENABLE, ownStore, peerStore);
        assertThat(load(ALICE).usage().keys()).hasSize(1);

        apply(new Operation.RevokeRole("alice", "root"), peerStore);
        assertThat(load(ALICE).missing()).isEmpty();
        assertThat(load(ALICE).usage().keys()).isEmpty();
        assertThat(load(ALICE).usage().clients()).isEmpty();

        apply(new Operation.DeleteUser("alice"), peerStore);
        assertThat(load(ALICE).missing()).containsExactly("peer");
    }

    @Test
    void aPeerWithOldUsersDoesNotAnswer() {
        apply(ENABLE, ownStore);
        assertThat(load(ALICE).missing()).containsExactly("peer");

        apply(ENABLE, peerStore);
        apply(new Operation.RevokeRole("alice", "root"), ownStore);
        assertThat(load(ALICE).missing()).containsExactly("peer");
    }

    @Test
    void aDiffCountsAsAReadAndARevertAsItsWrites() {
        byte[] mistake = "undo/key".getBytes(UTF_8);
        long before = peerStore.status().revision();
        apply(Operation.Put.of(mistake, mistake), peerStore);
        Comparison plan = Comparison.of(before, before + 1, Selection.below("undo/".getBytes(UTF_8)));

        serve(request -> peer.reverts().diff(request, plan, 10, Comparison.Page::differences));
        serve(request -> peer.reverts().revert(request, PagedRevert.of(plan, false)));

        Usage usage = load(Principal.ANONYMOUS).usage();
        assertThat(usage.total().reads()).isPositive();
        assertThat(usage.keys()).anySatisfy(row -> {
            assertThat(row.of().bytes()).isEqualTo(mistake);
            assertThat(row.rates().writes()).isPositive();
        });
    }

    @Test
    void aNoticeNamesTheLimitOfAPeer() {
        assertThat(notices(Principal.ANONYMOUS)).isEmpty();
        peer.rejections().count(Limit.LOGINS);
        assertThat(notices(Principal.ANONYMOUS))
                .containsExactly(
                        "In the last minute, peer rejected requests at the limit logins: too many logins are waiting.");
    }

    @Test
    void aLongWaitForMemoryNamesTheLargestHolderToAdministrators() {
        AtomicLong clock = new AtomicLong();
        UnreadAnswers answers = new UnreadAnswers(() -> 8 << 20, clock::get);
        peer.memory().add("grpc", new MemoryLimits(() -> 1 << 20, MemoryLimits.ARRIVAL, answers));
        apply(new Operation.AddUser("eve", new byte[0]), ownStore);
        apply(ENABLE, ownStore);
        Scope slow = new Scope();
        answers.ledger().claim("slow:1", slow).occupy(4 << 20);
        assertThat(answers.ledger().claim("other:2", new Scope()).reserve(4 << 20, () -> {}))
                .isFalse();
        assertThat(notices(ALICE)).as("a short wait").isEmpty();

        clock.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(notices(Principal.ofCertificate("eve")))
                .singleElement()
                .asString()
                .doesNotContain("slow:1");
        slow.end();
        assertThat(notices(ALICE))
                .singleElement()
                .asString()
                .contains("answers waited", "grpc port on peer", "slow:1 held the most: 4.0 of 10.0 MiB");
        clock.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(notices(ALICE)).isEmpty();
    }

    @Test
    void aDelayedClassIsNamedToAdministratorsAndItsUsers() {
        ownStore.featureLevel(FeatureLevel.CLASSES.number());
        peerStore.featureLevel(FeatureLevel.CLASSES.number());
        RequestClass rule = new RequestClass("batch", List.of("bob"), List.of(), List.of(), 1, 5, 2);
        apply(new Operation.SetClass(rule), ownStore, peerStore);
        apply(new Operation.AddUser("bob", new byte[0]), ownStore);
        apply(new Operation.AddUser("eve", new byte[0]), ownStore);
        apply(ENABLE, ownStore);
        RequestContext bob = new RequestContext();
        bob.identify(Principal.ofCertificate("bob"));
        var _ = peer.keyValues()
                .write(bob.next(), Operation.Put.of(KEY, new byte[10_000]))
                .join();
        var _ = peer.keyValues().write(bob, Operation.Put.of(KEY, KEY));

        assertThat(notices(ALICE))
                .singleElement()
                .asString()
                .contains("peer delayed", "class batch", "5 requests and 2 bytes per second");
        assertThat(notices(bob.principal())).hasSize(1);
        assertThat(notices(Principal.ofCertificate("eve"))).isEmpty();
        bob.cancel();
    }

    @Test
    void reportsWaitForEachOther() {
        CompletableFuture<PeerReports.Answer> slow = new CompletableFuture<>();
        var _ = overview.connect((_, _) -> slow);
        var loads = Stream.generate(() -> overview.usage(new RequestContext(), ALL, 10))
                .limit(50)
                .toList();
        slow.complete(new PeerReports.Declined("busy"));
        assertThat(loads).allMatch(each -> each.join().missing().equals(List.of("peer")));
    }

    private List<String> notices(Principal client) {
        RequestContext request = new RequestContext();
        request.identify(client);
        return overview.status(request).join().notices().stream()
                .map(Alarm::problem)
                .toList();
    }

    private Overview.Load load(Principal client) {
        RequestContext request = new RequestContext();
        request.identify(client);
        return overview.usage(request, ALL, 10).join();
    }

    private static void serve(Function<RequestContext, CompletableFuture<?>> call) {
        RequestMetrics metrics = new RequestMetrics(new SimpleMeterRegistry());
        RequestContext request = new RequestContext().measuredBy(metrics.recorder("rest", "test"));
        var _ = call.apply(request).join();
        request.ended(RequestMetrics.Outcome.OK);
    }

    private static void apply(Operation change, LocalKeyValueService... stores) {
        Operation asRoot = new Operation.OnBehalf(Principal.ofCertificate("root"), change);
        for (LocalKeyValueService store : stores) {
            assertThat(store.write(asRoot).join()).isNotInstanceOf(Reply.Failure.class);
        }
    }
}
