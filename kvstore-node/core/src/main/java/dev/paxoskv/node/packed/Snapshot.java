package dev.paxoskv.node.packed;

import java.util.concurrent.atomic.AtomicInteger;

/** A state of a map that never changes. Any thread that holds it may read it, and each holder closes it once. */
public final class Snapshot extends PackedView implements AutoCloseable {
    private final int root;
    private final long count;
    private final AtomicInteger holders = new AtomicInteger(1);

    Snapshot(PackedMap map) {
        super(map.slabs, map.lifetimes);
        root = map.root();
        count = map.count();
    }

    @Override
    int root() {
        assert !isClosed() : "a closed snapshot is read";
        return root;
    }

    @Override
    public long count() {
        return count;
    }

    /** Adds a holder. Returns false if the last one has closed it. */
    public boolean retain() {
        return holders.getAndUpdate(before -> before == 0 ? 0 : before + 1) > 0;
    }

    boolean isClosed() {
        return holders.get() == 0;
    }

    @Override
    public void close() {
        int left = holders.decrementAndGet();
        assert left >= 0 : "a snapshot is closed twice";
    }
}
