package dev.paxoskv.node.data.storage.mvstore;

import static dev.paxoskv.node.data.storage.mvstore.ObservedStore.VALUE_BYTES;
import static dev.paxoskv.node.data.storage.mvstore.ObservedStore.fill;
import static dev.paxoskv.node.data.storage.mvstore.ObservedStore.value;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.mvstore.ObservedStore.Write;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SFChunk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One test for each behaviour of MVStore that the storage relies on, and that its API does not promise. */
class MvStoreBehaviourTest {
    private static final int KEYS = 200;

    @TempDir
    Path directory;

    private ObservedStore mv;
    private MVMap<Long, byte[]> map;
    private Write first;

    @BeforeEach
    void writeOneMap() throws IOException {
        mv = new ObservedStore(directory, Disk.Access.CREATE);
        map = mv.map("map");
        fill(map, 0, KEYS, 1);
        first = mv.commit();
    }

    @AfterEach
    void close() {
        mv.close();
    }

    /** Otherwise a checkpoint could contain a part of a later command. */
    @Test
    void theRootsOfAllMapsAreCapturedWhenACommitAsksForItsBuffer() throws IOException {
        MVMap<Long, byte[]> unchanged = mv.map("unchanged");
        fill(unchanged, 0, 1, 1);
        mv.commit();
        fill(map, 0, KEYS, 2);
        mv.file.onNextCapture(() -> {
            fill(map, 0, KEYS, 3);
            fill(unchanged, 0, 1, 3);
        });
        mv.commit();
        assertThat(map.get(0L)).isEqualTo(value(3));
        reopen();
        assertThat(map.values())
                .hasSize(KEYS)
                .allSatisfy(kept -> assertThat(kept).isEqualTo(value(2)));
        assertThat(mv.map("unchanged").get(0L)).isEqualTo(value(1));
    }

    @Test
    void changesAfterTheCaptureBelongToTheNextCommit() throws IOException {
        fill(map, 0, KEYS, 2);
        mv.file.onNextCapture(() -> fill(map, 0, 1, 3));
        mv.commit();
        mv.commit();
        reopen();
        assertThat(map.get(0L)).isEqualTo(value(3));
    }

    /** Otherwise the applier would wait for the disk. */
    @Test
    void aCommitAsksForItsBufferBeforeItWrites() {
        List<Integer> chunksAtCapture = new ArrayList<>();
        fill(map, 0, 1, 2);
        mv.file.onNextCapture(() -> chunksAtCapture.add(mv.chunkWrites().size()));
        mv.commit();
        assertThat(chunksAtCapture).containsExactly(1);
    }

    /** Otherwise the sync after a commit could miss its chunk. */
    @Test
    void aCommitWritesOnTheThreadOfItsCaller() {
        assertThat(first.thread()).isSameAs(Thread.currentThread());
    }

    @Test
    void onlyACommitWrites() {
        int writes = mv.writes.size();
        for (long key = 0; key < 40; key++) {
            map.put(key, new byte[1 << 20]); // more than MVStore keeps unsaved by default
        }
        mv.store.removeMap(mv.map("removed"));
        assertThat(mv.store.getAutoCommitDelay()).isZero();
        mv.close();
        assertThat(mv.writes).hasSize(writes);
    }

    /** The limit for unsaved changes and the size of the write buffer depend on it. */
    @Test
    void theUnsavedMemoryFollowsTheSizeOfReplacedValues() {
        for (long key = 0; key < KEYS; key += 20) {
            map.put(key, new byte[100 * VALUE_BYTES]);
        }
        int unsaved = mv.store.getUnsavedMemory();
        assertThat(mv.commit().bytes().limit()).isBetween(unsaved / 2, unsaved + (64 << 10));
    }

    /** The seal of a chunk knows the maps of states by their numbers. */
    @Test
    void theNumbersOfMapsOnlyGrow() throws IOException {
        MVMap<Long, byte[]> removed = mv.map("removed");
        assertThat(removed.getId()).isGreaterThan(map.getId());
        mv.commit();
        mv.store.removeMap(removed);
        mv.commit();
        reopen();
        assertThat(mv.map("later").getId()).isGreaterThan(removed.getId());
    }

    /** A scrub has to read the file. */
    @Test
    void settingTheSizeOfTheCacheEmptiesIt() {
        assertThat(readsOfAScan()).isZero();
        mv.emptyCache();
        assertThat(readsOfAScan()).isGreaterThanOrEqualTo(KEYS * VALUE_BYTES / 4096);
    }

    @Test
    void theSizeOfTheCacheIsSetInKibibytesButReadInMebibytes() {
        mv.emptyCache();
        assertThat(mv.store.getCacheSize()).isEqualTo(ObservedStore.CACHE_MEGABYTES);
    }

    /** A start may need an older version than the newest. */
    @Test
    void noCommitOverwritesAChunkOfTheKeptVersions() {
        replaceAll(40);
        List<Write> chunks = mv.chunkWrites();
        for (int i = 0; i < chunks.size(); i++) {
            Write later = chunks.get(i);
            assertThat(chunks.subList(Math.max(0, i - StoreFile.VERSIONS_TO_KEEP), i))
                    .noneMatch(kept -> overlap(kept, later));
        }
    }

