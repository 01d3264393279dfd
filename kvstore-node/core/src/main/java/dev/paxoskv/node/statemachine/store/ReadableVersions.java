package dev.paxoskv.node.statemachine.store;

/**
 * The versions of one key without those that compaction made unreadable, even if the engine still stores them. At the
 * compacted revision, only the newest version remains, and only if the key exists.
 */
public final class ReadableVersions implements VersionCursor {
    private final VersionCursor stored;
    private final long compactRevision;
    private boolean over;

    /** @param stored the versions of one key from the newest to the oldest */
    public ReadableVersions(VersionCursor stored, long compactRevision) {
        this.stored = stored;
        this.compactRevision = compactRevision;
    }

    @Override
    public boolean next() {
        if (over || !stored.next()) {
            over = true;
            return false;
        }
        VersionInfo info = stored.info();
        over = info.modRevision() <= compactRevision;
        return !over || info.version() != 0;
    }

    @Override
    public byte[] key() {
        return stored.key();
    }

    @Override
    public VersionInfo info() {
        return stored.info();
    }

    @Override
    public Version version() {
        return stored.version();
    }
}
