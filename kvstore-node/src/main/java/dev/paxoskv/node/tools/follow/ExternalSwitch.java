package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits while another program, such as the operator, removes etcd and then points the address of the clients at the cluster. By
 * that order, an answer there vouches for members that have gone out of reach.
 *
 * <p>The wait may be long, so it ends as soon as the fence breaks or etcd's users change.
 */
public record ExternalSwitch(Obstacles obstacles, Observer observer, Duration timeout) implements Consumer<Stage> {
    private static final Duration ROUND = Duration.ofMillis(100);

    /** Enough for a login. */
    private static final Duration TRY = Duration.ofSeconds(3);

    /** Tries overlap, because the system repeats a connection request that was dropped only after a second. */
    private static final int MOST_TRIES = 10;

    /** The other program vouches only for the members that it has named. */
    public static void requireAllMembers(Source source) {
        List<Long> named = Parallel.map(
                source.store().members().stream(),
                member -> member.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                        .getHeader()
                        .getMemberId());
        FollowException.refuse(
                "the switch would leave members of etcd running that are not in --source",
                source.members().stream()
                        .filter(member -> !named.contains(member.getID()))
                        .map(member -> "member " + Long.toHexString(member.getID()))
                        .toList());
    }

    @Override
    public void accept(Stage copied) {
        long end = System.nanoTime() + timeout.toNanos();
        Queue<String> changes = new ConcurrentLinkedQueue<>();
        // in a thread of its own, because a request to a vanished member hangs
        Thread watcher = Thread.startVirtualThread(() -> watch(changes));
        Supplier<List<String>> tryAddress = observer.tryOfClientAddress(TRY);
        List<CompletableFuture<List<String>>> tries = new ArrayList<>();
        try {
            while (true) {
                if (tries.size() < MOST_TRIES) {
                    tries.add(CompletableFuture.supplyAsync(tryAddress, Thread::startVirtualThread));
                }
                TimeLimit.sleep(ROUND);
                List<List<String>> results = takeResults(tries);
                if (observer.fence() == Promotion.Fence.BROKEN) {
                    changes.add(Promotion.disarmed(copied));
                }
                if (!changes.isEmpty()) {
                    // Both count as a broken fence, so that no later command promotes this attempt.
                    obstacles
                            .target()
                            .remember(CutoverEvidence.newBuilder()
                                    .setAttempt(copied.attempt())
                                    .setDisarmed(true));
                    FollowException.refuse("etcd has changed behind its fence", List.copyOf(changes));
                }
                if (results.stream().anyMatch(List::isEmpty)) {
                    observer.assumeRemoved();
                    return;
                }
                if (!results.isEmpty() && System.nanoTime() - end > 0) {
                    FollowException.refuse(
                            "nobody has switched --client-address within --switch-timeout", results.getLast());
                }
                observer.signal().check();
            }
        } finally {
            watcher.interrupt();
        }
    }

    /** Removes the tries that have ended, and returns the problems that each has found. */
    private static List<List<String>> takeResults(List<CompletableFuture<List<String>>> tries) {
        List<List<String>> results = new ArrayList<>();
        for (var each = tries.iterator(); each.hasNext(); ) {
            CompletableFuture<List<String>> attempt = each.next();
            if (attempt.isDone()) {
                each.remove();
                results.add(result(attempt));
            }
        }
        return results;
    }

    private static List<String> result(CompletableFuture<List<String>> ended) {
        if (ended.isCompletedExceptionally() && ended.exceptionNow() instanceof RuntimeException failure) {
            throw failure;
        }
        return ended.join();
    }

    private void watch(Queue<String> changes) {
        while (changes.isEmpty() && !Thread.currentThread().isInterrupted()) {
            try {
                TimeLimit.sleep(ROUND);
                changes.addAll(obstacles.inEtcd());
            } catch (FollowException | StoreFailure _) {
                // etcd is expected to vanish
            }
        }
    }
}
