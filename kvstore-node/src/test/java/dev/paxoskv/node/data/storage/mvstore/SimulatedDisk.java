package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk with a page cache, which tracks the blocks that are durable.
 *
 * <ul>
 *   <li>{@link #afterPowerLoss} returns a disk that a power loss could leave now. All synced data is on it. Each other block
 *       is as it was at the last sync or after a later write. Of the unsynced file creations, renames and deletions, the
 *       first ones survive, up to a random one.
 *   <li>{@link #afterKill} returns the disk that the next process finds after a kill. That process reads all writes, but
 *       unsynced writes are still not durable.
 *   <li>After a failed sync, the page cache behaves as on Linux (Rebello et al., ATC 2020). Reads return the written data,
 *       but the blocks count as clean. A later sync skips them unless they are written again.
 * </ul>
 */
public final class SimulatedDisk implements Disk {
    static final int BLOCK_BYTES = 4096;

    /** The probabilities that a power loss undoes an unsynced block: low, even and high. */
    private static final double[] CHANCES_OF_LOSS = {0.05, 0.5, 0.95};

    /** Called before each change. Can delay or fail it. */
    public interface Hook {
        void before(Operation operation, String file) throws IOException;

        /** Called before each read. */
        default void beforeRead(String file) throws IOException {}
    }

    public enum Operation {
        WRITE,
        FORCE,
        TRUNCATE,
        CREATE,
        RENAME,
        DELETE,
        SYNC_DIRECTORY
    }

    private final Map<String, Inode> names = new TreeMap<>();
    private final Map<String, Inode> durableNames = new TreeMap<>();
    private final List<NameChange> unsyncedNames = new ArrayList<>();
    private Predicate<String> lies = name -> false;
    private Hook hook = (operation, file) -> {};
    private long capacity = Long.MAX_VALUE;

    /** Makes syncs of these files do nothing from now on. The empty name stands for the directory. */
    void lieAboutForceOf(Predicate<String> files) {
        lies = files;
    }

    public void setHook(Hook hook) {
        this.hook = hook;
    }

    /** Returns a disk that a power loss could leave now. */
    public synchronized SimulatedDisk afterPowerLoss(RandomGenerator random) {
        int survivors = random.nextInt(unsyncedNames.size() + 1);
        Map<String, Inode> surviving = new TreeMap<>(durableNames);
        unsyncedNames.subList(0, survivors).forEach(change -> change.applyTo(surviving));
        SimulatedDisk image = new SimulatedDisk();
        surviving.forEach((name, inode) -> image.put(name, inode.afterPowerLoss(random)));
        return image;
    }

    /** Returns the disk that the next process finds after a kill now. Syncs that do nothing still do nothing. */
    public synchronized SimulatedDisk afterKill() {
        SimulatedDisk next = new SimulatedDisk();
        Map<Inode, Inode> copies = new HashMap<>();
        UnaryOperator<Inode> copy = inode -> copies.computeIfAbsent(inode, Inode::copyWithCache);
        names.forEach((name, inode) -> next.names.put(name, copy.apply(inode)));
        durableNames.forEach((name, inode) -> next.durableNames.put(name, copy.apply(inode)));
        unsyncedNames.forEach(change -> next.unsyncedNames.add(change.with(copy)));
        next.lies = lies;
        return next;
    }

    /** Simulates a failed sync of this file. Later syncs skip the blocks that were dirty. */
    synchronized void failForceOf(String name) {
        Inode inode = names.get(name);
        if (inode != null) {
            inode.forceFailed();
        }
    }

    /** Flips bits of one byte. */
    public synchronized void damage(String name, long position) {
        Inode inode = inode(name);
        inode.current[(int) position] ^= 0x55;
        inode.settle();
    }

    /** Makes the disk fail to read the block with this byte, until it is written again. */
    synchronized void makeUnreadable(String name, long position) {
        inode(name).unreadable.add((int) position / BLOCK_BYTES);
    }

    /** Overwrites a file from its start. */
    synchronized void overwrite(String name, byte[] content) {
        Inode inode = inode(name);
        inode.write(ByteBuffer.wrap(content), 0);
        inode.settle();
    }

    public synchronized byte[] content(String name) {
        Inode inode = inode(name);
        return Arrays.copyOf(inode.current, inode.size);
    }

    /** A disk with the files of a directory. */
    static SimulatedDisk of(Path directory) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Inode inode = new Inode();
                inode.write(ByteBuffer.wrap(Files.readAllBytes(file)), 0);
                inode.settle();
                disk.put(file.getFileName().toString(), inode);
            }
        }
        return disk;
    }

    /** Another disk with the same files, all durable. */
    synchronized SimulatedDisk copy() {
        SimulatedDisk copy = new SimulatedDisk();
        names.forEach((name, inode) -> copy.put(name, inode.copy()));
        return copy;
    }

    private Inode inode(String name) {
        return Objects.requireNonNull(names.get(name), name);
    }

    private void put(String name, Inode inode) {
        names.put(name, inode);
        durableNames.put(name, inode);
    }

    /** A file creation, rename or deletion. */
    private record NameChange(
            @Nullable String from,
            @Nullable String to,
            @Nullable Inode inode) {
        NameChange with(UnaryOperator<Inode> copy) {
            return new NameChange(from, to, inode == null ? null : copy.apply(inode));
        }

        void applyTo(Map<String, Inode> names) {
            if (from != null) {
                names.remove(from);
            }
            if (to != null && inode != null) {
                names.put(to, inode);
            }
        }
    }

    @Override
    public synchronized SortedSet<String> list() {
        return new TreeSet<>(names.keySet());
    }

    @Override
    public File open(String name, Access access) throws IOException {
        if (access == Access.CREATE) {
            hook.before(Operation.CREATE, name);
        }
        return opened(name, access);
    }

    private synchronized File opened(String name, Access access) throws IOException {
        if (access == Access.CREATE) {
            Inode created = new Inode();
            names.put(name, created);
            unsyncedNames.add(new NameChange(null, name, created));
        }
        Inode inode = names.get(name);
        if (inode == null) {
            throw new NoSuchFileException(name);
        }
        return new OpenFile(inode);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        hook.before(Operation.RENAME, from);
        renamed(from, to);
    }

    private synchronized void renamed(String from, String to) throws IOException {
        Inode inode = names.remove(from);
        if (inode == null) {
            throw new NoSuchFileException(from);
        }
        names.put(to, inode);
        unsyncedNames.add(new NameChange(from, to, inode));
    }

    @Override
    public void delete(String name) throws IOException {
        hook.before(Operation.DELETE, name);
        deleted(name);
    }

    private synchronized void deleted(String name) throws IOException {
        if (names.remove(name) == null) {
            throw new NoSuchFileException(name);
        }
        unsyncedNames.add(new NameChange(name, null, null));
    }

    @Override
    public void syncDirectory() throws IOException {
        hook.before(Operation.SYNC_DIRECTORY, "");
        syncNames();
    }

    private synchronized void syncNames() {
        if (!lies.test("")) {
            unsyncedNames.forEach(change -> change.applyTo(durableNames));
            unsyncedNames.clear();
        }
    }

    /** Sets the capacity. Writes beyond it fail, as on a full volume. */
    public synchronized void setCapacity(long bytes) {
        capacity = bytes;
    }

    @Override
    public synchronized long freeBytes() {
        return capacity - names.values().stream().mapToLong(inode -> inode.size).sum();
    }

    private void requireRoom(Inode inode, long end) throws IOException {
        if (end - inode.size > freeBytes()) {
            throw new IOException("No space left on device");
        }
    }

    /** No other program deletes or replaces these files. */
    @Override
    public Object identity(String name) {
        return name;
    }

    @Override
    public String path(String name) {
        return "/simulated/" + name;
    }

    /** A block that is not synced. */
    private static final class Unsynced {
        /** The content before each write since the last sync. */
        private final List<byte[]> older = new ArrayList<>();

        /** Whether the next sync writes it. */
        private boolean dirty;

        Unsynced copy() {
            Unsynced copy = new Unsynced();
            copy.older.addAll(older);
            copy.dirty = dirty;
            return copy;
        }
    }

    /** The content of a file in the page cache, and its unsynced blocks. */
    private static final class Inode {
        private byte[] current = new byte[1 << 16];
        private int size;
        private int durableSize;
        private final Map<Integer, Unsynced> unsynced = new TreeMap<>();
        private final Set<Integer> unreadable = new TreeSet<>();

        void read(ByteBuffer into, int position) throws IOException {
            int last = (position + into.remaining() - 1) / BLOCK_BYTES;
            if (unreadable.stream().anyMatch(block -> block >= position / BLOCK_BYTES && block <= last)) {
                throw new IOException("Input/output error");
            }
            into.put(current, position, into.remaining());
        }

        void write(ByteBuffer from, int position) {
            int end = position + from.remaining();
            if (end > current.length) {
                current = Arrays.copyOf(current, Math.max(end, 2 * current.length));
            }
            for (int block = position / BLOCK_BYTES; block * BLOCK_BYTES < end; block++) {
                remember(block);
            }
            from.get(current, position, end - position);
            size = Math.max(size, end);
        }

        private void remember(int block) {
            int at = block * BLOCK_BYTES;
            byte[] before = Arrays.copyOfRange(current, at, at + BLOCK_BYTES);
            Unsynced changed = unsynced.computeIfAbsent(block, first -> new Unsynced());
            changed.older.add(before);
            unreadable.remove(block);
            changed.dirty = true;
        }

        void truncate(int to) {
            for (int block = to / BLOCK_BYTES; block * BLOCK_BYTES < size; block++) {
                remember(block);
            }
            Arrays.fill(current, to, Math.max(to, size), (byte) 0);
            size = to;
        }

        /** Makes the current content durable. */
        void settle() {
            unsynced.clear();
            durableSize = size;
        }

        void force() {
            unsynced.values().removeIf(block -> block.dirty);
            durableSize = size;
        }

        void forceFailed() {
            unsynced.values().forEach(block -> block.dirty = false);
        }

        Inode copyWithCache() {
            Inode copy = copy();
            copy.durableSize = durableSize;
            unsynced.forEach((block, state) -> copy.unsynced.put(block, state.copy()));
            return copy;
        }

        Inode copy() {
            Inode copy = new Inode();
            copy.current = current.clone();
            copy.size = size;
            copy.unreadable.addAll(unreadable);
            copy.settle();
            return copy;
        }

        Inode afterPowerLoss(RandomGenerator random) {
            Inode image = copy();
            double chanceOfLoss = CHANCES_OF_LOSS[random.nextInt(CHANCES_OF_LOSS.length)];
            image.size = size == durableSize || random.nextDouble() >= chanceOfLoss ? size : durableSize;
            for (Map.Entry<Integer, Unsynced> block : unsynced.entrySet()) {
                if (random.nextDouble() < chanceOfLoss) {
                    List<byte[]> states = block.getValue().older;
                    byte[] earlier = states.get(random.nextInt(states.size()));
                    System.arraycopy(earlier, 0, image.current, block.getKey() * BLOCK_BYTES, BLOCK_BYTES);
                }
            }
            Arrays.fill(image.current, image.size, image.current.length, (byte) 0);
            image.settle();
            return image;
        }
    }

    private final class OpenFile implements File {
        private final Inode inode;

        OpenFile(Inode inode) {
            this.inode = inode;
        }

        /** Returns the current name of the file, which may have been renamed since it was opened. */
        private String name() {
            synchronized (SimulatedDisk.this) {
                for (Map.Entry<String, Inode> entry : names.entrySet()) {
                    if (entry.getValue() == inode) {
                        return entry.getKey();
                    }
                }
                return "deleted";
            }
        }

        @Override
        public void read(ByteBuffer into, long position) throws IOException {
            hook.beforeRead(name());
            synchronized (SimulatedDisk.this) {
                if (position + into.remaining() > inode.size) {
                    throw new EOFException(name() + " ends at " + inode.size);
                }
                inode.read(into, (int) position);
            }
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            hook.before(Operation.WRITE, name());
            synchronized (SimulatedDisk.this) {
                requireRoom(inode, position + from.remaining());
                inode.write(from, (int) position);
            }
        }

        @Override
        public void force() throws IOException {
            try {
                hook.before(Operation.FORCE, name());
            } catch (IOException failed) {
                synchronized (SimulatedDisk.this) {
                    inode.forceFailed();
                }
                throw failed;
            }
            synchronized (SimulatedDisk.this) {
                if (!lies.test(name())) {
                    inode.force();
                }
            }
        }

        @Override
        public long size() {
            synchronized (SimulatedDisk.this) {
                return inode.size;
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            hook.before(Operation.TRUNCATE, name());
            synchronized (SimulatedDisk.this) {
                inode.truncate((int) size);
            }
        }

        @Override
        public void close() {}
    }
}
