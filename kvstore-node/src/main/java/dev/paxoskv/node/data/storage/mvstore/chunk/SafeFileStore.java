package dev.paxoskv.node.data.storage.mvstore.chunk;

import dev.paxoskv.node.data.storage.LongChecksums;
import dev.paxoskv.node.data.storage.Pieces;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SFChunk;
import org.jspecify.annotations.Nullable;

/**
 * MVStore's file, made safe against power failures. There are three differences from MVStore's own:
 * <ul>
 * <li>A chunk has a checksum over its whole content ({@link ChunkSeal}).
 * <li>The store header is written once, when the file is created, and never changes. So it cannot be damaged by a partial
 * write, or point to a missing chunk.
 * <li>An open uses the newest version whose chunks are all complete. {@link NewestChunk} has its position. If that does not
 * help, the open searches the whole file. It erases the chunks of newer versions, so that they are not mistaken for the
 * newest ones later. If damage leaves no complete version, pages of states may be damaged, because another member has a good
 * copy of those.
 * </ul>
 *
 * <p>Depends on the chunk format and the protected methods of H2's MVStore 2.5, which the power-loss test verifies.
 */
public final class SafeFileStore extends DiskFileStore {
    public static final String STORE_FILE = "paxoskv.mv";

    private static final int BLOCK_BYTES = 4096;
    private static final int HEADER_BLOCKS = 2;
    private static final int MAX_CHUNK_HEADER_BYTES = 1024;
    private static final int PIECE_BYTES = 1 << 20;
    private static final byte[] CHUNK_START = "chunk:".getBytes(StandardCharsets.ISO_8859_1);
    private static final Comparator<SFChunk> NEWEST_FIRST = Comparator.<SFChunk>comparingLong(chunk -> chunk.version)
            .reversed()
            .thenComparingLong(chunk -> chunk.block);

    /** The journal can continue from this number of last versions. */
    private static final int VERSIONS_IN_JOURNAL = 2;

    private final Disk disk;
    private final Disk.Access access;
    private final boolean isNamed;
    private final int syncBytes;
    private boolean fresh;
    private boolean unsynced;
    private @Nullable NewestChunk newest;
    private @Nullable String fallback;
    private int firstStateMap = ChunkSeal.NO_STATE_MAPS;

    public SafeFileStore(Disk disk, String name, Disk.Access access, Map<String, Object> config) throws IOException {
        this(disk, name, access, config, Pieces.BYTES);
    }

    /** @param syncBytes the most that is written between two syncs */
    public SafeFileStore(Disk disk, String name, Disk.Access access, Map<String, Object> config, int syncBytes)
            throws IOException {
        super(disk, name, access, config);
        this.syncBytes = syncBytes;
        this.disk = disk;
        this.access = access;
        this.isNamed = name.equals(STORE_FILE);
        this.fresh = size() == 0;
    }

    @Override
    public @Nullable String fallback() {
        return fallback;
    }

    @Override
    public void stateMapsFrom(int map) {
        firstStateMap = map;
    }

    @Override
    public void recordNewestChunk() {
        if (newest == null) {
            attempt(() -> newest = NewestChunk.create(disk, identity(), place(lastChunk)));
        }
    }

    /** Identifies this store file. */
    private byte[] identity() {
        return String.valueOf(storeHeader.get("created")).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static NewestChunk.Place place(SFChunk chunk) {
        return new NewestChunk.Place(chunk.version, chunk.block);
    }

    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer from) {
        if (chunk != null) {
            ChunkSeal.put(from, firstStateMap);
            recordBeforeWrite(chunk);
            writeInPieces(chunk, position, from);
            unsynced = true;
        } else if (fresh && position == 0) {
            fresh = false;
            super.writeFully(null, position, from);
        } else if (position != 0) {
            throw new IllegalStateException("chunks are never moved");
        }
    }

    /** Leaves the last piece for the caller's sync. Until it is durable, the seal shows that the chunk is incomplete. */
    private void writeInPieces(SFChunk chunk, long position, ByteBuffer from) {
        for (int done = 0; done < from.remaining(); done += syncBytes) {
            if (done > 0) {
                sync();
            }
            int length = Math.min(syncBytes, from.remaining() - done);
            super.writeFully(chunk, position + done, from.slice(from.position() + done, length));
        }
    }