    @Test
    void olderChunksAreOverwrittenWithoutAWaitingTime() {
        replaceAll(40);
        assertThat(mv.file.size()).isLessThan(20L * first.bytes().limit());
    }

    @Test
    void aRegisteredVersionStaysReadable() {
        MVStore.TxCounter pinned = mv.store.registerVersionUsage();
        Cursor<Long, byte[]> old = map.cursor(null);
        replaceAll(40);
        mv.emptyCache();
        for (long key = 0; key < KEYS; key++) {
            assertThat(old.next()).isEqualTo(key);
            assertThat(old.getValue()).isEqualTo(value(1));
        }
        mv.store.deregisterVersionUsage(pinned);
    }

    @Test
    void aCompactionCopiesOnlyFromTheCandidates() {
        SFChunk sparse = sparseChunk();
        long live = sparse.maxLenLive;
        compact(List.of(), Integer.MAX_VALUE);
        assertThat(sparse.maxLenLive).isEqualTo(live);
        compact(List.of(sparse), Integer.MAX_VALUE);
        assertThat(sparse.maxLenLive).isZero();
    }

    /** Otherwise the copies could fill the volume. */
    @Test
    void aCompactionSkipsAChunkWithMoreLiveBytesThanItsLimit() {
        SFChunk sparse = sparseChunk();
        long live = sparse.maxLenLive;
        compact(List.of(sparse), (int) live - 1);
        assertThat(sparse.maxLenLive).isEqualTo(live);
        compact(List.of(sparse), (int) live);
        assertThat(sparse.maxLenLive).isZero();
    }

    @Test
    void aFailedCommitClosesTheStoreWhichKeepsTheReason() {
        fill(map, 0, 1, 2);
        mv.failsWrites = true;
        assertFailsWith(DataUtils.ERROR_WRITING_FAILED, mv.store::commit);
        assertThat(mv.store.isClosed()).isTrue();
        assertThat(mv.store.getPanicException()).hasMessageContaining("a failed write");
    }

    @Test
    void aFailedReadKeepsItsErrorCodeAndTheStoreOpen() {
        mv.emptyCache();
        mv.failsReads = true;
        assertFailsWith(DataUtils.ERROR_READING_FAILED, () -> map.get(0L));
        mv.failsReads = false;
        assertThat(map.get(0L)).isEqualTo(value(1));
    }

    @Test
    void aDamagedPageIsReportedAsCorruption() throws IOException {
        damagePages();
        assertFailsWith(DataUtils.ERROR_FILE_CORRUPT, this::readsOfAScan);
        assertThat(mv.store.isClosed()).isFalse();
    }

    @Test
    void theSecondAttemptRemovesAMapWithDamagedPages() throws IOException {
        fill(map, 0, 50 * KEYS, 1); // a removal reads only inner pages
        first = mv.commit();
        damagePages();
        assertThatThrownBy(() -> mv.store.removeMap(map)).isInstanceOfAny(MVStoreException.class, AssertionError.class);
        mv.store.removeMap(map);
        assertThat(mv.store.hasMap("map")).isFalse();
    }

    private void reopen() throws IOException {
        mv.close();
        mv = new ObservedStore(directory, Disk.Access.WRITE);
        map = mv.map("map");
    }

    private long readsOfAScan() {
        long before = mv.file.getReadCount();
        map.cursor(null).forEachRemaining(_ -> {});
        return mv.file.getReadCount() - before;
    }

    private void replaceAll(int commits) {
        for (int i = 0; i < commits; i++) {
            fill(map, 0, KEYS, 2 + i);
            mv.commit();
        }
    }

    private static boolean overlap(Write a, Write b) {
        return a.position() < b.position() + b.bytes().limit()
                && b.position() < a.position() + a.bytes().limit();
    }

    /** Returns the first chunk, after half of its pages have been replaced. */
    private SFChunk sparseChunk() {
        for (int i = 0; i < 2 * StoreFile.VERSIONS_TO_KEEP; i++) {
            fill(map, 0, KEYS / 2, 2 + i);
            mv.commit();
        }
        SFChunk chunk = requireNonNull(first.chunk());
        assertThat(chunk.maxLenLive).isBetween(chunk.maxLen / 4, chunk.maxLen * 3 / 4);
        return chunk;
    }

    private void compact(List<SFChunk> candidates, int limit) {
        int writes = mv.writes.size();
        mv.file.rewriteOnly(candidates);
        mv.store.compact(101, limit);
        assertThat(mv.writes).as("the copies wait for a commit").hasSize(writes);
        fill(map, 0, 1, 0);
        mv.commit();
    }

    /** Erases the middle half of the first chunk. */
    private void damagePages() throws IOException {
        int bytes = first.bytes().limit();
        try (FileChannel file = FileChannel.open(directory.resolve(StoreFile.NAME), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(bytes / 2), first.position() + bytes / 4);
        }
        mv.emptyCache();
    }

    private static void assertFailsWith(int code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        MVStoreException.class,
                        failure -> assertThat(failure.getErrorCode()).isEqualTo(code));
    }
}
