package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.data.storage.NewVolume;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.NewestChunk;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryLock;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.disk.SpaceReserve;
import dev.paxoskv.node.data.storage.mvstore.disk.WaitForSpaceDisk;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;

/** Opens and formats data directories. Their files: the store file, {@link NewestChunk}, journal files, {@code LOCK}. */
final class DataDirectory {
    /** Files that a start leaves if it ends before the store file exists, and the undo history, which a node can do without. */
    private static final Set<String> HARMLESS = Set.of(
            DirectoryLock.FILE_NAME,
            StoreFile.NEW,
            SpaceReserve.FILE,
            SpaceReserve.NEW,
            HistoryFile.NAME,
            HistoryFile.NEW,
            NodeStorage.UNDO_DIRECTORY);

    /** Files that a killed node may leave incomplete. Only a directory of an earlier release can have the second. */
    private static final Set<String> INCOMPLETE = Set.of(Segment.NEW, "incoming.snapshot");

    /** The pause between attempts to write to a full volume. */
    private static final long FULL_DISK_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Files that an interrupted offline tool leaves. */
    private static final Set<String> OFFLINE_WORK =
            Set.of(HeldMvDirectory.BUILDING, HeldMvDirectory.COMPLETE, HeldMvDirectory.MOVING);

    /** MVStore's cache is only needed for inner pages, because the state store has its own for blocks. */
    private static final int MOST_PAGE_CACHE_MEGABYTES = 8;

    private DataDirectory() {}

    /** Opens a directory for a node; formats it if it is empty. Closes the lock after a failure. */
    static MvNodeStorage open(
            Disk volume, AutoCloseable lock, StorageOptions options, StoreFile.FileStoreFactory factory) {
        MvNodeStorage opened = openUnloaded(volume, lock, options, factory);
        try {
            opened.load(() -> false);
            return opened;
        } catch (RuntimeException e) {
            throw closing(opened, e);
        }
    }

    /** The same without the index of the state. */
    static MvNodeStorage openUnloaded(
            Disk volume, AutoCloseable lock, StorageOptions options, StoreFile.FileStoreFactory factory) {
        try {
            SpaceReserve reserve = new SpaceReserve(volume);
            WaitForSpaceDisk disk = new WaitForSpaceDisk(volume, reserve, FULL_DISK_PAUSE_NANOS);
            // a process that was killed may have renamed or deleted files without syncing the directory
            disk.syncDirectory();
            if (!disk.list().contains(StoreFile.NAME)) {
                requireEmpty(disk, options.sharesDirectory() ? unrelated(disk) : new String[0]);
                format(disk, factory);
            } else {
                deleteIncomplete(disk);
            }
            int pageCache =
                    Math.min(options.cacheMegabytes(), MemoryPlan.ofProcess().scaled(MOST_PAGE_CACHE_MEGABYTES));
            StoreFile maps = StoreFile.open(disk, StoreFile.NAME, Disk.Access.WRITE, pageCache, factory);
            MvNodeStorage opened = withMaps(disk, lock, maps, options, reserve);
            disk.setPatient(true);
            return opened;
        } catch (IOException e) {
            throw closing(
                    lock,
                    new StorageException(
                            "Cannot open the data directory " + volume.path("") + ": " + e
                                    + ". Check the free space, and that this user can read and write the directory.",
                            e));
        } catch (RuntimeException e) {
            throw closing(lock, e);
        }
    }

    /** A full volume needs the space of these files. */
    private static void deleteIncomplete(Disk disk) throws IOException {
        for (String name : disk.list()) {
            if (INCOMPLETE.contains(name)) {
                disk.delete(name);
            }
        }
    }

