package dev.paxoskv.node.data.storage.mvstore;

import java.nio.charset.StandardCharsets;

/** Selects the key that each slot of the {@link Workload} writes or deletes, and the size of the value. */
enum WritePattern {
    /** Writes many keys in turn. */
    SPREAD(11, 500),

    /**
     * Overwrites keys early, so that compaction has work in a short run. Phases with three keys leave blocks that it
     * removes. The phases between them leave blocks that it rewrites.
     */
    OVERWRITES(4, 1500);

    private static final int PHASE_SLOTS = 20;

    private final int slotsPerDelete;
    private final int maxValueBytes;

    WritePattern(int slotsPerDelete, int maxValueBytes) {
        this.slotsPerDelete = slotsPerDelete;
        this.maxValueBytes = maxValueBytes;
    }

    byte[] key(long slot) {
        String key = switch (this) {
            case SPREAD -> "key-" + slot * 7919 % 97;
            case OVERWRITES -> slot / PHASE_SLOTS % 2 == 0 ? "hot-" + slot % 3 : "key-" + slot % 23;
        };
        return key.getBytes(StandardCharsets.UTF_8);
    }

    boolean deletes(long slot) {
        return slot % slotsPerDelete == 0;
    }

    int valueBytes(long slot) {
        return (int) (slot * 37 % maxValueBytes);
    }
}
