package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.CLOSE;
import static dev.paxoskv.client.ScriptedNode.SILENCE;
import static dev.paxoskv.client.ScriptedNode.json;
import static dev.paxoskv.client.ScriptedNode.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTest extends TwoNodes {
    private static final String GRANTED = json("{'id':'1f','ttl':'6000'}");
    private static final String LOCKED = problem(409, "locked", "none");
    private static final String REVOCATION = "DELETE /api/v1/leases/1f ";

    private static final String ACQUIRED = json("{'key':'job/1f','revision':'9'}");

    LeaseTest() {
        keyIs("{'create_revision':'9','lease':'1f'}");
    }

    private void keyIs(String entry) {
        List.of(first, second)
                .forEach(node -> node.always("POST /api/v1/txn", json("{'results':[{'items':[" + entry + "]}]}")));
    }

    private RestClient ofFirst() {
        return new RestClient(() -> new Http(null, PATIENCE), List.of(URI.create(first.url())), Terms.LIBRARY);
    }

    @Test
    void renewalContinuesAfterFailuresUntilTheLeaseIsGone() {
        first.answers(
                CLOSE,
                problem(429, "too_many_requests", "none"),
                json("{}"),
                GRANTED,
                problem(404, "lease_not_found", "none"));
        List<Long> renewed = new CopyOnWriteArrayList<>();
        try (RestClient rest = ofFirst();
                LeaseRenewal renewal = LeaseRenewal.start(
                        rest, "1f", PATIENCE, Duration.ofMillis(1), System.nanoTime(), renewed::add)) {
            assertThatThrownBy(renewal::awaitExpiry)
                    .isInstanceOf(LeaseLostException.class)
                    .hasMessageContaining("404");
        }
        assertThat(renewed).containsExactly(6000L);
    }

    @Test
    void aRenewalThatHangsDoesNotDelayTheLoss() throws InterruptedException {
        Duration ttl = Duration.ofHours(1);
        long granted = System.nanoTime() - ttl.minusMillis(100).toNanos();
        CountDownLatch lost = new CountDownLatch(1);
        try (RestClient rest = ofFirst();
                LeaseRenewal renewal = LeaseRenewal.start(rest, "1f", ttl, granted, seconds -> {})) {
            renewal.onExpiry(lost::countDown);
            lost.await();

            assertThat(renewal.isValid()).isFalse();
        }
    }

    @Test
    void aLostLeaseIsNotRenewedAlthoughTheClusterStillHasIt() throws Exception {
        first.always("POST /api/v1/leases/1f/keepalive", GRANTED);
        CompletableFuture<Thread> renewer = new CompletableFuture<>();
        try (RestClient rest = ofFirst();
                LeaseRenewal renewal = LeaseRenewal.start(
                        rest,
                        "1f",
                        PATIENCE,
                        Duration.ofMillis(1),
                        System.nanoTime(),
                        seconds -> renewer.complete(Thread.currentThread()))) {
            Thread thread = renewer.get();

            renewal.giveUp("lost", Duration.ZERO);

            thread.join();
            assertThat(renewal.isValid()).isFalse();
        }
    }

    @Test
    void aLockKeepsItsLeaseAcrossAFailoverAndEndsWithItsClient() throws InterruptedException {
        first.answers(GRANTED, LOCKED, CLOSE);
        second.answers(json("{'key':'job/1f','revision':'9'}"), json("{}"));

        FencedLock lock = kv.tryLock("job", Duration.ofSeconds(Long.MAX_VALUE)).orElseThrow();
        kv.close();

        assertThat(lock.token()).isEqualTo(9);
        assertThat(second.nextRequest()).endsWith("{\"lease\":\"1f\"}");
        assertThat(second.nextRequest()).startsWith(REVOCATION);
        assertThatThrownBy(lock.lease()::requireValid).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void aContenderLeavesTheQueueAfterItsWait() throws InterruptedException {
        first.answers(GRANTED, LOCKED, json("{}"));

        assertThat(kv.tryLock("job", Duration.ZERO)).isEmpty();
        first.nextRequest();
        assertThat(first.nextRequest()).contains("wait=0 ");
        assertThat(first.nextRequest()).startsWith(REVOCATION);
    }

    @Test
    void anInterruptedContenderLeavesTheQueue() throws InterruptedException {
        first.answers(GRANTED, SILENCE, json("{}"));
        FutureTask<Optional<FencedLock>> lock = new FutureTask<>(() -> kv.tryLock("job", PATIENCE));
        Thread thread = new Thread(lock);
        thread.start();
        first.nextRequest();
        first.nextRequest();

        thread.interrupt();

        assertThatThrownBy(lock::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(first.nextRequest()).startsWith(REVOCATION);
    }

    @Test
    void anInterruptDoesNotCancelARevocation() throws Exception {
        first.answers(GRANTED);
        Lease lease = kv.leases().hold(PATIENCE);
        FutureTask<Boolean> interrupted = new FutureTask<>(() -> {
            lease.close();
            return Thread.interrupted();
        });
        Thread thread = new Thread(interrupted);
        first.always(REVOCATION, SILENCE);
        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        thread.interrupt();
        second.answers(json("{}"));

        assertThat(interrupted.get()).isTrue();
        assertThat(second.requests()).singleElement().asString().startsWith(REVOCATION);
    }

    @Test
    void closingTheClientLetsARevocationFinish() throws InterruptedException {
        first.answers(GRANTED);
        second.answers(json("{}"));
        Lease lease = kv.leases().hold(PATIENCE);
        new Thread(lease::close).start();
        first.nextRequest();
        first.nextRequest();
        Thread closer = new Thread(kv::close);
        closer.start();
        while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        first.answers(CLOSE);
        closer.join();

        assertThat(second.requests()).singleElement().asString().startsWith(REVOCATION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{'create_revision':'12','lease':'1f'}", "{'create_revision':'9'}"})
    void anOwnerLearnsThatItsKeyIsGone(String entry) throws InterruptedException {
        first.answers(GRANTED, ACQUIRED);
        FencedLock lock = kv.tryLock("job", PATIENCE).orElseThrow();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onLoss(lost::countDown);
        assertThat(lock.isHeld()).isTrue();

        keyIs(entry);
        lost.await();

        assertThat(lock.isHeld()).isFalse();
        assertThatThrownBy(lock.lease()::requireValid).hasMessageContaining("has lost its lock");
    }

    @Test
    void closingALostLockThrowsOnce() throws InterruptedException {
        FencedLock lock = lostLock();

        assertThatThrownBy(lock::close).isInstanceOf(LeaseLostException.class).hasMessageContaining("its client");
        assertThatCode(lock::close).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"isHeld", "onLoss", "requireValid"})
    void closingALostLockDoesNotThrowIfTheProgramKnows(String method) throws InterruptedException {
        FencedLock lock = lostLock();
        switch (method) {
            case "isHeld" -> assertThat(lock.isHeld()).isFalse();
            case "onLoss" -> lock.onLoss(() -> {});
            default -> assertThatThrownBy(lock.lease()::requireValid).isInstanceOf(LeaseLostException.class);
        }

        assertThatCode(lock::close).doesNotThrowAnyException();
    }

    private FencedLock lostLock() throws InterruptedException {
        first.answers(GRANTED, ACQUIRED, json("{}"));
        FencedLock lock = kv.tryLock("job", PATIENCE).orElseThrow();
        assertThat(lock.isHeld()).isTrue();
        kv.close();
        return lock;
    }

    @Test
    void aFailedCheckOfTheKeyIsNoLoss() throws Exception {
        try (ScriptedNode node = new ScriptedNode();
                PaxosKvClient client =
                        PaxosKvClient.builder(node.url()).timeout(PATIENCE).build()) {
            node.answers(GRANTED, ACQUIRED, problem(403, "permission_denied", "none"));
            node.always(REVOCATION, json("{}"));
            FencedLock lock = client.tryLock("job", PATIENCE).orElseThrow();
            for (int i = 0; i < 4; i++) {
                node.nextRequest();
            }

            assertThat(lock.isHeld()).isTrue();
        }
    }

    @Test
    void closingTheClientTellsAnOwnerBeforeItReleases() throws Exception {
        first.answers(GRANTED, ACQUIRED, json("{}"));
        FencedLock lock = kv.tryLock("job", PATIENCE).orElseThrow();
        CompletableFuture<List<String>> before = new CompletableFuture<>();
        lock.onLoss(() -> {
            before.complete(first.requests());
            lock.close();
        });

        kv.close();

        assertThat(before.get()).hasSize(2);
        assertThat(first.requests()).hasSize(3).last().asString().startsWith(REVOCATION);
    }

    @Test
    void closingTheClientRevokesAllLeasesAtOnce() throws InterruptedException {
        for (int i = 0; i < 6; i++) {
            first.answers(GRANTED);
            kv.leases().hold(PATIENCE);
            first.nextRequest();
        }
        Thread closer = new Thread(kv::close);
        closer.start();

        for (int i = 0; i < 6; i++) {
            assertThat(first.nextRequest()).startsWith(REVOCATION);
        }
        first.answers(Collections.nCopies(6, json("{}")).toArray(String[]::new));
        closer.join();
    }

    @Test
    void aWaitAndAReleaseOutlastAnExpiredToken() throws InterruptedException {
        String expired = problem(401, "invalid_token", "none");
        first.answers(GRANTED, expired, expired, ACQUIRED, expired, expired);
        second.answers(expired, expired, json("{}"));

        try (FencedLock lock = kv.tryLock("job", PATIENCE).orElseThrow()) {
            assertThat(lock.key()).hasToString("job/1f");
        }
        assertThat(second.requests()).last().asString().startsWith(REVOCATION);
    }

    @Test
    void aContenderWithoutALeaseStopsWaiting() {
        first.answers(GRANTED, LOCKED, problem(404, "lease_not_found", "none"), json("{}"));

        assertThatThrownBy(() -> kv.tryLock("job", PATIENCE))
                .isInstanceOf(LeaseLostException.class)
                .hasCauseInstanceOf(NotFoundException.class);
    }
}
