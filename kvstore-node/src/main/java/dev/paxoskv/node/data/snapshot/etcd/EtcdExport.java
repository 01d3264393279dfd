package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.node.data.snapshot.Sha256;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ExportedState;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts a snapshot into one that {@code etcdutl snapshot restore} accepts. Pass it to a reader of the snapshot, and call
 * {@link #writeTo} when the reader has verified the whole snapshot.
 *
 * <p>The versions are sorted in temporary files of about the size of the snapshot. Only leases, users, roles and sessions are
 * in memory. The methods of the sink throw an {@link UncheckedIOException} if these files cannot be written. For one thread.
 */
public final class EtcdExport implements SnapshotSink, Closeable {
    private static final int BUFFER_BYTES = 256 << 10;

    /** The revision of a store without changes. */
    private static final long FIRST_REVISION = 1;

    private final ScratchFile runs;
    private final ScratchFile keys;
    private final ReadableChanges changes;
    private final ByteArrayOutputStream tables = new ByteArrayOutputStream();
    private long revision;
    private long compactRevision;

    /**
     * What was written.
     *
     * @param lostPasswords the users whose hash etcd cannot read
     * @param lostQuotas the number of prefix quotas, which etcd does not have
     * @param lostClasses the same for classes of requests
     */
    public record Result(EtcdSummary summary, List<String> lostPasswords, int lostQuotas, int lostClasses) {}

    /** Creates an export with its temporary files in a directory. */
    public EtcdExport(Path directory) throws IOException {
        this(directory, ExternalSort.RUN_BYTES);
    }

    EtcdExport(Path directory, int runBytes) throws IOException {
        runs = new ScratchFile(directory);
        try {
            keys = new ScratchFile(directory);
        } catch (IOException failed) {
            runs.close();
            throw failed;
        }
        changes = new ReadableChanges(new ExternalSort(runs, runBytes), new ExternalSort(keys, runBytes));
    }

    @Override
    public void begin(SnapshotHeader header) {
        revision = header.revision();
        compactRevision = header.compactRevision();
    }

    @Override
    public void versions(List<BorrowedVersion> versions) {
        try {
            for (BorrowedVersion each : versions) {
                changes.add(each.key(), each.copy());
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void sessions(byte[] part) {
        tables.writeBytes(part);
    }

    /**
     * Writes the database and its SHA-256. Call it once.
     *
     * @param rootPassword a new password for the user root; null to keep it if possible
     * @throws SnapshotException before it writes anything, if the tables cannot be read, or if root does not exist but should
     *     get a password
     */
    public Result writeTo(OutputStream out, @Nullable String rootPassword) throws IOException {
        ExportedState state = state();
        AuthState auth = state.auth();
        if (rootPassword != null && auth.user(AuthState.ROOT) == null) {
            throw new SnapshotException("the snapshot has no user root, so it cannot get a password");
        }
        ExportedUsers users = new ExportedUsers(auth, rootPassword);
        changes.complete(compactRevision);
        MessageDigest digest = Sha256.begin();
        OutputStream database = new BufferedOutputStream(new DigestOutputStream(out, digest), BUFFER_BYTES);
        long bytes = BoltWriter.write(database, buckets(state, users));
        database.flush();
        byte[] sha256 = digest.digest();
        out.write(sha256);
        EtcdSummary summary = new EtcdSummary(
                revision,
                compactRevision,
                changes.count(),
                state.leases().size(),
                0,
                auth.users().size(),
                auth.roles().size(),
                auth.isEnabled(),
                bytes + sha256.length,
                HexFormat.of().formatHex(sha256));
        return new Result(
                summary,
                users.lostPasswords(),
                state.quotas().size(),
                state.classes().all().size());
    }

    private ExportedState state() {
        try {
            return ExportedState.of(tables.toByteArray());
        } catch (IllegalStateException unreadable) {
            throw new SnapshotException(
                    "cannot read the leases and users of the snapshot. Use the version of PaxosKV that wrote it",
                    unreadable);
        }
    }

    /** The file names no storage version, so that each version of etcd takes it for one of 3.5 and upgrades it. */
    private SortedMap<String, BoltWriter.Content> buckets(ExportedState state, ExportedUsers users) {
        SortedMap<String, BoltWriter.Content> buckets = new TreeMap<>();
        for (String empty : List.of("alarm", "cluster", "members", "members_removed")) {
            buckets.put(empty, _ -> {});
        }
        buckets.put("auth", users::addSettings);
        buckets.put("authRoles", users::addRoles);
        buckets.put("authUsers", users::addUsers);
        buckets.put("key", this::addChanges);
        buckets.put("lease", bucket -> addLeases(bucket, state));
        buckets.put("meta", this::addCompaction);
        return buckets;
    }

    /** etcd takes its revision from the last change. If that is older, a marker raises it: {@link EtcdRecords#isMarker}. */
    private void addChanges(BoltTree bucket) throws IOException {
        if (Math.max(FIRST_REVISION, changes.writeTo(bucket)) < revision) {
            bucket.add(EtcdRecords.revision(revision, 0, false), new byte[0]);
        }
    }

    private static void addLeases(BoltTree bucket, ExportedState state) throws IOException {
        List<Lease> leases = state.leases().stream()
                .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
                .toList();
        for (Lease lease : leases) {
            bucket.add(
                    ByteBuffer.allocate(Long.BYTES).putLong(lease.id()).array(),
                    EtcdRecords.encode(new EtcdRecords.Lease(lease.id(), lease.ttl())));
        }
    }

    private void addCompaction(BoltTree bucket) throws IOException {
        if (compactRevision > 0) {
            byte[] encoded = EtcdRecords.revision(compactRevision, 0, false);
            bucket.add("finishedCompactRev".getBytes(US_ASCII), encoded);
            bucket.add("scheduledCompactRev".getBytes(US_ASCII), encoded);
        }
    }

    /** Deletes the temporary files. */
    @Override
    public void close() throws IOException {
        try (runs) {
            keys.close();
        }
    }
}
