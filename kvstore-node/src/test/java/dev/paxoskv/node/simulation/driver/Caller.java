package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.driver.Scheduler.ProcessThreads;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A simulated process for clients that wait for their answers. It has no faults. */
final class Caller {
    private static final long GIVE_UP_SECONDS = 3;
    private static final long RETRY_NANOS = 50_000_000;

    private final Cluster cluster;
    private final SeededRandom dice;
    private final ProcessThreads process;
    private long calls;

    Caller(Cluster cluster, SeededRandom dice) {
        this.cluster = cluster;
        this.dice = dice;
        this.process = cluster.scheduler().process(cluster.hosts().size());
    }

    /** Runs a client on its own thread. Only such threads may call the other methods that wait. */
    CompletableFuture<Void> start(Runnable client) {
        return CompletableFuture.runAsync(() -> cluster.guarded(client), process::run);
    }

    /** The number of requests so far. */
    long calls() {
        return calls;
    }

    /** Any host, also one that is down or no member. */
    Host anyHost() {
        return dice.oneOf(cluster.hosts());
    }

    /** Waits for a random time up to this one. */
    void pause(long mostNanos) {
        cluster.scheduler().sleep(dice.between(mostNanos / 10, mostNanos));
    }

    /** Runs a request on a thread of a node. Returns null if it failed, or if its outcome is unknown. */
    <T> @Nullable T ask(Host host, Function<Replica, T> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Replica replica = host.replica();
        if (replica == null) {
            return null;
        }
        cluster.scheduler().trace(++calls);
        host.run(() -> serve(replica, request, answer));
        try {
            Jdk.get(answer, GIVE_UP_SECONDS, TimeUnit.SECONDS);
            return answer.join();
        } catch (ExecutionException | TimeoutException failed) {
            return null;
        } catch (InterruptedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Errors that the APIs report to clients fail the answer. Any other exception ends the run. */
    private static <T> void serve(Replica replica, Function<Replica, T> request, CompletableFuture<T> answer) {
        try {
            answer.complete(request.apply(replica));
        } catch (DamagedStateException | ReadView.ExpiredException unreadable) {
            answer.completeExceptionally(unreadable);
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof RequestException)) {
                throw failure;
            }
            answer.completeExceptionally(failure);
        }
    }

    /** Sends a write once, through any running node. Returns null if it failed, or if its outcome is unknown. */
    @Nullable Reply write(Operation operation) {
        Host host = anyHost();
        while (!host.isUp()) {
            pause(RETRY_NANOS);
            host = anyHost();
        }
        return ask(host, replica -> replica.write(operation).join());
    }

    /** Repeats a write that is safe to repeat, until the store replies. */
    Reply writeUntilAnswered(Operation operation) {
        Reply reply = write(operation);
        while (reply == null) {
            pause(RETRY_NANOS);
            reply = write(operation);
        }
        return reply;
    }
}
