package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import java.util.ArrayList;
import java.util.Comparator;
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

    private static final Comparator<SFChunk> EMPTIEST_FIRST =
            Comparator.comparingDouble(chunk -> (double) chunk.maxLenLive / chunk.maxLen);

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
        boolean sparse = isSparse(chunks, thorough ? THOROUGH_PERCENT : USUAL_PERCENT);
        List<SFChunk> candidates = sparse ? below(THOROUGH_PERCENT) : almostEmptyChunks();
        if (!candidates.isEmpty()) {
            long room = file.freeBytes() / shareForCopies();
            long limit = Math.min(room, thorough ? (long) LARGEST_CHUNK * bytes : bytes);
            file.rewriteOnly(thorough ? emptiest(candidates, bytes, limit) : candidates);
            // MVStore's own threshold would count chunks that are unused and only kept for old versions
            store.compact(101, (int) limit);
        }
        defragmentation.checkpointed(requested, urgent, chunks, bytes);
    }

    /**
     * Selects chunks until their live pages have the wanted size, but stay within a limit. MVStore prefers old chunks, and never
     * exceeds its limit, so small chunks could always displace a large one.
     */
    private static List<SFChunk> emptiest(List<SFChunk> candidates, long wanted, long limit) {
        List<SFChunk> selected = new ArrayList<>();
        long bytes = 0;
        for (SFChunk chunk : candidates.stream().sorted(EMPTIEST_FIRST).toList()) {
            if (bytes < wanted && bytes + chunk.maxLenLive <= limit) {
                selected.add(chunk);
                bytes += chunk.maxLenLive;
            }
        }
        return selected;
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
