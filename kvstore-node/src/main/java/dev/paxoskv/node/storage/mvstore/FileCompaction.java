package dev.paxoskv.node.storage.mvstore;

import java.util.List;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;

/**
 * Copies pages out of chunks that are partly unused, so that whole chunks can be overwritten. The copies are written with the
 * next commit. Runs on the thread of the checkpoints, after each of them.
 *
 * <p>Usually it copies only if less than half of the file is needed, because copies compete with the writes of clients. It is
 * <em>thorough</em>, and copies until nine tenths are needed, if the volume is full or during a {@link Defragmentation}.
 */
final class FileCompaction {
    private static final int USUAL_PERCENT = 50;
    private static final int THOROUGH_PERCENT = 90;
    private static final int ALMOST_EMPTY_PERCENT = 2;

    /** Copies cause a small chunk, which is soon almost empty too. Without this limit, an idle node would copy it forever. */
    private static final int TOLERATED_WASTE_BYTES = 1 << 20;

    /** MVStore copies a chunk as a whole. The largest chunks have this multiple of the usual size of the copies. */
    private static final int LARGEST_CHUNK = 4;

    /** The kept versions may each have copies, and some space must stay free. */
    private static final int SHARE_FOR_COPIES = 10;

    private static final int SHARE_FOR_LARGE_COPY = 4;

    private final DiskFileStore file;
    private final MVStore store;
    private final Defragmentation defragmentation = new Defragmentation();
    private volatile boolean urgent;
    private long nextLargeCopy;

    FileCompaction(DiskFileStore file, MVStore store) {
        this.file = file;
        this.store = store;
    }

    /** Sets whether the member has no space. Thread-safe. */
    void urgent(boolean isUrgent) {
        urgent = isUrgent;
    }

    Defragmentation defragmentation() {
        return defragmentation;
    }

    /**
     * Copies pages, if the chunks waste too much space.
     *
     * @param bytes the usual maximum size of the copies
     */
    void run(int bytes) {
        boolean requested = defragmentation.isRequested();
        boolean thorough = urgent || requested;
        Defragmentation.Chunks chunks = measure();
        if (!isSparse(chunks, thorough ? THOROUGH_PERCENT : USUAL_PERCENT)) {
            copy(almostEmptyChunks(), bytes);
        } else {
            List<SFChunk> wasteful = below(THOROUGH_PERCENT);
            long largest =
                    wasteful.stream().mapToLong(chunk -> chunk.maxLenLive).max().orElse(0);
            copy(wasteful, thorough ? Math.clamp(largest, bytes, (long) LARGEST_CHUNK * bytes) : bytes);
        }
        defragmentation.checkpointed(requested, urgent, chunks, bytes);
    }

    private void copy(List<SFChunk> candidates, long bytes) {
        if (candidates.isEmpty()) {
            return;
        }
        int limit = (int) Math.min(bytes, file.freeBytes() / shareForCopies());
        // a larger chunk would displace others from MVStore's selection, and then be dropped itself
        file.rewriteOnly(
                candidates.stream().filter(chunk -> chunk.maxLenLive <= limit).toList());
        // MVStore's own threshold would count chunks that are unused and only kept for old versions
        store.compact(101, limit);
    }

    /**
     * Returns which part of the free space copies may use now. Copied data uses space twice until the kept versions are gone, so
     * compaction must not fill an almost full volume. But MVStore copies no chunk that is larger than the limit. So the limit is
     * higher now and then; else the space of deleted values would never be free.
     */
    private int shareForCopies() {
        long version = store.getCurrentVersion();
        if (version < nextLargeCopy) {
            return SHARE_FOR_COPIES;
        }
        nextLargeCopy = version + StoreFile.VERSIONS_TO_KEEP + 1;
        return SHARE_FOR_LARGE_COPY;
    }

    /**
     * Returns the chunks that only a few pages keep in use, if they waste much space together. MVStore causes them even if all
     * data is replaced: the page that describes an old chunk keeps a later chunk in use, and so on.
     */
    private List<SFChunk> almostEmptyChunks() {
        List<SFChunk> almostEmpty = below(ALMOST_EMPTY_PERCENT);
        long wasted = almostEmpty.stream().mapToLong(chunk -> chunk.maxLen).sum();
        return wasted > TOLERATED_WASTE_BYTES ? almostEmpty : List.of();
    }

    /** Returns the used chunks of which less than this part is needed. */
    private List<SFChunk> below(int percent) {
        return file.chunks().stream()
                .filter(chunk -> chunk.maxLenLive > 0 && chunk.maxLenLive < chunk.maxLen / 100 * percent)
                .toList();
    }

    /** Returns whether less than this part of the bytes in the used chunks is needed. */
    private static boolean isSparse(Defragmentation.Chunks chunks, int percent) {
        return chunks.needed() < (chunks.needed() + chunks.scattered()) / 100 * percent;
    }

    private Defragmentation.Chunks measure() {
        long needed = 0;
        long scattered = 0;
        long unused = 0;
        for (SFChunk chunk : file.chunks()) {
            if (chunk.maxLenLive > 0) {
                needed += chunk.maxLenLive;
                scattered += chunk.maxLen - chunk.maxLenLive;
            } else {
                unused += chunk.maxLen;
            }
        }
        return new Defragmentation.Chunks(needed, scattered, unused);
    }
}
