package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.InstallChecks;
import dev.paxoskv.node.data.storage.LargeValues;
import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateDamage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.StorageSpace;
import dev.paxoskv.node.data.storage.mvstore.chunk.DamagedChunk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.BatchFrame;
import dev.paxoskv.node.data.storage.mvstore.journal.Journal;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.data.storage.mvstore.journal.LogPosition;
import dev.paxoskv.node.data.storage.versions.StateWriter;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * A data directory of the {@code mvstore} engine: a journal, and an MVStore file with all maps.
 *
 * <p>A batch is durable when it is in the journal. Its log entries stay there until they are truncated. Everything else is in
 * memory, and on disk with the next checkpoint. A start opens the newest complete checkpoint, and adds the journal.
 */
final class MvNodeStorage implements NodeStorage {
    /**
     * The part of the volume that unsaved changes may need. The space thread does not see them, so on a small volume the next
     * checkpoint could otherwise use up the reserve.
     */
    private static final int UNSAVED_SHARE_OF_VOLUME = 32;

    private static final long LEAST_UNSAVED_BYTES = 1 << 20;

    private final StoreFile maps;
    private final Journal journal;
    private final NeededFiles files;
    private final PaxosLog log;
    private final StateGenerations states;
    private final NodeMeta meta;
    private final Checkpoints checkpoints;
    private final DamagedState damaged;
    private final Failure failure;
    private final StorageListener listener;
    private final String path;
    private final String journalPath;
    private final AutoCloseable lock;
    private final StorageSpace space;
    private final long maxUnsavedBytes;
    private final AtomicLong journaledBytes = new AtomicLong();
    private @Nullable MvStateInstall installing;

    MvNodeStorage(
            Disk disk, AutoCloseable lock, StoreFile maps, NodeMeta meta, StorageOptions options, MvStorageSpace space)
            throws IOException {
        this.space = space;
        this.path = disk.path(StoreFile.NAME);
        this.failure = new Failure(maps.store(), path);
        this.lock = lock;
        this.maps = maps;
        this.meta = meta;
        this.listener = options.listener();
        this.maxUnsavedBytes = Math.min(
                (long) options.unsavedMegabytes() << 20,
                unsavedOn(disk, maps.file().size()));
        this.journalPath = disk.path("journal-*");
        JournalScan scan = meta.journalAfter(disk, listener);
        this.log = new PaxosLog(maps, meta, disk, scan.segments(), listener);
        log.recover(scan, LargeValues::requireHeapFor);
        log.requireWholePrefix();
        LogPosition opened = log.position();
        long needed = Math.min(meta.unapplied(), log.neededFrom(opened, opened.truncatedUpTo()));
        this.journal = Journal.open(disk, meta.directory().value(), options.segmentBytes(), scan);
        this.files = new NeededFiles(disk, maps.file(), journal, scan.segments());
        log.reached(journal.end());
        this.journaledBytes.set(scan.end() - opened.journal());
        meta.upgrade();
        this.checkpoints =
                new Checkpoints(maps, log, journal, failure, listener, this::unsavedLimit, needed, meta.applied());
        this.damaged = new DamagedState(meta.generation(), listener);
        this.states =
                new StateGenerations(maps, meta, options, damaged, failure, this::limitUnsavedState, checkpoints::pace);
        if (meta.stateFormat() < NodeMeta.FORMAT || meta.applied() == 0) {
            states.load(() -> false); // for the conversion; a new state takes no time
        }
        checkpoints.await();
        failure.check(); // a conversion can fill the volume
        space.watch(states, checkpoints);
        // an unreadable state stays unchanged: the error may be temporary, and there may be no other copy
        if (meta.stateFormat() < NodeMeta.FORMAT && damaged.what() == null) {
            useMaps(this::convert);
        }
        if (meta.stateFormat() == NodeMeta.FORMAT) {
            maps.file().recordNewestChunk();
        }
    }

    private static long unsavedOn(Disk disk, long storedBytes) throws IOException {
        long share = disk.freeBytes() / UNSAVED_SHARE_OF_VOLUME + storedBytes / UNSAVED_SHARE_OF_VOLUME;
        return Math.max(LEAST_UNSAVED_BYTES, share);
    }

