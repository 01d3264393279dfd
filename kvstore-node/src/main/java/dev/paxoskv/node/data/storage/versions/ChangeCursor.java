package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.IndexReader;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The versions in the order of their changes. Keeps one block at a time. */
final class ChangeCursor implements VersionCursor {
    private final Blocks blocks;
    private final IndexReader index;
    private final long lastChange;
    private final boolean caches;
    private long nextChange;
    private Blocks.@Nullable Found here;

    /**
     * Creates a cursor that starts with the first change that is not before a position.
     *
     * @param lastChange the last change to show
     * @param caches whether the blocks that it passes enter the cache
     */
    ChangeCursor(
            Blocks blocks, IndexReader index, long fromRevision, int fromSubRevision, long lastChange, boolean caches) {
        this.blocks = blocks;
        this.index = index;
        this.lastChange = lastChange;
        this.caches = caches;
        nextChange = blocks.lastChange(fromRevision - 1) + 1;
        if (fromSubRevision > 0) {
            skip(fromSubRevision, Math.min(lastChange, blocks.lastChange(fromRevision)) + 1);
        }
    }

    /** Skips the first changes of a revision, but none of the next one. It searches, because compaction leaves gaps. */
    private void skip(int toSubRevision, long endOfRevision) {
        long end = endOfRevision;
        while (nextChange < end) {
            long middle = (nextChange + end) >>> 1;
            Blocks.Found found = blocks.findFrom(middle);
            if (found != null && found.change() < end && found.subRevision() < toSubRevision) {
                nextChange = found.change() + 1;
            } else {
                end = middle;
            }
        }
    }

    @Override
    public boolean next() {
        Blocks.Found found = here == null ? null : here.nextInBlock();
        if (found == null && nextChange <= lastChange) {
            found = blocks.findFrom(nextChange, here, caches);
        }
        if (found == null || found.change() > lastChange) {
            here = null;
            nextChange = Long.MAX_VALUE;
            return false;
        }
        here = found;
        nextChange = found.change() + 1;
        return true;
    }

    @Override
    public byte[] key() {
        return here().key();
    }

    @Override
    public VersionInfo info() {
        return here().info();
    }

    @Override
    public Version version() {
        return here().version();
    }

    @Override
    public int subRevision() {
        return here().subRevision();
    }

    @Override
    public ByteBuffer value() {
        return here().value();
    }

    @Override
    public boolean isCompacted() {
        return here().mayBeDead() && !index.find(key()).hasChange(here().change());
    }

    /** The block of the last change may still be open. It is never returned, so that the result does not depend on the time. */
    @Override
    public byte @Nullable [] takeBlock() {
        Blocks.Found found = here();
        byte[] block = found.block();
        if (found.mayBeDead() || found.index() > 0 || BlockFormat.lastChange(block) >= lastChange) {
            return null;
        }
        here = Blocks.Found.inBlock(block, BlockFormat.count(block) - 1, false, found.moves());
        nextChange = BlockFormat.lastChange(block) + 1;
        return block;
    }

    private Blocks.Found here() {
        Blocks.Found found = here;
        if (found == null) {
            throw new IllegalStateException("the cursor is not on a version");
        }
        return found;
    }
}
