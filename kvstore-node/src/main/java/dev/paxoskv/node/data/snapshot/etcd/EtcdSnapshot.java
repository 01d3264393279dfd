package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.platform.host.Volume;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ImportedState;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of etcd 3.5 to 3.7: the file that {@code etcdctl snapshot save} writes, or a copy of the database of a stopped
 * member. It is read twice in the order of revisions: first to find {@link OrphanedKeys}, then with memory for the changes of
 * one revision.
 *
 * <p>For one thread.
 */
public final class EtcdSnapshot implements AutoCloseable {
    /** The most bytes of the values of one revision. A request to etcd can only write a few MiB. */
    private static final long MAX_REVISION_BYTES = 64 << 20;

    /** etcd grows its file ahead of the pages that it uses, by at most a step of its memory map. */
    private static final long MOST_UNUSED_BYTES = (1L << 30) + (32 << 20);

    /** etcd creates them at its first start. Without one, a restore would found a store without keys or without logins. */
    private static final List<String> BUCKETS = List.of("auth", "authRoles", "authUsers", "key", "lease", "meta");

    private static final StateSink NOTHING = new StateSink() {
        @Override
        public void add(byte[] key, Version version) {}

        @Override
        public void putMeta(String name, byte[] value) {}
    };

    private final FileChannel channel;
    private final @Nullable String sha256;
    private final BoltFile file;

    private EtcdSnapshot(FileChannel channel) throws IOException {
        this.channel = channel;
        file = BoltFile.open(channel);
        sha256 = Checksum.verify(channel);
        file.requireBuckets(BUCKETS);
    }

    /** Whether a stream is a snapshot of etcd, judged by its first bytes, which stay unread. */
    public static boolean isOne(BufferedInputStream in) throws IOException {
        return usedBytes(in) >= 0;
    }

    /** Returns the size of the pages of a stream, judged in the same way; negative if it is not a snapshot of etcd. */
    public static long usedBytes(BufferedInputStream in) throws IOException {
        in.mark(BoltFile.START_BYTES);
        byte[] start = in.readNBytes(BoltFile.START_BYTES);
        in.reset();
        return BoltFile.usedBytes(start);
    }

    /**
     * Opens a private copy of a stream, because the pages are not read in their order. The copy ends with the process at the
     * latest.
     *
     * @throws SnapshotException if it is damaged, or comes from PaxosKV
     * @throws UncheckedIOException if the copy cannot be written in the directory
     */
    public static EtcdSnapshot copyOf(BufferedInputStream in, Path directory) throws IOException {
        long used = usedBytes(in);
        if (used < 0) {
            throw notOfEtcd(in);
        }
        FileChannel copy = create(directory, used);
        try {
            byte[] part = new byte[BoltFile.START_BYTES];
            for (int length = in.read(part); length >= 0; length = in.read(part)) {
                append(copy, ByteBuffer.wrap(part, 0, length));
                if (copy.position() > used + MOST_UNUSED_BYTES) {
                    throw BoltFile.damaged("it is far longer than its pages of " + used + " bytes");
                }
            }
            return new EtcdSnapshot(copy);
        } catch (IOException | RuntimeException failed) {
            copy.close();
            throw failed;
        }
    }

    /** PaxosKV answers etcd's request for a snapshot with its own format. */
    private static SnapshotException notOfEtcd(BufferedInputStream in) throws IOException {
        try {
            SnapshotFile.header(in);
        } catch (SnapshotException notOfPaxosKv) {
            return BoltFile.invalidStart();
        }
        return new SnapshotException("the source is PaxosKV, and only etcd can be followed. Stop its clients, run"
                + " 'paxoskv snapshot save', and restore that file with 'paxoskv snapshot restore', or on Kubernetes"
                + " with spec.bootstrap.restore");
    }

