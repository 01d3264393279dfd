package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A member's disk. When a batch is durable, the disk writes all queued records as the next batch. A crash loses the
 * queue, and the current batch except for a prefix. A real disk keeps or loses a batch as a whole, but the core must
 * not depend on that.
 */
public final class Disk {
    /** A unit of virtual time in microseconds: a tick is 20 ms. */
    private static final long MICROS = 20_000 / World.TICK;

    private final World world;
    private final Node node;
    private final DurableImage image = new DurableImage();
    private final Deque<Effect> queue = new ArrayDeque<>();
    private final List<Barrier> barriers = new ArrayList<>();
    private List<Effect> writing = List.of();
    private long queuedBytes;
    private long submitted;
    private long completed;
    private boolean busy;
    private boolean failNextSync;
    private boolean full;
    private boolean hanging;
    private long startedAt;

    /** An action that waits until all earlier writes are durable. */
    private record Barrier(long after, Runnable action) {}

    Disk(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    public DurableImage image() {
        return image;
    }

    /** Makes the next batch fail: the node must stop then. */
    public void failNextSync() {
        failNextSync = true;
    }

    /** Fills the disk or frees space. While the disk is full, all writes fail. */
    public void full(boolean isFull) {
        full = isFull;
    }

    /** Ends all faults of the disk. */
    void repair() {
        failNextSync = false;
        full = false;
        hang(false);
    }

    /**
     * Makes the disk hang or continue. While it hangs, writes neither complete nor fail, except for the current batch.
     */
    public void hang(boolean hold) {
        hanging = hold;
        startBatch();
    }

    boolean isHanging() {
        return hanging;
    }

    /** Queues a write, or a read of a page that runs after all earlier writes. */
    void submit(Effect effect) {
        if (effect instanceof Effect.ServePage && node.tamper().readsPastQueuedWrites()) {
            node.durable(List.of(effect), 0);
            return;
        }
        submitted++;
        queue.add(effect);
        queuedBytes += size(effect);
        startBatch();
    }

    /** The size of the queued entries. */
    public long queuedBytes() {
        return queuedBytes;
    }

    private static long size(Effect effect) {
        return records(List.of(effect)).stream()
                .mapToLong(record -> switch (record) {
                    case LogRecord.Accepted(var entry) -> entry.entry().size();
                    case LogRecord.Learned(var entry) -> entry.entry().size();
                    default -> 0;
                })
                .sum();
    }

    /** Runs an action when all earlier writes are durable; never, if the process dies first. */
    void whenDurable(Runnable action) {
        if (completed == submitted) {
            action.run();
        } else {
            barriers.add(new Barrier(submitted, action));
        }
    }

    private void startBatch() {
        if (busy || hanging || queue.isEmpty()) {
            return;
        }
        busy = true;
        startedAt = world.now();
        int size = world.conditions().batchSize(queue.size());
        List<Effect> batch = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            queuedBytes -= size(queue.getFirst());
            batch.add(queue.removeFirst());
        }
        writing = batch;
        int process = node.incarnation();
        world.after(world.conditions().writeLatency(node), () -> {
            if (process == node.incarnation()) {
                complete();
            }
        });
    }

    private void complete() {
        List<Effect> batch = writing;
        List<LogRecord> records = records(batch);
        long micros = (world.now() - startedAt) * MICROS;
        boolean failed = failNextSync || full;
        failNextSync = false;
        if (failed && !node.tamper().ignoresFailedSync()) {
            world.trace().event(node.name(), full ? "disk is full: stops" : "sync fails: stops");
            node.crash();
            return;
        }
        writing = List.of();
        busy = false;
        keep(failed ? List.of() : records);
        completed += batch.size();
        startBatch();
        node.durable(batch, micros);
        runBarriers();
    }

    private void runBarriers() {
        while (!barriers.isEmpty() && barriers.getFirst().after() <= completed) {
            barriers.removeFirst().action().run();
        }
    }

    private void keep(List<LogRecord> records) {
        if (!records.isEmpty()) {
            world.trace().event(node.name(), () -> "durable " + world.describe().records(records));
        }
        for (LogRecord record : records) {
            if (node.tamper().keeps(record)) {
                long chosenBefore = image.chosenUpTo();
                image.write(record);
                world.oracles().durable(node, record, chosenBefore);
            }
        }
    }

    /** The process died. Loses all writes that are not durable, except for a prefix of the current batch. */
    void crash() {
        List<LogRecord> records = records(writing);
        int survivors = full ? 0 : world.conditions().tornPrefix(records.size());
        writing = List.of();
        queue.clear();
        queuedBytes = 0;
        barriers.clear();
        completed = submitted;
        busy = false;
        keep(records.subList(0, survivors));
    }

    private static List<LogRecord> records(List<Effect> batch) {
        List<LogRecord> records = new ArrayList<>();
        for (Effect effect : batch) {
            if (effect instanceof Effect.Persist persist) {
                records.addAll(persist.records());
            }
        }
        return records;
    }
}
