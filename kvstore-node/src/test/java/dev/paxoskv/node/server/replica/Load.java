package dev.paxoskv.node.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Clients that write one key after another through all nodes. If a node rejects a write without effect, the client retries
 * at the next node. All other errors are failures.
 */
final class Load {
    private final List<Replica> nodes = new CopyOnWriteArrayList<>();
    private final AtomicInteger next = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<CompletableFuture<Void>> ends = new CopyOnWriteArrayList<>();
    private int done;
    private volatile boolean stopping;

    Load(Replica first) {
        nodes.add(first);
    }

    void addNode(Replica node) {
        nodes.add(node);
    }

    Load start(int clients) {
        for (int i = 0; i < clients; i++) {
            CompletableFuture<Void> end = new CompletableFuture<>();
            ends.add(end);
            writeNext(end);
        }
        return this;
    }

    private void writeNext(CompletableFuture<Void> end) {
        if (stopping) {
            end.complete(null);
        } else {
            write(next.getAndIncrement(), 0, end);
        }
    }

    private void write(int number, int attempt, CompletableFuture<Void> end) {
        Replica node = nodes.get((number + attempt) % nodes.size());
        byte[] text = key(number);
        var _ = node.write(Operation.Put.of(text, text)).whenComplete((reply, failure) -> {
            if (reply instanceof Reply.PutReply) {
                countDone();
                writeNext(end);
            } else if (isRejected(failure) && attempt < 2 * nodes.size()) {
                write(number, attempt + 1, end);
            } else {
                failures.add(number + ": " + reply + " " + failure);
                writeNext(end);
            }
        });
    }

    private static boolean isRejected(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        return cause instanceof RequestException rejected && !rejected.kind().mayHaveTakenEffect();
    }

    synchronized int done() {
        return done;
    }

    private synchronized void countDone() {
        done++;
        notifyAll();
    }

    /** Waits until this many more writes are done. */
    synchronized void await(int more) {
        int goal = done + more;
        try {
            while (done < goal) {
                wait();
            }
        } catch (InterruptedException stopped) {
            throw new AssertionError(
                    "only " + done + " of " + goal + " writes were done; failed: " + failures, stopped);
        }
    }

    /** Stops the clients and returns all failures. */
    List<String> stop() {
        stopping = true;
        ends.forEach(CompletableFuture::join);
        return List.copyOf(failures);
    }

    /** Returns the number of keys whose write has started. */
    int started() {
        return next.get();
    }

    static byte[] key(int number) {
        return ("key-" + number).getBytes(UTF_8);
    }
}
