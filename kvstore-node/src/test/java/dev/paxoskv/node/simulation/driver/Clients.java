package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import dev.paxoskv.node.simulation.clients.WriteResult;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Clients that read and write a few keys through all nodes, and record the results. */
final class Clients {
    private static final long GIVE_UP_NANOS = 5_000_000_000L;
    private static final long RETRY_NANOS = 50_000_000;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final SeededRandom dice;
    private final Operations operations = new Operations();
    private final History history = new History();
    private final Map<String, String> lastSeen = new TreeMap<>();
    private long calls;
    private boolean stopped;

    public Clients(Cluster cluster, SeededRandom dice) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.dice = dice;
    }

    Operations operations() {
        return operations;
    }

    History history() {
        return history;
    }

    public void start() {
        for (int i = 0; i < cluster.plan().clients(); i++) {
            next();
        }
    }

    /** Starts no more requests. */
    public void stop() {
        stopped = true;
    }

    /** One request of a client. The client continues after the response or after a timeout. */
    private final class Turn {
        private boolean over;

        void end() {
            if (!over) {
                over = true;
                scheduler.after(dice.between(0L, cluster.plan().pauseNanos()), Clients.this::next);
            }
        }
    }

    private void next() {
        if (stopped) {
            return;
        }
        Turn turn = new Turn();
        Host host = dice.oneOf(cluster.hosts());
        scheduler.after(host.isUp() ? GIVE_UP_NANOS : RETRY_NANOS, turn::end);
        host.run(() -> {
            Replica replica = host.replica();
            if (replica != null) {
                request(replica, turn);
            }
        });
    }

    private void request(Replica replica, Turn turn) {
        String key = "k" + dice.between(1, cluster.plan().keys());
        double kind = dice.between(0.0, 1.0);
        if (kind < 0.6) {
            write(replica, randomWrite(key), turn::end);
        } else {
            read(replica, key, kind < 0.7 ? Consistency.STALE : Consistency.LINEARIZABLE, turn);
        }
    }

    private ClientWrite randomWrite(String key) {
        double kind = dice.between(0.0, 1.0);
        if (kind < 0.1) {
            return new Operations.Delete(key);
        }
        return kind < 0.4
                ? new Operations.CompareAndSet(key, lastSeen.get(key), nextValue())
                : new Operations.Put(key, nextValue());
    }

    /** Returns a unique value. It starts with the number of its write. */
    private String nextValue() {
        return (calls + 1) + "x".repeat(1 + dice.between(0, cluster.plan().valueBytes()));
    }

    /** Retries a write through a host until it succeeds. */
    void writeUntilDone(Host host, String key, Runnable done) {
        boolean[] over = new boolean[1];
        Runnable again = () -> {
            if (!over[0]) {
                over[0] = true;
                writeUntilDone(host, key, done);
            }
        };
        scheduler.after(host.isUp() ? GIVE_UP_NANOS : RETRY_NANOS, again);
        host.run(() -> {
            Replica replica = host.replica();
            if (replica != null) {
                Call[] call = new Call[1];
                call[0] = write(replica, new Operations.Put(key, nextValue()), () -> {
                    boolean first = !over[0];
                    if (first && call[0] != null && call[0].acknowledged() != null) {
                        over[0] = true;
                        done.run();
                    } else if (first) {
                        scheduler.after(RETRY_NANOS, again);
                    }
                });
            }
        });
    }

    private Call write(Replica replica, ClientWrite write, Runnable ended) {
        long number = ++calls;
        Call call = history.write(number, write);
        var _ = replica.write(operations.operation(operations.payload(number, write, 0)))
                .whenComplete((reply, failure) -> cluster.guarded(() -> {
                    if (reply == null) {
                        failed(call, failure);
                    } else if (reply instanceof Reply.Failure) {
                        history.nothing(call);
                    } else {
                        WriteResult result = WriteResult.of(reply);
                        history.answered(call, result.revision(), result.succeeded(), null);
                    }
                    scheduler.trace(number);
                    ended.run();
                }));
        return call;
    }

    private void failed(Call call, Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (!(cause instanceof RequestException rejected)) {
            throw new IllegalStateException(failure);
        }
        if (!rejected.kind().mayHaveTakenEffect()) {
            history.nothing(call);
        }
    }

    private void read(Replica replica, String key, Consistency consistency, Turn turn) {
        long number = ++calls;
        Call call = history.read(number, consistency == Consistency.STALE, key);
        var _ = replica.read(consistency)
                .whenComplete((view, failure) -> cluster.guarded(() -> {
                    if (view == null) {
                        failed(call, failure);
                    } else {
                        answer(call, view, key);
                    }
                    scheduler.trace(number);
                    turn.end();
                }));
    }

    /** A read of a damaged state fails, as in the APIs. {@link Host} reports damage on a disk that has never failed. */
    private void answer(Call call, ReadView view, String key) {
        try {
            String seen = value(view, key);
            history.answered(call, view.revision(), true, seen);
            see(key, seen);
        } catch (DamagedStateException unreadable) {
            history.nothing(call);
        }
    }

    private static @Nullable String value(ReadView view, String key) {
        KeyValue found = view.get(Operations.bytes(key));
        return found == null ? null : Operations.text(found.value());
    }

    private void see(String key, @Nullable String value) {
        if (value == null) {
            lastSeen.remove(key);
        } else {
            lastSeen.put(key, value);
        }
    }
}
