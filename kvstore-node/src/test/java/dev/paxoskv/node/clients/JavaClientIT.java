package dev.paxoskv.node.clients;

import static dev.paxoskv.client.Condition.Operator.EQUAL;
import static dev.paxoskv.client.Condition.Operator.GREATER;
import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.Admin;
import dev.paxoskv.client.Auth;
import dev.paxoskv.client.ClientBuilder;
import dev.paxoskv.client.Condition;
import dev.paxoskv.client.Diff;
import dev.paxoskv.client.DiffOptions;
import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.LockOptions;
import dev.paxoskv.client.Op;
import dev.paxoskv.client.Pages;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.ReadOptions;
import dev.paxoskv.client.SearchOptions;
import dev.paxoskv.client.Txn;
import dev.paxoskv.client.Watch;
import dev.paxoskv.client.WatchOptions;
import dev.paxoskv.client.WriteOptions;
import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.ConditionFailedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.lease.LeaseCalls;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsContexts;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.client.model.QuotaInfo;
import dev.paxoskv.client.model.RevertResult;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the Java client with a real node, over TLS. */
@Tag("full")
@Timeout(600)
class JavaClientIT {
    private static TestCluster cluster;
    private static PaxosKvClient kv;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = TestCluster.in(directory).tls(true).build(1);
        cluster.member(0).process().start();
        kv = trusting()
                .clientCertificate(TestCertificates.ROOT.certificate(), TestCertificates.ROOT.key())
                .build();
        kv.leases().grant(PATIENCE); // waits for the node
    }

    @AfterAll
    static void stop() {
        cluster.close();
        kv.close();
    }

    private static ClientBuilder builder() {
        return PaxosKvClient.builder(cluster.member(0).http().url())
                .timeout(PATIENCE)
                .retryFor(PATIENCE);
    }

    private static ClientBuilder trusting() {
        return builder().caCertificates(TestCertificates.NODE.authority());
    }

    private static List<String> texts(Pages<Entry> list) {
        return list.stream().map(entry -> entry.key() + "=" + entry.value()).toList();
    }

    private static void assertFails(String code, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        PaxosKvException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void keysAndValuesAreAnyBytes() throws InterruptedException {
        byte[] large = new byte[1 << 20];
        Arrays.fill(large, (byte) -1);
        for (Bytes key : List.of(Bytes.of(new byte[] {-1, 0, '/'}), Bytes.of(".."), Bytes.of("/ä +%?&;#//"))) {
            try (Watch watch = kv.watch(Keys.of(key))) {
                long revision = kv.put(key, Bytes.of(large));
                Entry expected = new Entry(key, Bytes.of(large), revision, revision, 1, null);

                assertThat(kv.get(key)).contains(expected);
                assertThat(kv.list(Keys.of(key))).containsExactly(expected);
                assertThat(kv.history(key)).hasSize(1);
                assertThat(watch.poll(PATIENCE)
                                .orElseThrow()
                                .changes()
                                .getFirst()
                                .key())
                        .isEqualTo(key);
                assertThat(kv.delete(key)).isTrue();
                assertThat(kv.delete(key)).isFalse();
            }
        }
        assertThatThrownBy(() -> kv.put("large", "x".repeat(2 << 20))).hasMessageContaining("413");
    }

    @Test
    void conditionsAndTransactions() {
        String lease = kv.leases().grant(PATIENCE);
        long revision = kv.put("t/a", "", new WriteOptions().ifAbsent().lease(lease));
        assertThatThrownBy(() -> kv.put("t/a", "2", new WriteOptions().ifRevision(0)))
                .isInstanceOf(ConditionFailedException.class);
        assertFails("precondition_failed", () -> kv.delete("t/b", new WriteOptions().ifPresent()));
        Condition.Subject key = Condition.key("t/a");
        Txn txn = kv.txn()
                .when(key.modRevision(EQUAL, revision), key.value(EQUAL, ""), key.lease(EQUAL, lease))
                .when(
                        key.createRevision(GREATER, 0),
                        key.isPresent(),
                        Condition.key("t/b").isAbsent())
                .then(
                        Op.put("t/b", "2").withLease(lease),
                        Op.get(Keys.prefix("t/")).withLimit(1))
                .otherwise(Op.delete(Keys.range("t/a", "t/b")));

        assertThat(txn.commit().results().get(1).more()).isTrue();
        assertThat(txn.commit().results().getFirst().deleted()).isOne();
        assertThat(kv.get("t/b").orElseThrow().lease()).isEqualTo(lease);
        assertFails("bad_request", () -> kv.deleteAll(Keys.prefix("")));
    }

    @Test
    void listsHistoryAndUndoHaveSeveralPages() {
        for (int batch = 0; batch < 11; batch++) {
            kv.txn()
                    .then(IntStream.range(100 * batch, 100 * batch + 100)
                            .mapToObj(i -> Op.put("u/" + i, "V" + i))
                            .toArray(Op[]::new))
                    .commit();
        }
        Keys keys = Keys.prefix("u/");
        Pages<Entry> before = kv.list(keys, new ReadOptions().pageSize(400));
        assertThat(kv.search("v", new SearchOptions().prefix("u/").inValues().ignoreCase()))
                .hasSize(1100);
        long deletion = kv.deleteAll(keys).revision();

        assertThat(kv.count(keys, new ReadOptions().revision(before.revision())))
                .isEqualTo(1100);
        Diff diff = kv.diff(
                keys, DiffOptions.since(before.revision()).until(deletion).onlyDeleted());
        assertThat(diff.items()).hasSize(1100);
        assertThat(diff.isAtomic()).isFalse();

        RevertResult result = diff.revert();

        assertThat(result.reverted()).isEqualTo(1100);
        assertThat(texts(kv.list(keys))).hasSize(1100).isEqualTo(texts(before));
        long mistake = kv.put("u/1", "wrong");
        assertThat(kv.diff(Keys.prefix(""), DiffOptions.undo(mistake)).isAtomic())
                .isTrue();
        assertThat(kv.diff(Keys.prefix(""), DiffOptions.undo(mistake)).revert().reverted())
                .isOne();
        assertThat(kv.history("u/1"))
                .map(version -> version.value().text())
                .containsExactly("V1", "wrong", "V1", "", "V1");
    }

    @Test
    void revisionsHaveTimes() {
        Await.until(
                "a write has a time",
                PATIENCE,
                () -> kv.timeOf(kv.put("time", "1")).isPresent());
        long revision = kv.put("time", "2");
        Await.until("its second is over", PATIENCE, () -> kv.revisionAt(Instant.now()) >= revision);

        assertThat(kv.get("time", new ReadOptions().at(Instant.now()))
                        .orElseThrow()
                        .modRevision())
                .isEqualTo(revision);
    }

    @Test
    void aWatchStartsInThePastUnlessThatIsCompacted() throws InterruptedException {
        long first = kv.put("w", "1");
        kv.put("w", "2", new WriteOptions().ttl(PATIENCE));
        try (Watch watch = kv.watch(
                Keys.of("w"), new WatchOptions().fromRevision(first + 1).previous())) {
            assertThat(watch.poll(PATIENCE).orElseThrow().changes().getFirst().prev())
                    .isEqualTo(new Entry(Bytes.of("w"), Bytes.of("1"), first, first, 1, null));
        }
        kv.admin().compact(first + 1);
        try (Watch watch = kv.watch(Keys.prefix(""), new WatchOptions().fromRevision(first))) {
            assertThatThrownBy(() -> watch.poll(PATIENCE)).isInstanceOf(CompactedException.class);
        }
    }

    @Test
    void aLockExcludesItsOwnClientAndFencesAFormerOwner() throws InterruptedException {
        LockOptions options = new LockOptions().ttl(PATIENCE).value("me");
        FencedLock former = kv.tryLock("l/job", Duration.ZERO, options).orElseThrow();
        String lease = former.lease().id();
        assertThat(kv.tryLock("l/job", Duration.ofMillis(50), options)).isEmpty();
        assertThat(kv.lockOwner("l/job").orElseThrow().value()).hasToString("me");
        assertThat(kv.leases().ids()).contains(lease);
        assertThat(kv.leases().find(lease).orElseThrow().keys()).hasSize(1);
        assertThat(kv.leases().renew(lease)).isEqualTo(PATIENCE);

        kv.leases().revoke(lease);

        try (FencedLock next = kv.tryLock("l/job", PATIENCE, options).orElseThrow()) {
            assertThat(next.token()).isGreaterThan(former.token());
            assertThat(kv.txn().when(former.fence()).commit().succeeded()).isFalse();
            former.lease().close();
            assertThat(kv.txn().when(next.fence()).commit().succeeded()).isTrue();
        }
        assertThat(kv.lockOwner("l/job")).isEmpty();
    }

    @Test
    void aNodeExecutesOnlyTheRequestsForItsCluster() throws Exception {
        URI node = URI.create(cluster.member(0).http().url());
        var tls = TlsContexts.of(TlsContexts.trusting(Pem.certificates(TestCertificates.NODE.authority())), null);
        String header = "X-KV-Cluster-Id";
        try (RestClient rest =
                new RestClient(() -> new Http(tls.getSocketFactory(), PATIENCE), List.of(node), Terms.LIBRARY)) {
            String id = rest.ask(node, KeyCalls.count(KeyCalls.LIST).header(header, "*"))
                    .header(header);
            assertThat(id).isEqualTo(kv.admin().cluster().clusterId());
            Call put = KeyCalls.inPath(Bytes.of("own")).put(new byte[1]);
            for (Call call : List.of(put, LeaseCalls.grant(60))) {
                Problem rejection = Problem.of(rest.ask(node, call.header(header, "0a")));
                assertThat(rejection.code() + " " + rejection.outcome()).isEqualTo("wrong_cluster none");
                assertThat(rest.ask(node, call.header(header, id)).isSuccess()).isTrue();
            }
        }
        assertThat(kv.get("own").orElseThrow().version()).isEqualTo(1);
    }

    @Test
    void threadsShareAClient() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            List<Future<Long>> puts = IntStream.range(0, 64)
                    .mapToObj(i -> threads.submit(() -> kv.put("p/" + i, "")))
                    .toList();
            for (int i = 0; i < puts.size(); i++) {
                assertThat(puts.get(i).get())
                        .isEqualTo(kv.get("p/" + i).orElseThrow().modRevision());
            }
        }
    }

    @Test
    void administration() {
        Admin admin = kv.admin();
        admin.setQuota(Bytes.of("q/"), 1, 0);
        kv.put("q/1", "");
        assertFails("quota_exceeded", () -> kv.put("q/2", ""));
        assertThat(admin.quotas()).map(QuotaInfo::keys).containsExactly(1L);
        admin.removeQuota(Bytes.of("q/"));

        String self = admin.cluster().memberId();
        MemberList members = admin.members();
        admin.transferLeadership(self);
        assertFails("epoch_mismatch", () -> admin.demote(self, members.configEpoch() + 1));
        assertFails("not_a_learner", () -> admin.promote(self, members.configEpoch()));
        assertFails(
                "already_member",
                () -> admin.addLearner(members.members().getFirst().peerAddress(), members.configEpoch()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "team:bö/b"})
    void usersLogIn(String name) throws InterruptedException {
        Auth auth = kv.auth();
        auth.addUser("root", null);
        auth.grantRole("root", "root");
        auth.addRole("app");
        auth.grantPermission("app", Auth.Access.READWRITE, Keys.prefix("app/"));
        auth.addUser(name, "old");
        auth.setPassword(name, "new");
        auth.grantRole(name, "app");
        auth.enable();
        try (PaxosKvClient user = trusting().password(name, "new").build();
                PaxosKvClient wrong = trusting().password(name, "old").build()) {
            Watch watch = user.watch(Keys.prefix("app/"));
            assertThat(user.put("app/a", "1"))
                    .isEqualTo(watch.poll(PATIENCE).orElseThrow().revision());
            assertFails("permission_denied", () -> user.watch(Keys.of("other")));
            assertFails("login_failed", () -> wrong.get("app/a"));
            assertThat(auth.isEnabled()).isTrue();
            auth.revokePermission("app", Keys.prefix("app/"));
            auth.revokeRole(name, "app");
            assertThat(auth.role("app").permissions()).isEmpty();
            assertThat(auth.user(name).roles()).isEmpty();
        } finally {
            auth.disable();
            auth.users().forEach(auth::deleteUser);
            auth.deleteRole("app");
        }
        assertThat(auth.roles()).doesNotContain("app");
    }

    @Test
    void theNodeMustHaveATrustedCertificate() {
        try (PaxosKvClient without = builder().retryFor(Duration.ZERO).build();
                PaxosKvClient with = builder()
                        .sslContext(TestCertificates.USER.client().context())
                        .build()) {
            assertThatThrownBy(() -> without.put("tls", "1"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("no TLS connection");
            assertThat(with.get("tls")).isEmpty();
        }
    }
}
