package dev.paxoskv.node.tools.backup.archive;

/**
 * An immutable file of an archive. Its name has all that is needed to plan a restore, so a listing is the index, and no file
 * has to be changed. Times are milliseconds since 1970.
 */
public sealed interface Part {
    /** The name below the directory of the cluster. */
    String name();

    /**
     * The state after a slot.
     *
     * @param millis a time at which the cluster had reached the slot
     */
    record Snapshot(long slot, long revision, long millis, long bytes) implements Part {
        static final String DIRECTORY = "snapshots";

        @Override
        public String name() {
            return Names.of(DIRECTORY, slot, revision, millis);
        }
    }

    /**
     * The entries of consecutive slots.
     *
     * @param millis their highest stamp; 0 if they have none
     */
    record Segment(long first, long last, long millis, long bytes) implements Part {
        static final String DIRECTORY = "log";

        @Override
        public String name() {
            return Names.of(DIRECTORY, first, last, millis);
        }
    }

    /** The slot of the oldest snapshot that the retention needs, which reveals its loss. The file is empty. */
    record Start(long slot) implements Part {
        static final String DIRECTORY = "start";

        @Override
        public String name() {
            return Names.of(DIRECTORY, slot);
        }
    }

    /** Slots that an archiver left out, because no member had them any more. The file is empty. */
    record Skip(long first, long last) implements Part {
        static final String DIRECTORY = "skipped";

        @Override
        public String name() {
            return Names.of(DIRECTORY, first, last);
        }
    }

    /** Times that have no certain state, because the stamp of a slot showed a jump of a clock. The file is empty. */
    record Doubt(long slot, long fromMillis, long toMillis) implements Part {
        static final String DIRECTORY = "clock";

        @Override
        public String name() {
            return Names.of(DIRECTORY, slot, fromMillis, toMillis);
        }

        boolean contains(long millis) {
            return fromMillis <= millis && millis <= toMillis;
        }
    }

    /**
     * The retention of an archiver. The file is empty.
     *
     * @param millis a time at which the archiver ran
     */
    record Claim(long retentionMillis, long millis) implements Part {
        static final String DIRECTORY = "retention";

        @Override
        public String name() {
            return Names.of(DIRECTORY, retentionMillis, millis);
        }
    }
}
