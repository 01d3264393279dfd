package dev.paxoskv.node.data.snapshot;

/** The order in which a snapshot lists its versions. Readers accept all formats. */
public enum SnapshotFormat {
    /** The current versions by key, then the history by key. Only stored snapshots have it. */
    BY_KEY(1),

    /** All versions by revision, as they are stored. The source reads each block once, and the receiver does not sort. */
    BY_REVISION(2);

    /** The format that a node writes. */
    public static final SnapshotFormat NEWEST = BY_REVISION;

    private final int number;

    SnapshotFormat(int number) {
        this.number = number;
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
            case HEADER -> this == BY_KEY ? Section.LIVE : Section.CHANGES;
            case LIVE -> Section.HISTORY;
            case HISTORY, CHANGES -> Section.SESSIONS;
            case SESSIONS -> Section.TRAILER;
            case TRAILER, END -> Section.END;
        };
    }
}
