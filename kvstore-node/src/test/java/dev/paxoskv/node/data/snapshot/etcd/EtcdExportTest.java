package dev.paxoskv.node.data.snapshot.etcd;

import static dev.paxoskv.node.data.snapshot.etcd.Exports.key;
import static dev.paxoskv.node.data.snapshot.etcd.Exports.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the import reads from an export what the store had. */
@Tag("ci")
class EtcdExportTest {
    private static final byte[] VALUE = {1};

    private final LocalKeyValueService store = new LocalKeyValueService();

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("export.db");
    }

    private EtcdExport.Result export() throws IOException {
        return Exports.export(Exports.snapshot(store), file(), null);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "40, 0", "900, 0", "900, 400"})
    void keepsRevisionsHistoryLeasesAndRoles(int changes, long compactRevision) throws IOException {
        Exports.fill(store, changes, changes);
        if (compactRevision > 0) {
            write(store, new Operation.Compact(compactRevision));
        }

        EtcdExport.Result result = export();

        assertThat(result.summary()).isEqualTo(EtcdSnapshots.check(file()));
        assertSame(
                store.read(Consistency.STALE).join(), Exports.imported(file()).view());
        assertThat(directory.toFile().list()).containsExactly("export.db");
    }

    @Test
    void usersHaveTheOptionsThatEtcdAlwaysWrites() throws IOException {
        write(store, new Operation.AddUser("alice", new byte[0]));
        export();
        try (FileChannel channel = FileChannel.open(file())) {
            var user = dev.paxoskv.etcd.User.parseFrom(
                    Objects.requireNonNull(BoltFile.open(channel).find("authUsers", "alice")));
            assertThat(user.hasOptions()).isTrue();
            assertThat(user.getOptions().getNoPassword()).isFalse();
        }
    }

    private static void assertSame(ReadView expected, ReadView actual) {
        assertThat(actual.revision()).isEqualTo(expected.revision());
        assertThat(actual.compactRevision()).isEqualTo(expected.compactRevision());
        long first = Math.max(1, expected.compactRevision());
        assertThat(all(actual.changes(first, 0))).isEqualTo(all(expected.changes(first, 0)));
        for (int number = 0; number < Exports.KEYS; number++) {
            assertThat(all(actual.history(key(number), expected.revision())))
                    .isEqualTo(all(expected.history(key(number), expected.revision())));
        }
        assertThat(leases(actual)).hasSize(Exports.LEASES.size()).isEqualTo(leases(expected));
        assertThat(actual.auth().roles()).isNotEmpty().isEqualTo(expected.auth().roles());
    }

    private static List<Object> all(VersionCursor cursor) {
        List<Object> all = new ArrayList<>();
        while (cursor.next()) {
            all.add(List.of(new String(cursor.key(), UTF_8), cursor.version()));
        }
        return all;
    }

    private static List<String> leases(ReadView view) {
        return view.leases().all().stream()
                .map(lease -> lease.id() + " " + lease.ttl() + " "
                        + lease.keys().stream()
                                .map(key -> new String(key, UTF_8))
                                .toList())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1572864", "10485000"})
    void keepsLargeValues(int bytes) throws IOException {
        store.featureLevel(FeatureLevel.LARGE_REQUESTS.number());
        write(store, Operation.Put.of(key(1), new byte[bytes]));
        export();

        assertThat(Objects.requireNonNull(Exports.imported(file()).view().get(key(1)))
                        .value()
                        .length)
                .isEqualTo(bytes);
    }

    @Test
    void keepsARevisionThatChangedNoKey() throws IOException {
        write(store, Operation.Put.of(key(1), VALUE));
        write(store, new Operation.TokenWrite(key(2), new byte[0], 3));

        export();

        assertThat(records()).containsExactly("2 put key-1", "3 marker");
        assertThat(Exports.imported(file()).view().revision()).isEqualTo(3);
    }

    @Test
    void omitsVersionsThatAreCompactedButNotFreed() throws IOException {
        write(store, Operation.Put.of(key(1), VALUE));
        write(store, Operation.Put.of(key(1), VALUE));
        write(store, Operation.Put.of(key(2), VALUE));
        write(store, Operation.DeleteRange.of(key(2)));
        write(store, Operation.Put.of(key(3), VALUE));
        write(store, Operation.Put.of(key(3), VALUE));
        write(store, Operation.Put.of(key(4), VALUE));
        write(store, Operation.DeleteRange.of(key(4)));
        write(store, Operation.Put.of(key(3), VALUE));
        write(store, new Operation.Compact(9));

        export();

        assertThat(records()).containsExactly("3 put key-1", "7 put key-3", "9 delete key-4", "10 put key-3");
    }

    @Test
    void aSnapshotOfEtcdReturnsWithItsPasswordsAndDeletions() throws IOException {
        StateMachine machine = Exports.imported(EtcdSnapshots.in(directory));

        EtcdExport.Result result = Exports.export(Exports.snapshot(machine), file(), null);

        assertThat(result.lostPasswords()).isEmpty();
        assertThat(records()).endsWith("12 put twice", "13 delete twice", "13 put twice");
        AuthState before = machine.view().auth();
        AuthState after = Exports.imported(file()).view().auth();
        assertThat(after.isEnabled()).isTrue();
        assertThat(after.revision()).isEqualTo(before.revision());
        assertThat(after.users().keySet()).containsExactly("guest", "machine", "root");
        for (User user : before.users().values()) {
            assertThat(user(after, user.name()).password()).isEqualTo(user.password());
            assertThat(user(after, user.name()).roles()).isEqualTo(user.roles());
        }
    }

    @Test
    void reportsWhatEtcdCannotHold() throws IOException {
        write(store, new Operation.AddUser("alice", VALUE));
        write(store, new Operation.AddUser("machine", new byte[0]));
        write(store, new Operation.AddUser("root", VALUE));
        write(store, new Operation.SetQuota(key(1), 10, 1_000));

        EtcdExport.Result result = Exports.export(Exports.snapshot(store), file(), "new");

        assertThat(result.lostPasswords()).containsExactly("alice");
        assertThat(result.lostQuotas()).isEqualTo(1);
        AuthState auth = Exports.imported(file()).view().auth();
        assertThat(user(auth, "alice").password()).isEmpty();
        assertThat(BCrypt.verifyer()
                        .verify("new".getBytes(UTF_8), user(auth, "root").password())
                        .verified)
                .isTrue();
    }

    private static User user(AuthState auth, String name) {
        return Objects.requireNonNull(auth.user(name));
    }

    /** Describes the bucket of all changes. */
    private List<String> records() throws IOException {
        List<String> records = new ArrayList<>();
        try (FileChannel channel = FileChannel.open(file())) {
            BoltCursor all = BoltFile.open(channel).bucket("key");
            while (all.next()) {
                records.add(EtcdRecords.revision(all.key()) + " " + describe(all.key(), all.value()));
            }
        }
        return records;
    }

    private static String describe(byte[] revision, byte[] value) {
        if (EtcdRecords.isMarker(revision, value)) {
            return "marker";
        }
        EtcdRecords.Change change = EtcdRecords.change(revision, value);
        return (change.version().isTombstone() ? "delete " : "put ") + new String(change.key(), UTF_8);
    }
}
