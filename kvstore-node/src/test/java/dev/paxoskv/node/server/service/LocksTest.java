package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.service.lock.Claim;
import dev.paxoskv.node.server.service.lock.LostPlaceException;
import dev.paxoskv.node.server.service.lock.Queues;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Principal;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that poll for a lock, which lease 1 owns. */
@Timeout(120)
class LocksTest {

    private static final byte[] NAME = {'m'};

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final Services services = LocalServices.of(store);
    private final Queues otherNode = new Queues(store, store.watches(), Runnable::run);

    @BeforeEach
    void lock() {
        store.write(new GrantLease(1, 60)).join();
        store.write(new GrantLease(2, 60)).join();
        assertThat(poll(1, 0).join().acquired()).isTrue();
    }

    @AfterEach
    void stop() {
        services.close();
        store.watches().close();
    }

    private CompletableFuture<Locks.Attempt> poll(long lease, int seconds) {
        return services.locks()
                .tryAcquire(new RequestContext().on(Runnable::run), NAME, lease, NAME, Duration.ofSeconds(seconds));
    }

    /** Both requests take a second, but only one of them waits for another owner. */
    @Test
    void aWaitIsNoSlowRequest() {
        RequestMetrics metrics = new RequestMetrics(new SimpleMeterRegistry());
        RequestContext free = new RequestContext().measuredBy(metrics.recorder("rest", "free"));
        RequestContext held = new RequestContext().measuredBy(metrics.recorder("rest", "held"));
        Duration wait = Duration.ofSeconds(1);
        assertThat(services.locks().tryAcquire(held, NAME, 2, NAME, wait).join().acquired())
                .isFalse();
        assertThat(services.locks()
                        .tryAcquire(free, new byte[] {'f'}, 2, NAME, wait)
                        .join()
                        .acquired())
                .isTrue();
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(RequestMetrics.class.getName());
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            held.ended(RequestMetrics.Outcome.REJECTED);
            free.ended(RequestMetrics.Outcome.OK);
        } finally {
            log.setFilter(null);
        }
        assertThat(lines)
                .anyMatch(line -> line.startsWith("slow request: rest free"))
                .noneMatch(line -> line.contains("rest held"));
    }

    @Test
    void aWaiterAddsNothingToTheLog() {
        long place = poll(2, 0).join().claim().createRevision();
        long slot = store.applied().appliedSlot();
        Locks.Attempt again = poll(2, 0).join();
        assertThat(again.acquired()).isFalse();
        assertThat(again.claim().createRevision()).isEqualTo(place);
        assertThat(store.applied().appliedSlot()).isEqualTo(slot);
        assertThat(otherNode.joinLazily(NAME, 2, NAME).join().revision())
                .as("at a node that lags")
                .isEqualTo(place);
    }

    @Test
    void aCanceledCallCannotReleaseWhatAWaitingPollHasWon() {
        Claim canceled = otherNode.join(NAME, 2, NAME).join();
        CompletableFuture<Locks.Attempt> waiting = poll(2, 600);
        while (store.watches().watchers() < 2) {
            Await.nextCheck();
        }
        store.write(new RevokeLease(1)).join();
        assertThat(waiting.join().acquired()).isTrue();
        assertThat(otherNode.leave(canceled).join().succeeded()).isFalse();
    }

    @Test
    void aCanceledCallCannotReleaseWhatAPollFoundFree() {
        Claim canceled = otherNode.join(NAME, 2, NAME).join();
        store.write(new RevokeLease(1)).join();
        assertThat(poll(2, 0).join().acquired()).isTrue();
        assertThat(otherNode.leave(canceled).join().succeeded()).isFalse();
    }

    @Test
    void aPlaceThatWasJustLeftIsNotWon() {
        Claim canceled = otherNode.join(NAME, 2, NAME).join();
        Claim read = poll(2, 0).join().claim();
        otherNode.leave(canceled).join();
        assertThatThrownBy(otherNode.protect(read)::join).hasCauseInstanceOf(LostPlaceException.class);
    }

    @Test
    void waitingNeedsThePermissionToWrite() {
        poll(2, 0).join();
        Stream.of(
                        new AddUser("root", NAME),
                        new GrantRole("root", "root"),
                        new AddUser("reader", NAME),
                        new AddRole("reads"),
                        new GrantRole("reader", "reads"),
                        new GrantPermission("reads", new Permission(Permission.Access.READ, NAME, new byte[1])),
                        new SwitchAuth(true))
                .forEach(change -> store.write(change).join());
        assertThat(Queues.waiting(store.applied().as(Principal.ofCertificate("root")), NAME, 2))
                .isPresent();
        assertThatThrownBy(() -> Queues.waiting(store.applied().as(Principal.ofCertificate("reader")), NAME, 2))
                .isInstanceOf(DeniedException.class);
    }

    @Test
    void overloadedReadersDoNotKeepAWaiterFromAFreeLock() {
        Queues busy = new Queues(store, store.watches(), _ -> {
            throw new RejectedExecutionException();
        });
        poll(2, 0).join();
        store.write(new RevokeLease(1)).join();
        assertThat(busy.poll(NAME, 2, NAME).join().isFirst()).isTrue();
    }
}
