package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageSpace;

/** A storage on a volume of 1,000 bytes. The test sets the used bytes, and whether a write waits for space. */
final class SmallVolume extends StorageAround implements StorageSpace {
    static final long CAPACITY = 1_000;

    private volatile long used;
    private volatile boolean waiting;

    SmallVolume(NodeStorage delegate) {
        super(delegate);
    }

    void use(long bytes) {
        used = bytes;
    }

    long used() {
        return used;
    }

    /** Sets whether a write waits for space. */
    void stall(boolean waits) {
        waiting = waits;
    }

    @Override
    public StorageSpace space() {
        return this;
    }

    @Override
    public Usage usage() {
        return new Usage(CAPACITY - used, 0, 0);
    }

    @Override
    public boolean isWaiting() {
        return waiting;
    }

    @Override
    public void reclaim(boolean urgent) {}

    @Override
    public void keepReserve(long bytes) {}

    @Override
    public void stopWaiting() {
        waiting = false;
    }
}
