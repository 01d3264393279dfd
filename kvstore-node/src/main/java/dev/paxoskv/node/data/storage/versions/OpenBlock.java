package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The newest versions, until there are enough for a block. Their changes have consecutive numbers. One thread appends; any
 * thread may read versions that were published.
 */
final class OpenBlock {
    final long firstChange;
    private final BlockSizes sizes;
    private final @Nullable StoredVersion[] versions;
    private int count;
    private int bytes;

    /** How much of it the index still refers to. Writer only. */
    final BlockUsage usage = new BlockUsage();

    OpenBlock(long firstChange, BlockSizes sizes) {
        this.firstChange = firstChange;
        this.sizes = sizes;
        this.versions = new StoredVersion[sizes.blockVersions()];
    }

    boolean isEmpty() {
        return count == 0;
    }

    boolean isFull() {
        return sizes.isFull(count, bytes);
    }

    void append(StoredVersion stored) {
        assert stored.change() == firstChange + count : "change " + stored.change() + " is not the next one";
        versions[count++] = stored;
        usage.add(stored.key().length, stored.version().value().length);
        bytes += stored.size();
    }

    /** Returns the version that a change wrote. */
    @Nullable StoredVersion get(long change) {
        return versions[(int) (change - firstChange)];
    }

    /** Returns the last change of a revision at or below the given one, or 0 if all versions are newer. */
    long lastChange(long revision) {
        long last = 0;
        for (StoredVersion each : versions) {
            if (each == null || each.version().modRevision() > revision) {
                break;
            }
            last = each.change();
        }
        return last;
    }

    /** The versions as a list. Writer only. */
    List<StoredVersion> toList() {
        List<StoredVersion> list = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            list.add(Objects.requireNonNull(versions[i]));
        }
        return list;
    }

    /** Returns a block without the versions of the changes above the given one. The index must have referred to them. */
    OpenBlock upTo(long lastChange) {
        OpenBlock kept = new OpenBlock(firstChange, sizes);
        for (StoredVersion each : toList()) {
            if (each.change() <= lastChange) {
                kept.append(each);
            }
        }
        kept.usage.releaseAll(usage);
        return kept;
    }
}