    /** Converts a directory of format 1. */
    private void convert() {
        long generation = states.next();
        StateWriter writer = states.writer(generation);
        states.readFormat1(writer);
        states.write(generation, writer, _ -> {});
        states.replace(generation, writer.indexBytes());
        loadIntact();
        meta.stateConverted();
        join(commit(meta.applied()));
        // a second checkpoint, in case one of the two newest is damaged later
        join(commit(meta.applied()));
    }

    @Override
    public MemberId member() {
        return log.member();
    }

    @Override
    public Optional<Genesis> genesis() {
        return log.genesis();
    }

    @Override
    public void form(Genesis genesis, MemberId as) {
        Optional<Genesis> there = log.genesis();
        if (there.isEmpty()) {
            journal(List.of(JournalRecord.of(genesis, as.equals(member()) ? MemberId.NONE : as)));
        } else if (!there.get().equals(genesis)) {
            throw Mismatch.genesis(there.get(), genesis);
        }
    }

    @Override
    public Recovered recovered() {
        return log.recovered();
    }

    @Override
    public void append(List<LogRecord> batch) {
        if (batch.isEmpty()) {
            return;
        }
        if (log.genesis().isEmpty()) {
            throw new IllegalStateException("votes and promises need a stored genesis");
        }
        long cluster = log.cluster();
        List<JournalRecord> records = new ArrayList<>(batch.size());
        for (LogRecord change : batch) {
            records.add(JournalRecord.of(change, cluster));
            LargeValues.requireHeapFor(records.getLast().size());
        }
        journal(records);
    }

    private void journal(List<JournalRecord> records) {
        failure.check();
        try {
            long begun = System.nanoTime();
            long position = journal.append(records);
            long bytes = journal.end() - position;
            listener.journaled(records.size(), bytes, System.nanoTime() - begun);
            log.put(records, position + BatchFrame.HEADER_BYTES, journal.end());
            journaledBytes.addAndGet(bytes);
        } catch (IOException | RuntimeException | Error e) {
            throw failure.of("Writing to the journal", journalPath, e);
        }
    }

    @Override
    public LogReader log() {
        return log;
    }

    @Override
    public StorageSpace space() {
        return space;
    }

    @Override
    public long journaledBytes() {
        return journaledBytes.get();
    }

    @Override
    public long journalEnd() {
        return log.position().journal();
    }

    @Override
    public boolean wantsCheckpoint() {
        return maps.store().getUnsavedMemory() >= unsavedLimit();
    }

    @Override
    public boolean isCheckpointRunning() {
        return checkpoints.isRunning();
    }

    @Override
    public void releaseBuffers() {
        maps.file().discardWriteBuffer();
    }

    private long unsavedLimit() {
        return Math.min(maxUnsavedBytes, MemoryPlan.ofProcess().unsavedBytes());
    }

    @Override
    public StateStore state() {
        return states.current();
    }

    @Override
    public boolean isLoaded() {
        return states.isLoaded();
    }

    @Override
    public void load(BooleanSupplier stopped) {
        states.load(stopped);
    }

    /** Loads a state that was just written, for a caller that cannot repair it. */
    void loadIntact() {
        states.load(() -> false);
        String what = damaged.what();
        if (what != null) {
            throw new DamagedStateException(what);
        }
    }

    @Override
    public Optional<StateDamage> stateDamage() {
        return Optional.ofNullable(damaged.what()).map(what -> new StateDamage(what, meta.applied()));
    }

    @Override
    public Optional<String> missingFile() {
        return files.missing();
    }

    @Override
    public void scrub(IntConsumer onRead) {
        List<DamagedChunk> found = maps.file().findDamage(onRead);
        for (DamagedChunk chunk : found) {
            listener.fileDamaged(path, chunk.position(), !chunk.onlyStates());
        }
        if (!found.isEmpty()) {
            states.check(onRead); // the damaged pages may belong to old versions that are not needed
        }
        log.check(onRead);
    }

    @Override
    public long lastScrub() {
        return meta.scrubbed();
    }

    @Override
    public void scrubbed(long millis) {
        useMaps(() -> meta.scrubbed(millis));
    }

    @Override
    public byte[] revisionAges() {
        return meta.revisionAges();
    }

    @Override
    public void saveRevisionAges(byte[] ages) {
        useMaps(() -> meta.revisionAges(ages));
    }

    @Override
    public CompletableFuture<Void> checkpointLog() {
        requireNoInstallation();
        giveUpDamagedState();
        return write(meta.applied());
    }

