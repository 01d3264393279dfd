package dev.paxoskv.node.snapshot;

import dev.paxoskv.node.feature.FeatureLevel;

/** The order in which a snapshot lists its versions. Readers accept all formats. */
public enum SnapshotFormat {
    /** The current versions by key, then the history by key. Each version may cost its source a read from the disk. */
    BY_KEY(1),

    /** All versions by revision, as they are stored. The source reads each block once, and the receiver does not sort. */
    BY_REVISION(2);

    /** The format for a reader that supports all of them. */
    public static final SnapshotFormat NEWEST = BY_REVISION;

    /** From this feature level on, all members can read {@link #BY_REVISION}. */
    static final int BY_REVISION_LEVEL = FeatureLevel.EXAMINED_BYTES.number();

    private final int number;

    SnapshotFormat(int number) {
        this.number = number;
    }

    /** The number of the format in the header. */
    public int number() {
        return number;
    }

    /** Returns the newest format whose number is not above a limit, or the first format. */
    public static SnapshotFormat upTo(long number) {
        return number < BY_REVISION.number ? BY_KEY : BY_REVISION;
    }

    /**
     * Returns the format with a number.
     *
     * @throws SnapshotException if there is none
     */
    static SnapshotFormat of(int number) {
        SnapshotFormat format = upTo(number);
        if (format.number != number) {
            throw new SnapshotException("the snapshot has format " + number
                    + ", but this version supports only formats up to " + NEWEST.number
                    + ". Use the version of PaxosKV that wrote it, or a newer one");
        }
        return format;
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
