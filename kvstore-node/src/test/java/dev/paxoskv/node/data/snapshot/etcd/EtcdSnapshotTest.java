package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that snapshots of etcd are recognized, and that damaged ones are rejected. */
class EtcdSnapshotTest {
    private static final int SHA256_BYTES = 32;
    private static final int DAMAGED_FILES = 400;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6", "3.7"})
    void summaryDescribesFile(String version) throws IOException {
        Path file = EtcdSnapshots.in(directory, version);
        assertThat(EtcdSnapshots.isOne(file)).isTrue();
        EtcdSummary summary = EtcdSnapshots.check(file);
        assertThat(summary.revision()).isEqualTo(13);
        assertThat(summary.compactRevision()).isEqualTo(4);
        assertThat(summary.leases()).isEqualTo(1);
        assertThat(summary.users()).isEqualTo(3);
        assertThat(summary.roles()).isEqualTo(1);
        assertThat(summary.loginRequired()).isTrue();
        assertThat(summary.sha256()).hasSize(64);
    }

    @Test
    void sourceThatIsPaxosKvIsNotReportedAsDamage() throws IOException {
        byte[] ours = Files.readAllBytes(Path.of(
                "src/test/resources/archives/level-14/8cfb25d985eeed1a/snapshots",
                "000000000000001027-000000000000000002-000001798678162330"));
        assertThatThrownBy(() -> download(ours))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("the source is PaxosKV", "snapshot save", "spec.bootstrap.restore")
                .hasMessageNotContaining("damaged");
        assertThatThrownBy(() -> download(new byte[ours.length]))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("the etcd snapshot is damaged");
        assertThat(download(EtcdSnapshots.bytes()).revision()).isEqualTo(13);
    }

    private EtcdSummary download(byte[] bytes) throws IOException {
        try (EtcdSnapshot copy =
                EtcdSnapshot.copyOf(new BufferedInputStream(new ByteArrayInputStream(bytes)), directory)) {
            return copy.check();
        }
    }

    @Test
    void copyOfDatabaseHasNoChecksum() throws IOException {
        byte[] bytes = EtcdSnapshots.bytes();
        Path file = write(Arrays.copyOf(bytes, bytes.length - SHA256_BYTES));
        assertThat(EtcdSnapshots.check(file).sha256()).isNull();
        assertThat(EtcdSnapshots.check(file).revision()).isEqualTo(13);
    }

    @Test
    void usesSecondPageIfFirstOneIsDamaged() throws IOException {
        byte[] bytes = EtcdSnapshots.bytes();
        byte[] copy = Arrays.copyOf(bytes, bytes.length - SHA256_BYTES);
        copy[40]++;
        Path file = write(copy);
        assertThat(EtcdSnapshots.isOne(file)).isTrue();
        assertThat(EtcdSnapshots.check(file).revision()).isEqualTo(13);
    }

    /**
     * The file is {@code member/snap/db} after {@code etcdutl snapshot restore --bump-revision 1000 --mark-compacted} of the
     * snapshot of 3.7.
     */
    @Test
    void revisionMarkerRaisesRevisionAndIsNoKey() throws IOException {
        EtcdSummary plain = EtcdSnapshots.check(EtcdSnapshots.in(directory));
        EtcdSummary bumped = EtcdSnapshots.check(EtcdSnapshots.in(directory, "3.7-bumped"));
        assertThat(bumped.revision()).isEqualTo(1013);
        assertThat(bumped.compactRevision()).isEqualTo(1013);
        assertThat(bumped.versions()).isEqualTo(plain.versions());
    }

    @Test
    void currentVersionLosesLeaseThatDoesNotExist() throws IOException {
        Leased intact = leased(EtcdSnapshots.in(directory), OrphanedKeys.MAX_BYTES);
        long lease = intact.leases().getFirst();
        assertThat(lease).isNotZero();
        assertThat(intact).isEqualTo(new Leased(List.of(lease, lease), 0));

        Path file = withAnotherLeaseId(lease);
        assertThat(leased(file, OrphanedKeys.MAX_BYTES)).isEqualTo(new Leased(List.of(lease, 0L), 1));
        assertThat(leased(file, 1)).as("without memory").isEqualTo(new Leased(List.of(0L, 0L), 2));
    }

    /** The leases of the versions of the key "leased", oldest first, and the number of detached versions. */
    private record Leased(List<Long> leases, long detached) {}

    private static Leased leased(Path file, long orphanBytes) throws IOException {
        List<Long> leases = new ArrayList<>();
        StateSink sink = new StateSink() {
            @Override
            public void add(byte[] key, Version version) {
                if (new String(key, ISO_8859_1).equals("leased")) {
                    leases.add(version.lease());
                }
            }

            @Override
            public void putMeta(String name, byte[] value) {}
        };
        try (EtcdSnapshot snapshot = EtcdSnapshot.open(file)) {
            long detached =
                    snapshot.readInto(sink, Limits.DEFAULT, 1, orphanBytes).detached();
            return new Leased(leases, detached);
        }
    }

