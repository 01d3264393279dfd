package dev.paxoskv.node.data.snapshot;

/** The sections of a snapshot, in order. A frame belongs to one of them. */
enum Section {
    HEADER(1),
    LIVE(2),
    HISTORY(3),
    /** Instead of the two before it: {@link SnapshotFormat#BY_REVISION}. */
    CHANGES(7),
    /** Instead of the one before it: {@link SnapshotFormat#BLOCKS}. */
    BLOCKS(8),
    SESSIONS(4),
    TRAILER(5),
    /** After the last frame. */
    END(6);

    private final byte code;

    Section(int code) {
        this.code = (byte) code;
    }

    /** The code of the section in a frame. */
    byte code() {
        return code;
    }

    /**
     * Returns the section with this code.
     *
     * @throws SnapshotException if there is none
     */
    static Section of(byte code) {
        for (Section section : values()) {
            if (section.code == code) {
                return section;
            }
        }
        throw new SnapshotException("a section of kind " + code
                + " is unknown to this version: the snapshot is damaged, or was" + " written by a newer version");
    }
}