    private static MvNodeStorage withMaps(
            WaitForSpaceDisk disk, AutoCloseable lock, StoreFile maps, StorageOptions options, SpaceReserve reserve)
            throws IOException {
        try {
            NodeMeta meta = new NodeMeta(maps.meta(), disk.path(StoreFile.NAME));
            meta.requireKnownFormat();
            String fallback = maps.fallback();
            if (fallback != null) {
                options.listener().fellBack(disk.path(StoreFile.NAME) + ": " + fallback);
            }
            return new MvNodeStorage(disk, lock, maps, meta, options, new MvStorageSpace(disk, reserve, maps));
        } catch (IOException | RuntimeException e) {
            maps.close();
            throw e;
        }
    }

    /** Opens an unused directory for reading. */
    static MvOfflineLog openOffline(Disk disk, AutoCloseable lock) {
        try {
            if (!disk.list().contains(StoreFile.NAME)) {
                throw new StorageException(disk.path("") + " is not a data directory of PaxosKV: it has no file "
                        + StoreFile.NAME + ". Use the data directory of a node.");
            }
            StoreFile maps = StoreFile.open(disk, StoreFile.NAME, Disk.Access.READ, 16, SafeFileStore::new);
            try {
                NodeMeta meta = new NodeMeta(maps.meta(), disk.path(StoreFile.NAME));
                meta.requireKnownFormat();
                return new MvOfflineLog(disk, lock, maps, meta);
            } catch (IOException | RuntimeException e) {
                maps.close();
                throw e;
            }
        } catch (IOException e) {
            throw closing(lock, new StorageException("Cannot read the data directory " + disk.path("") + ": " + e, e));
        } catch (RuntimeException e) {
            throw closing(lock, e);
        }
    }

    private static String[] unrelated(Disk disk) throws IOException {
        return disk.list().stream()
                .filter(name -> !OFFLINE_WORK.contains(name) && !name.equals(NewestChunk.FILE))
                .filter(name -> !NewVolume.mayBeData(Path.of(disk.path(name))))
                .toArray(String[]::new);
    }

    /** Rejects a directory that contains files, except those of a new volume and these names. */
    static void requireEmpty(Disk disk, String... expected) throws IOException {
        SortedSet<String> names = disk.list();
        names.removeIf(NewVolume::mayContain);
        names.removeIf(name -> name.startsWith("libnetty")); // Netty may unpack its library here for a moment
        names.removeAll(HARMLESS);
        names.removeAll(Set.of(expected));
        if (names.isEmpty()) {
            return;
        }
        if (names.stream().anyMatch(OFFLINE_WORK::contains)) {
            throw new StorageException(disk.path("") + " has data of an interrupted command, or of one that failed."
                    + " Run that command again: 'paxoskv snapshot restore' or 'paxoskv recover'."
                    + " To start without that data, choose an empty directory.");
        }
        if (names.stream().anyMatch(name -> name.startsWith("journal") || name.equals(NewestChunk.FILE))) {
            throw Damage.in(disk.path(StoreFile.NAME), "it is missing, but other files of this member exist", null);
        }
        throw new StorageException(disk.path("") + " is not empty and has no data of PaxosKV, but " + names
                + ". Choose an empty directory.");
    }

    /** Creates the store file under another name, and renames it when it is complete. */
    private static void format(Disk disk, StoreFile.FileStoreFactory factory) throws IOException {
        try (Disk.File emptied = disk.open(StoreFile.NEW, Disk.Access.CREATE)) {
            emptied.force();
        }
        try (StoreFile maps = StoreFile.open(disk, StoreFile.NEW, Disk.Access.WRITE, 1, factory)) {
            new NodeMeta(maps.meta(), disk.path(StoreFile.NEW)).format(randomMember());
            maps.store().commit();
            maps.store().sync();
        }
        disk.rename(StoreFile.NEW, StoreFile.NAME);
        disk.syncDirectory();
    }

    private static MemberId randomMember() {
        SecureRandom random = new SecureRandom();
        long id;
        do {
            id = random.nextLong();
        } while (id == MemberId.NONE.value());
        return new MemberId(id);
    }

    private static RuntimeException closing(AutoCloseable lock, RuntimeException cause) {
        try {
            lock.close();
        } catch (Exception e) {
            cause.addSuppressed(e);
        }
        return cause;
    }
}