    private static FileChannel create(Path directory, long bytes) {
        try {
            long free = new Volume(Files.createDirectories(directory)).freeBytes();
            if (free < bytes) {
                throw new IOException("it needs " + bytes + " bytes, but only " + free + " are free");
            }
            return ScratchFile.create(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void append(FileChannel copy, ByteBuffer part) {
        try {
            while (part.hasRemaining()) {
                copy.write(part);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Opens a snapshot, and verifies its SHA-256 if it has one.
     *
     * @throws SnapshotException if it is damaged
     */
    public static EtcdSnapshot open(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path);
        try {
            return new EtcdSnapshot(channel);
        } catch (IOException | RuntimeException failed) {
            channel.close();
            throw failed;
        }
    }

    /**
     * Reads a whole snapshot, and checks that it can be restored.
     *
     * @throws SnapshotException if it is damaged, or if it exceeds a limit
     */
    public EtcdSummary check() throws IOException {
        return readInto(NOTHING, Limits.DEFAULT, 1);
    }

    /** Returns the alarms of etcd, which a restore does not keep. */
    public List<EtcdAlarm> alarms() throws IOException {
        return EtcdAlarm.read(file);
    }

    /** Whether it is a copy of a member's database, and not what a client has saved. */
    public boolean lacksChecksum() {
        return sha256 == null;
    }

    /**
     * Reads the whole snapshot.
     *
     * @param sink receives the state
     * @param limits the limits of the new cluster
     * @param slot the slot that the new state belongs to
     * @throws SnapshotException if it is damaged, or if it exceeds a limit: then the state must not be used
     */
    public EtcdSummary readInto(StateSink sink, Limits limits, long slot) throws IOException {
        return readInto(sink, limits, slot, OrphanedKeys.MAX_BYTES);
    }

    EtcdSummary readInto(StateSink sink, Limits limits, long slot, long orphanBytes) throws IOException {
        ImportedState state = new ImportedState();
        long[] leases = readLeases(state);
        OrphanedKeys orphans = OrphanedKeys.find(file, leases, orphanBytes);
        long compacted = compacted();
        Changes changes = new Changes(sink, limits, orphans);
        BoltCursor all = file.bucket("key");
        while (all.next()) {
            byte[] value = all.value();
            if (EtcdRecords.isMarker(all.key(), value)) {
                changes.advanceTo(EtcdRecords.revision(all.key()));
            } else {
                EtcdRecords.Change change = EtcdRecords.change(all.key(), value);
                requireNoGap(
                        Math.max(changes.revision, compacted), change.version().modRevision());
                changes.add(change);
            }
        }
        changes.pass();
        EtcdUsers users = new EtcdUsers(file, state);
        users.read();
        long revision = Math.max(changes.revision, compacted);
        state.complete(sink, limits, slot, revision, compacted);
        return new EtcdSummary(
                revision,
                compacted,
                changes.count,
                leases.length,
                orphans.detached(),
                users.users(),
                users.roles(),
                users.isLoginRequired(),
                channel.size(),
                sha256);
    }

    /**
     * Each revision after the compaction has a change, so a gap shows the pages that a torn copy has lost. A file with a checksum
     * is complete, and may descend from an {@link EtcdExport}, which can have gaps.
     */
    private void requireNoGap(long previous, long next) {
        if (lacksChecksum() && next > previous + 1) {
            throw BoltFile.damaged("it lacks the revisions " + (previous + 1) + " to " + (next - 1)
                    + ", as does a copy that was made while etcd was writing");
        }
    }

    /** Reads only the users and roles. */
    public AuthState users() throws IOException {
        ImportedState state = new ImportedState();
        new EtcdUsers(file, state).read();
        return state.authState();
    }

    /**
     * Returns the changes from a revision on. That revision itself may be incomplete.
     *
     * @throws SnapshotException if etcd has compacted a later one
     */
    public EtcdHistory historyFrom(long revision) throws IOException {
        if (compacted() > revision) {
            throw new SnapshotException("etcd has compacted revision " + revision);
        }
        return new EtcdHistory(file.bucket("key"), revision);
    }

    private long compacted() throws IOException {
        return Math.max(compactRevision("finishedCompactRev"), compactRevision("scheduledCompactRev"));
    }

    /** Returns the ids in ascending order. */
    private long[] readLeases(ImportedState state) throws IOException {
        BoltCursor all = file.bucket("lease");
        LongStream.Builder ids = LongStream.builder();
        while (all.next()) {
            EtcdRecords.Lease lease = EtcdRecords.lease(all.value());
            restore(() -> state.addLease(lease.id(), lease.ttl()));
            ids.add(lease.id());
        }
        return ids.build().sorted().toArray();
    }

    /** Adds something to the state, which rejects what exceeds its limits. */
    static void restore(Runnable addition) {
        try {
            addition.run();
        } catch (IllegalArgumentException invalid) {
            throw new SnapshotException("the etcd snapshot cannot be restored: " + invalid.getMessage(), invalid);
        }
    }

    /** A compaction that was scheduled took effect then, although its space was not free yet. */
    private long compactRevision(String name) throws IOException {
        byte[] value = file.find("meta", name);
        return value == null ? 0 : EtcdRecords.revision(value);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /**
     * Passes on the changes of one revision after the other. etcd lets a few transactions change a key twice, in PaxosKV a key
     * changes at most once per revision: the last change counts.
     */
    private static final class Changes {
        private final StateSink sink;
        private final Limits limits;
        private final OrphanedKeys orphans;
        private final TreeMap<byte[], Version> current = new TreeMap<>(Keys.ORDER);
        private long currentBytes;
        private long revision = 1;
        private long count;

        Changes(StateSink sink, Limits limits, OrphanedKeys orphans) {
            this.sink = sink;
            this.limits = limits;
            this.orphans = orphans;
        }

        void advanceTo(long next) {
            if (next != revision) {
                pass();
                revision = next;
            }
        }

        void add(EtcdRecords.Change change) {
            requireLimits(change);
            advanceTo(change.version().modRevision());
            currentBytes += change.version().value().length;
            if (currentBytes > MAX_REVISION_BYTES) {
                throw BoltFile.damaged(
                        "revision " + revision + " has values of more than " + MAX_REVISION_BYTES + " bytes");
            }
            current.put(change.key(), change.version());
        }

        void pass() {
            current.forEach((key, version) -> sink.add(key, orphans.repaired(key, version)));
            count += current.size();
            current.clear();
            currentBytes = 0;
        }

        private void requireLimits(EtcdRecords.Change change) {
            require("key", change.key().length, limits.maxKeyBytes(), change);
            require("value", change.version().value().length, RequestSize.MOST.bytes(), change);
        }

        private static void require(String what, int length, int limit, EtcdRecords.Change change) {
            if (length > limit) {
                throw new SnapshotException("the etcd snapshot cannot be restored: the " + what + " of " + length
                        + " bytes of \"" + Keys.printable(change.key()) + "\" at revision "
                        + change.version().modRevision() + " is too large; at most " + limit
                        + " bytes are supported. Delete the key in etcd, compact etcd, and save another snapshot");
            }
        }
    }
}