    /** Changes the id in the record of the lease, but not in the keys that name it. */
    private Path withAnotherLeaseId(long lease) throws IOException {
        byte[] whole = EtcdSnapshots.bytes();
        String database = new String(whole, 0, whole.length - SHA256_BYTES, ISO_8859_1);
        return write(
                database.replace(leaseRecord(lease), leaseRecord(lease ^ 1)).getBytes(ISO_8859_1));
    }

    private static String leaseRecord(long id) throws IOException {
        byte[] record = new byte[CodedOutputStream.computeInt64Size(1, id)];
        CodedOutputStream.newInstance(record).writeInt64(1, id);
        return new String(record, ISO_8859_1);
    }

    @Test
    void otherFilesAreNotRecognized() throws IOException {
        assertThat(EtcdSnapshots.isOne(write(new byte[0]))).isFalse();
        assertThat(EtcdSnapshots.isOne(write(new byte[100_000]))).isFalse();
    }

    @Test
    void detectsChangedByte() throws IOException {
        byte[] bytes = EtcdSnapshots.bytes();
        bytes[bytes.length / 2]++;
        Path file = write(bytes);
        assertThatThrownBy(() -> EtcdSnapshots.check(file))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("SHA-256");
        Path half = write(Arrays.copyOf(bytes, bytes.length / 2 + 1));
        assertThatThrownBy(() -> EtcdSnapshots.check(half))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("size");
    }

    /** Without a checksum, damage can go unnoticed, but it must not cause any other failure or an endless loop. */
    @Test
    void damagedPagesAreRejected() throws IOException {
        byte[] whole = EtcdSnapshots.bytes();
        byte[] database = Arrays.copyOf(whole, whole.length - SHA256_BYTES);
        int rejected = 0;
        for (int seed = 0; seed < DAMAGED_FILES; seed++) {
            Random random = new Random(seed);
            byte[] damaged = database.clone();
            for (int i = 0; i < 20; i++) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            // Most of the structure is at the beginning of the pages.
            int page = random.nextInt(damaged.length / 4096);
            damaged[page * 4096 + random.nextInt(64)] ^= (byte) (1 << random.nextInt(8));
            try {
                EtcdSnapshots.check(write(damaged));
            } catch (SnapshotException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(DAMAGED_FILES / 10, DAMAGED_FILES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "meta", "lease", "auth", "authUsers", "authRoles"})
    void fileWithoutABucketIsNoEmptyStore(String name) throws IOException {
        SortedMap<String, BoltWriter.Content> buckets = database(0);
        assertThat(check(buckets).revision()).isOne();

        buckets.remove(name);

        assertThatThrownBy(() -> check(buckets))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("damaged: it lacks these buckets: " + name + ".");
    }

    @Test
    void copyWithoutAChecksumMayLackOnlyCompactedRevisions() throws IOException {
        assertThat(check(database(0, 2, 3, 3, 4)).revision()).isEqualTo(4);
        assertThat(check(database(7, 2, 5, 8, 9)).revision()).isEqualTo(9);

        assertThatThrownBy(() -> check(database(0, 4, 5))).hasMessageContaining("lacks the revisions 2 to 3");
        assertThatThrownBy(() -> check(database(7, 2, 9))).hasMessageContaining("lacks the revisions 8 to 8");
        assertThatThrownBy(() -> check(database(7, 8, 11))).hasMessageContaining("lacks the revisions 9 to 10");
    }

    /** Has a new key for each of these revisions. */
    private static SortedMap<String, BoltWriter.Content> database(long compacted, long... revisions) {
        SortedMap<String, BoltWriter.Content> buckets = new TreeMap<>();
        List.of("auth", "authRoles", "authUsers", "lease").forEach(name -> buckets.put(name, _ -> {}));
        buckets.put("meta", meta -> {
            if (compacted > 0) {
                meta.add("finishedCompactRev".getBytes(ISO_8859_1), EtcdRecords.revision(compacted, 0, false));
            }
        });
        buckets.put("key", keys -> {
            for (int i = 0; i < revisions.length; i++) {
                KeyValue put = KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + i))
                        .setCreateRevision(revisions[i])
                        .setModRevision(revisions[i])
                        .setVersion(1)
                        .build();
                keys.add(EtcdRecords.revision(revisions[i], i, false), put.toByteArray());
            }
        });
        return buckets;
    }

    private EtcdSummary check(SortedMap<String, BoltWriter.Content> buckets) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        BoltWriter.write(file, buckets);
        return EtcdSnapshots.check(write(file.toByteArray()));
    }

    private Path write(byte[] content) throws IOException {
        return Files.write(directory.resolve("file"), content);
    }
}