    @Override
    protected void truncate(long size) {
        long step = Pieces.freedAtOnce(size() - size, syncBytes);
        while (size() - size > step) {
            super.truncate((size() - step) / BLOCK_BYTES * BLOCK_BYTES);
            sync();
        }
        super.truncate(size);
    }

    private void recordBeforeWrite(SFChunk chunk) {
        NewestChunk record = newest;
        if (record != null) {
            if (unsynced) {
                sync();
            }
            attempt(() -> record.beforeWrite(place(chunk), place(lastChunk)));
        }
    }

    @Override
    public void sync() {
        super.sync();
        unsynced = false;
    }

    private interface Work {
        void run() throws IOException;
    }

    private void attempt(Work work) {
        try {
            work.run();
        } catch (IOException e) {
            throw DataUtils.newMVStoreException(
                    DataUtils.ERROR_WRITING_FAILED, "{0}: {1}", disk.path(NewestChunk.FILE), e);
        }
    }

    @Override
    protected void readStoreHeader(boolean recoveryMode) {
        storeHeader.putAll(readHeader());
        processCommonHeaderAttributes();
        if (isNamed) {
            attempt(() -> newest = NewestChunk.open(disk, access, identity()));
        }
        if (!takeRecorded()) {
            searchWholeFile();
        }
        freeSpace.clear();
        for (SFChunk chunk : getChunks().values()) {
            if (chunk.block != 0) {
                markUsed(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES);
            }
            if (chunk.maxLenLive == 0) {
                registerDeadChunk(chunk);
            }
        }
    }

    /** Opens the newest chunk by its record. Returns false if there is no record, or more damage than a partial write causes. */
    private boolean takeRecorded() {
        NewestChunk record = newest;
        if (record == null) {
            return false;
        }
        List<SFChunk> torn = new ArrayList<>();
        for (NewestChunk.Place place : record.candidates()) {
            SFChunk chunk = readRecorded(place);
            if (chunk == null) {
                continue; // its write had not started
            }
            if (!isInFile(chunk) || !isIntact(chunk, piece -> {})) {
                torn.add(chunk);
            } else if (findLastChunkWithCompleteValidChunkSet(NEWEST_FIRST, Map.of(chunk.block, chunk), false)) {
                return areOthersWhole() && settle(record, torn);
            }
        }
        return false;
    }

    /** Returns the chunk at a recorded place; null if the disk cannot read its header, or it is not there. */
    private @Nullable SFChunk readRecorded(NewestChunk.Place place) {
        try {
            SFChunk chunk = place.block() * BLOCK_BYTES < size() ? readChunk(place.block()) : null;
            return chunk != null && chunk.version == place.version() ? chunk : null;
        } catch (MVStoreException unreadable) {
            return null;
        }
    }

    private boolean isInFile(SFChunk chunk) {
        return (chunk.block + chunk.len) * BLOCK_BYTES <= size();
    }

    /** Whether the chunks before the newest one are complete. The pages of states in them are verified when they are read. */
    private boolean areOthersWhole() {
        return getChunks().values().stream()
                .filter(chunk -> chunk.maxLenLive > 0 && chunk.id != lastChunk.id)
                .allMatch(this::isWholeWithoutStates);
    }

    private boolean settle(NewestChunk record, List<SFChunk> torn) {
        if (!isReadOnly()) {
            attempt(record::writeAgain);
            wipe(torn);
            writeAgain(lastChunk);
            sync();
        }
        noteFallback(lastChunk.version, torn, List.of());
        return true;
    }

    /**
     * Finds the newest version without a record of it. Fails if the disk cannot read a part of the file: the error may be
     * temporary, and the file must not be changed then.
     */
    private void searchWholeFile() {
        List<SFChunk> torn = new ArrayList<>();
        Map<Long, SFChunk> whole = findWholeChunks(torn);
        Map<Long, SFChunk> usable = new HashMap<>(whole);
        if (!takeVersion(whole, torn, usable)) {
            throw DataUtils.newMVStoreException(
                    DataUtils.ERROR_FILE_CORRUPT,
                    "the file has no complete version (complete chunks: {0}; incomplete chunks: {1})",
                    whole.size(),
                    torn);
        }
        long taken = lastChunk.version;
        if (!isReadOnly()) {
            wipe(newerThan(taken, usable.values()));
            writeAgain(lastChunk);
            sync();
            NewestChunk record = newest;
            if (record != null) {
                attempt(() -> record.reset(place(lastChunk)));
            }
        }
        noteFallback(taken, newerThan(taken, torn), newerThan(taken, whole.values()));
    }

