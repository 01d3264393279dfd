package dev.paxoskv.node.data.snapshot;

/** How a snapshot lists its versions. Readers accept all formats. */
public enum SnapshotFormat {
    /** The current versions by key, then the history by key. Only stored snapshots have it. */
    BY_KEY(1),

    /** All versions by revision, as they are stored. The source reads each block once, and the receiver does not sort. */
    BY_REVISION(2),

    /** The same order, but a block without compacted versions is one entry, which is neither decoded nor encoded again. */
    BLOCKS(3);

    public static final SnapshotFormat NEWEST = BLOCKS;

    private final int number;

    SnapshotFormat(int number) {
        this.number = number;
    }

    /** Returns the format to write for a reader that knows those up to a number; 0 if the reader has named none. */
    public static SnapshotFormat forReader(long newest) {
        return newest >= BLOCKS.number ? BLOCKS : BY_REVISION;
    }

    /** The number of the format in the header. */
    public int number() {
        return number;
    }

    /**
     * Returns the format with a number.
     *
     * @throws SnapshotException if there is none
     */
    static SnapshotFormat of(int number) {
        for (SnapshotFormat format : values()) {
            if (format.number == number) {
                return format;
            }
        }
        throw new SnapshotException("the snapshot has format " + number
                + ", but this version supports only formats up to " + NEWEST.number
                + ". Use the version of PaxosKV that wrote it, or a newer one");
    }

    /** Returns the section that follows another one. */
    Section after(Section section) {
        return switch (section) {
            case HEADER ->
                switch (this) {
                    case BY_KEY -> Section.LIVE;
                    case BY_REVISION -> Section.CHANGES;
                    case BLOCKS -> Section.BLOCKS;
                };
            case LIVE -> Section.HISTORY;
            case HISTORY, CHANGES, BLOCKS -> Section.SESSIONS;
            case SESSIONS -> Section.TRAILER;
            case TRAILER, END -> Section.END;
        };
    }
}