    /**
     * The file may have only a part of the last changes, so a start must not use this state. One that could not be opened
     * has no changes, and the error may be temporary.
     */
    private void giveUpDamagedState() {
        String what = damaged.what();
        if (what != null && states.isOpen()) {
            useMaps(() -> meta.damage(what));
        }
    }

    @Override
    public CompletableFuture<Void> checkpoint(long appliedSlot) {
        return commit(appliedSlot);
    }

    /** Starts to write the current state, whose last slot is this one. */
    private CompletableFuture<Void> commit(long applied) {
        failure.check();
        assert states.isLoaded() : "saves a state that is not loaded";
        assert log.firstSlot() <= applied + 1
                : "protocol rule 7: saves slot " + applied + ", and the log starts at " + log.firstSlot();
        useMaps(() -> {
            states.removeUnused();
            states.current().save();
            meta.indexBytes(states.indexBytes());
        });
        return write(applied);
    }

    /** Starts to write all changes. The state in the file remains that of the last {@link #commit}. */
    private CompletableFuture<Void> write(long applied) {
        failure.check();
        LogPosition position = log.position();
        // determined first, because an entry that is replaced meanwhile moves to a later position
        long needed = log.neededFrom(position, position.truncatedUpTo());
        long unapplied = log.neededFrom(position, Math.min(applied, position.chosenUpTo()));
        useMaps(() -> meta.checkpoint(position, applied, unapplied));
        // MVStore closes the file if compaction cannot read a page
        return checkpoints.begin(needed, applied, !states.areDamaged());
    }

    /**
     * Writes unsaved blocks during a long command or an installation, if there are too many. After a crash, a start finds
     * the state of the last checkpoint: it ignores later blocks and applies the command again.
     */
    private void limitUnsavedState() {
        if (!checkpoints.isRunning() && maps.store().getUnsavedMemory() >= unsavedLimit() * 3 / 2) {
            if (installing != null) {
                giveUpDamagedState(); // the damage may have interrupted a change, also after the installation began
            }
            var _ = write(meta.applied());
        }
    }

    @Override
    public void truncate(long upToSlot) {
        long safe = checkpoints.appliedByLast();
        if (upToSlot > safe) {
            throw new IllegalArgumentException("the last durable checkpoint has applied index " + safe
                    + ", so later log entries are needed and cannot be truncated up to " + upToSlot);
        }
        log.truncate(upToSlot);
    }

    @Override
    public StateInstall install() {
        requireNoInstallation();
        failure.check();
        long generation = states.next();
        try {
            MvStateInstall begun = new MvStateInstall(this, generation, states.writer(generation));
            installing = begun;
            return begun;
        } catch (MVStoreException e) {
            throw failure.explain(e);
        }
    }

    private void requireNoInstallation() {
        if (installing != null) {
            throw new IllegalStateException("a state is being installed");
        }
    }

    /** Checks the arguments of an installation before anything changes. */
    void requireCompletable(long slot, SortedMap<Long, Configuration> configurations) {
        failure.check();
        InstallChecks.check(meta.applied(), slot, configurations);
    }

    /** Writes the received state next to the current one. */
    void writeInstallation(long generation, StateWriter received, IntConsumer beforeWrite) {
        useMaps(() -> states.write(generation, received, beforeWrite));
    }

    /** Replaces the stored state with the written one, in one commit. */
    void completeInstallation(
            long generation, long indexBytes, long slot, SortedMap<Long, Configuration> configurations) {
        useMaps(() -> {
            states.removeUnused();
            states.replace(generation, indexBytes);
            installing = null;
            log.install(slot, configurations);
        });
        join(write(slot));
        // a second checkpoint, in case one of the two newest is damaged later
        join(write(slot));
    }

    private static void join(CompletableFuture<Void> checkpoint) {
        try {
            checkpoint.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StorageException failed ? failed : e;
        }
    }

    void abandonInstallation(long generation) {
        installing = null;
        if (!maps.store().isClosed()) { // otherwise the next start removes it
            useMaps(() -> states.remove(generation));
        }
    }

    /** Runs an action on the maps, which a running checkpoint closes if it fails. */
    private void useMaps(Runnable action) {
        try {
            action.run();
        } catch (MVStoreException e) {
            throw failure.explain(e);
        }
    }

    @Override
    public void close() {
        checkpoints.close();
        try (lock;
                maps) {
            journal.close();
        } catch (Exception e) {
            throw failure.of("Closing the files next to", journalPath, e);
        }
    }
}
