package dev.paxoskv.node.data.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.Role;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a snapshot of etcd becomes a cluster with the same keys, revisions, leases, users and roles. */
class EtcdRestoreTest {
    private static final ClusterId NEW = new ClusterId(0xdef);
    private static final FirstMember FOUNDER = new FirstMember("first", "f:1", "f:2", "f:3");

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6", "3.7"})
    void keysRevisionsAndLeasesAreKept(String version) throws Exception {
        Path to = temporary.resolve("to");
        Path from = EtcdSnapshots.in(temporary, version);
        Created founded;
        try (EtcdSnapshot etcd = EtcdSnapshot.open(from)) {
            founded = (Created)
                    Restore.fromEtcd(etcd, Cluster.ENGINE, to, FOUNDER, NEW, RevisionBump.NONE, Continuation.LIVE);
        }
        assertThat(founded.origin().revision()).isEqualTo(13);
        assertThat(founded.origin().keys()).isEqualTo(114);
        assertContent(to);

        try (SingleNode node = new SingleNode(to)) {
            assertThat(node.read().revision()).isEqualTo(13);
            Operation put = Operation.Put.of("after".getBytes(UTF_8), "value".getBytes(UTF_8));
            assertThat(node.write(put).revision()).as("without a login").isEqualTo(13);
            Operation permitted = new Operation.OnBehalf(Principal.ofCertificate("guest"), put);
            assertThat(node.write(permitted).revision()).isEqualTo(14);
            assertThat(node.failures()).isEmpty();
        }
        assertThat(Restore.earlier(Cluster.ENGINE, to, NEW))
                .contains(new AlreadyCreated(founded.genesis(), founded.member(), false));
    }

    private static void assertContent(Path directory) {
        try (NodeStorage storage = Cluster.ENGINE.open(directory, StorageOptions.defaults())) {
            StateMachine machine = new StateMachine(storage.state(), Limits.DEFAULT);
            ReadView view = machine.view();
            assertThat(view.revision()).isEqualTo(13);
            assertThat(view.compactRevision()).isEqualTo(4);
            assertVersion(view, "key-100", 2, 3, 2, "value-b-100");
            assertVersion(view, "key-150", 8, 8, 1, "again");
            assertVersion(view, "twice", 13, 13, 1, "second");
            assertThat(view.get("key-151".getBytes(UTF_8))).isNull();
            assertThat(view.get("large".getBytes(UTF_8))).isNull();

            VersionCursor old = storage.state().at(5).range("large".getBytes(UTF_8), null);
            assertThat(old.next()).isTrue();
            assertThat(old.version().value()).hasSize(20_000).containsOnly('x');

            KeyValue leased = assertVersion(view, "leased", 4, 10, 2, "moved-on");
            Lease lease = Objects.requireNonNull(view.leases().find(leased.lease()));
            assertThat(lease.ttl()).isEqualTo(3600);
            assertThat(lease.keys()).containsExactly("leased".getBytes(UTF_8));
            assertUsers(view.auth());
        }
    }

    private static void assertUsers(AuthState auth) {
        assertThat(auth.isEnabled()).isTrue();
        assertThat(auth.revision()).isEqualTo(9);
        assertThat(auth.users().keySet()).containsExactly("guest", "machine", "root");
        User guest = Objects.requireNonNull(auth.user("guest"));
        assertThat(guest.roles()).containsExactly("reader");
        assertThat(guest.password()).asString(UTF_8).startsWith("$2a$04$");
        assertThat(Objects.requireNonNull(auth.user("machine")).password()).isEmpty();
        assertThat(Objects.requireNonNull(auth.user("root")).isAdministrator()).isTrue();
        assertThat(auth.roles())
                .isEqualTo(Map.of(
                        "reader",
                        new Role(
                                "reader",
                                List.of(
                                        new Permission(Access.READWRITE, "after".getBytes(UTF_8), new byte[0]),
                                        new Permission(Access.READ, "key-".getBytes(UTF_8), "key.".getBytes(UTF_8))))));
    }

    private static KeyValue assertVersion(
            ReadView view, String key, long created, long modified, long version, String value) {
        KeyValue found = Objects.requireNonNull(view.get(key.getBytes(UTF_8)), key);
        assertThat(found.createRevision()).isEqualTo(created);
        assertThat(found.modRevision()).isEqualTo(modified);
        assertThat(found.version()).isEqualTo(version);
        assertThat(found.value()).asString(UTF_8).isEqualTo(value);
        return found;
    }
}
