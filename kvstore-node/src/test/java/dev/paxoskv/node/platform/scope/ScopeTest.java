package dev.paxoskv.node.platform.scope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ScopeTest {
    private final Scope connection = new Scope();
    private final Budget budget = new Budget(100);
    private final List<String> released = new ArrayList<>();

    private Scope named(Scope parent, String name) {
        return parent.onEnd(() -> released.add(name));
    }

    @Test
    void releasesEverythingOnceAndTheNewestFirst() {
        Scope call = named(connection, "call");
        named(call, "view");
        Scope early = named(connection, "early");
        named(connection, "timer");
        assertThat(call.take(budget, 60)).isTrue();
        assertThat(early.end()).isTrue();
        assertThat(connection.end()).isTrue();
        assertThat(call.end()).isFalse();
        call.giveBack(budget, 60);
        assertThat(released).containsExactly("early", "timer", "view", "call");
        assertThat(budget.used()).isZero();
    }

    @Test
    void anEndedScopeKeepsNothing() {
        connection.end();
        assertThat(named(connection, "late").take(budget, 1)).isFalse();
        assertThat(released).containsExactly("late");
        assertThat(budget.used()).isZero();
    }

    @Test
    void givesBackOnlyWhatItHolds() {
        connection.child().take(budget, 30);
        connection.take(budget, 10);
        connection.giveBack(budget, 25);
        assertThat(budget.used()).isEqualTo(30);
    }

    @Test
    void aReleaseThatFailsDoesNotStopTheOthers() {
        named(connection, "view");
        connection.onEnd(() -> {
            throw new IllegalStateException("expected by the test");
        });
        connection.end();
        assertThat(released).containsExactly("view");
    }

    @Test
    void aTimerLeavesItsQueueWithItsScope() {
        EmbeddedChannel channel = new EmbeddedChannel();
        connection.schedule(channel.eventLoop(), Duration.ZERO, () -> released.add("due"));
        connection.schedule(channel.eventLoop(), Duration.ofDays(1), () -> released.add("late"));
        assertThat(channel.runScheduledPendingTasks()).isPositive();
        connection.end();
        assertThat(channel.runScheduledPendingTasks()).isEqualTo(-1);
        assertThat(released).containsExactly("due");
    }

    @Test
    void aBudgetFollowsALimitThatChanges() {
        AtomicLong limit = new AtomicLong(100);
        Budget changing = new Budget(limit::get);
        assertThat(connection.take(changing, 60)).isTrue();
        limit.set(50);
        assertThat(connection.take(changing, 1)).isFalse();
        connection.giveBack(changing, 60);
        assertThat(connection.take(changing, 51)).isFalse();
        assertThat(connection.take(changing, 50)).isTrue();
    }

    @Test
    void anotherThreadMayTakeWhileTheScopeEnds() {
        AtomicInteger releases = new AtomicInteger();
        for (int round = 0; round < 200; round++) {
            Scope call = connection.child();
            CompletableFuture<Boolean> begun = new CompletableFuture<>();
            CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 500; i++) {
                    call.onEnd(releases::incrementAndGet).take(budget, 1);
                    begun.complete(true);
                }
            });
            begun.join();
            call.end();
            reader.join();
        }
        assertThat(releases).hasValue(200 * 500);
        assertThat(budget.used()).isZero();
    }

    @Test
    void anEndedScopeKeepsNothingInMemory() {
        List<Scope> kept = new ArrayList<>();
        WeakReference<?> request = requestOf(kept);
        kept.getFirst().end();
        Await.until("the request is collected", Duration.ofMinutes(1), () -> {
            System.gc();
            return request.refersTo(null);
        });
        assertThat(kept.getFirst().hasEnded()).isTrue();
    }

    private static WeakReference<?> requestOf(List<Scope> scopes) {
        List<String> request = new ArrayList<>();
        scopes.add(new Scope().onEnd(request::clear));
        return new WeakReference<>(request);
    }
}
