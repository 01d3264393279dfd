package dev.paxoskv.node.statemachine.memory;

import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import org.jspecify.annotations.Nullable;

/** The keys that existed after an old revision, with the newest version at or below it. */
final class PastCursor implements VersionCursor {

    private final MemoryView view;
    private final long revision;
    private final byte @Nullable [] to;
    private byte[] from;
    private byte[] key = {};
    private @Nullable Version version;

    PastCursor(MemoryView view, long revision, byte[] from, byte @Nullable [] to) {
        this.view = view;
        this.revision = revision;
        this.from = from;
        this.to = to;
    }

    @Override
    public boolean next() {
        version = null;
        while (version == null) {
            VersionCursor newest = view.versions(from, Long.MAX_VALUE, to);
            if (!newest.next()) {
                return false;
            }
            key = newest.key();
            version = view.versionAt(key, revision);
            from = Keys.successor(key);
        }
        return true;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public VersionInfo info() {
        return version().info();
    }

    @Override
    public Version version() {
        if (version == null) {
            throw new IllegalStateException("the cursor is not on a version");
        }
        return version;
    }
}