    /**
     * Uses the newest version whose chunks are all complete. If the journal cannot continue from any of these, uses the
     * newest one in which only pages of states are damaged. In that case, adds such chunks to the usable ones.
     */
    private boolean takeVersion(Map<Long, SFChunk> whole, List<SFChunk> torn, Map<Long, SFChunk> usable) {
        boolean taken = takeNewest(whole);
        if (taken && isInJournal(whole.values(), torn)) {
            return true;
        }
        torn.stream().filter(this::isWholeWithoutStates).forEach(chunk -> usable.put(chunk.block, chunk));
        boolean enough = taken && isInJournal(usable.values(), List.of());
        return enough || takeNewest(usable) || takeNewest(whole);
    }

    private boolean takeNewest(Map<Long, SFChunk> chunks) {
        return findLastChunkWithCompleteValidChunkSet(NEWEST_FIRST, chunks, true);
    }

    /** Whether the opened version is one of the last ones. */
    private boolean isInJournal(Collection<SFChunk> chunks, List<SFChunk> more) {
        long taken = lastChunk.version;
        return newerThan(taken, chunks).size() + newerThan(taken, more).size() < VERSIONS_IN_JOURNAL;
    }

    /** Reads the header, from the first of its two copies that is valid. */
    private Map<String, String> readHeader() {
        for (int copy = 0; copy < HEADER_BLOCKS; copy++) {
            Map<String, String> header = readHeader((long) copy * BLOCK_BYTES);
            if (header != null) {
                return header;
            }
        }
        throw DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "both copies of its header are damaged");
    }

    private @Nullable Map<String, String> readHeader(long position) {
        byte[] block;
        try {
            block = read(position, BLOCK_BYTES).array();
        } catch (MVStoreException unreadable) {
            return null;
        }
        String text = new String(block, StandardCharsets.ISO_8859_1);
        int checksumAt = text.indexOf(",fletcher:");
        if (checksumAt <= 0) {
            return null;
        }
        String checksum = text.substring(checksumAt + 10).trim();
        boolean valid = checksum.equals(Integer.toHexString(DataUtils.getFletcher32(block, 0, checksumAt)));
        return valid ? DataUtils.parseMap(text.substring(0, checksumAt)) : null;
    }

    /** Reads the whole file, block by block where there is no complete chunk. */
    private Map<Long, SFChunk> findWholeChunks(List<SFChunk> torn) {
        Map<Long, SFChunk> whole = new HashMap<>();
        long blocks = size() / BLOCK_BYTES;
        long block = HEADER_BLOCKS;
        while (block < blocks) {
            SFChunk chunk = readChunk(block);
            if (chunk == null) {
                block++;
            } else if (block + chunk.len <= blocks && isWhole(chunk, piece -> {})) {
                whole.put(block, chunk);
                block += chunk.len;
            } else {
                torn.add(chunk);
                block++;
            }
        }
        return whole;
    }

    /** Returns the chunk whose header is in this block, or null if there is none. */
    private @Nullable SFChunk readChunk(long block) {
        int length = (int) Math.min(MAX_CHUNK_HEADER_BYTES, size() - block * BLOCK_BYTES);
        byte[] start = read(block * BLOCK_BYTES, length).array();
        for (int i = 0; i < CHUNK_START.length; i++) {
            if (start[i] != CHUNK_START[i]) {
                return null;
            }
        }
        int end = 0;
        while (end < start.length && start[end] != '\n') {
            end++;
        }
        try {
            SFChunk chunk = createChunk(new String(start, 0, end, StandardCharsets.ISO_8859_1).trim());
            chunk.block = block;
            return chunk.len > 0 ? chunk : null;
        } catch (RuntimeException notAHeader) {
            return null;
        }
    }

    /** Whether a chunk is complete. If the disk cannot read a part of it, that part is damaged. */
    private boolean isIntact(SFChunk chunk, IntConsumer onRead) {
        try {
            return isWhole(chunk, onRead);
        } catch (MVStoreException unreadable) {
            return false;
        }
    }

    private boolean isWhole(SFChunk chunk, IntConsumer onRead) {
        long at = chunk.block * BLOCK_BYTES;
        long sealed = at + (long) chunk.len * BLOCK_BYTES - ChunkSeal.TAIL_BYTES;
        CRC32C crc = new CRC32C();
        while (at < sealed) {
            int length = (int) Math.min(PIECE_BYTES, sealed - at);
            LongChecksums.update(crc, read(at, length));
            at += length;
            onRead.accept(length);
        }
        return ChunkSeal.read(read(sealed, ChunkSeal.TAIL_BYTES)) == crc.getValue();
    }

    private boolean isWholeWithoutStates(SFChunk chunk) {
        long length = (long) chunk.len * BLOCK_BYTES;
        return isInFile(chunk)
                && length <= Integer.MAX_VALUE
                && ChunkSeal.isWholeWithoutStates(contentOf(chunk.block * BLOCK_BYTES, (int) length));
    }

    private ChunkPages.Content contentOf(long position, int length) {
        return new ChunkPages.Content() {
            @Override
            public int length() {
                return length;
            }

            @Override
            public ByteBuffer read(int from, int bytes) {
                return SafeFileStore.this.read(position + from, bytes);
            }
        };
    }

    @Override
    public List<DamagedChunk> findDamage(IntConsumer onRead) {
        List<DamagedChunk> damaged = new ArrayList<>();
        SFChunk newest = lastChunk; // a newer one may not be written yet
        for (SFChunk chunk : List.copyOf(getChunks().values())) {
            // if it is no longer in use, its space may have been overwritten meanwhile
            if (chunk.version <= newest.version && isInUse(chunk) && !isIntact(chunk, onRead) && isInUse(chunk)) {
                damaged.add(new DamagedChunk(chunk.block * BLOCK_BYTES, isWholeWithoutStates(chunk)));
            }
        }
        return damaged;
    }

    private boolean isInUse(SFChunk chunk) {
        return chunk.block != 0
                && chunk.maxLenLive > 0
                && chunk.equals(getChunks().get(chunk.id));
    }

    /** Older, incomplete chunks are partly overwritten remains of unused ones. */
    private static List<SFChunk> newerThan(long version, Collection<SFChunk> chunks) {
        return chunks.stream().filter(chunk -> chunk.version > version).toList();
    }

    /** Chunks of versions that could not be used, because another chunk is damaged. */
    private void wipe(List<SFChunk> newer) {
        for (SFChunk chunk : newer) {
            super.writeFully(null, chunk.block * BLOCK_BYTES, ByteBuffer.allocate(BLOCK_BYTES));
        }
    }

    /**
     * Writes the newest chunk again, so that a sync makes it durable. If the node was killed before the sync of this chunk,
     * or the sync failed, the chunk was read from the page cache. After a failed sync, Linux marks the pages as clean and
     * never writes them. Older chunks were synced, because each chunk is synced before the next is written.
     */
    private void writeAgain(SFChunk newest) {
        long end = (newest.block + newest.len) * BLOCK_BYTES;
        for (long at = newest.block * BLOCK_BYTES; at < end; at += PIECE_BYTES) {
            super.writeFully(null, at, read(at, (int) Math.min(PIECE_BYTES, end - at)));
        }
        if (!isWhole(newest, piece -> {}) && !isWholeWithoutStates(newest)) {
            throw DataUtils.newMVStoreException(
                    DataUtils.ERROR_READING_FAILED, "version {0} could not be read twice", newest.version);
        }
    }

    private void noteFallback(long taken, List<SFChunk> torn, List<SFChunk> incomplete) {
        if (!torn.isEmpty() || !incomplete.isEmpty()) {
            fallback = "opened version " + taken + "; incomplete: " + places(torn)
                    + "; complete, but dependent on something that" + " is not: " + places(incomplete);
        }
    }

    private static List<String> places(List<SFChunk> chunks) {
        return chunks.stream()
                .map(chunk -> "version " + chunk.version + " at byte " + chunk.block * BLOCK_BYTES)
                .toList();
    }

    @Override
    public void close() {
        try {
            NewestChunk record = newest;
            if (record != null) {
                attempt(record::close);
            }
        } finally {
            super.close();
        }
    }
}
