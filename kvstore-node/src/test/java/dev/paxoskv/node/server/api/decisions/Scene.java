package dev.paxoskv.node.server.api.decisions;

import static dev.paxoskv.node.server.service.auth.Applicant.NODE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys, leases, users and members that each request of the table meets. */
final class Scene {
    private static final long TTL = 3600;
    private static final long LAST_NAMED_LEASE = 9;

    private final LocalKeyValueService store;
    private final LocalClusterAdmin cluster;
    private final byte[] password;
    private List<byte[]> tokenKeys = List.of();

    Scene(LocalKeyValueService store, LocalClusterAdmin cluster, Authenticator authenticator) {
        this.store = store;
        this.cluster = cluster;
        password = authenticator.hash(NODE, Caller.PASSWORD).join();
        // The first login stores the key that signs tokens. Each later scene has it too, so that tokens stay valid.
        setUp(true);
        authenticator.login(NODE, "root", Caller.PASSWORD).join();
        tokenKeys = store.auth().tokenKeys();
    }

    void setUp(boolean authentication) {
        store.reset();
        cluster.reset();
        store.featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        addKeys();
        addUsers();
        addMembers();
        write(new SwitchAuth(authentication));
        tokenKeys.forEach(key -> write(new AddTokenKey(key)));
        store.missLaterChanges();
        write(new OnBehalf(Principal.ofCertificate("root"), put("app/new", 0)));
    }

    private void addKeys() {
        write(new GrantLease(1, TTL), new GrantLease(2, TTL), new GrantLease(3, TTL));
        write(put("app/a", 0), put("app/a", 0), put("secret", 0), put("app/leased", 1), put("app/lock/3", 3));
        write(new Compact(3), new SetQuota(bytes("app/full/"), 0, 1));
        write(new SetClass(new RequestClass("batch", List.of(), List.of(), List.of(bytes("jobs/")), 1, 0, 0)));
    }

    private void addUsers() {
        for (Caller caller : List.of(Caller.ROOT, Caller.READER, Caller.WRITER, Caller.WITHOUT_ROLES)) {
            write(new AddUser(caller.user(), password));
        }
        write(new GrantRole("root", "root"));
        addRole("reads", Access.READ, Caller.READER);
        addRole("writes", Access.READWRITE, Caller.WRITER);
    }

    private void addRole(String role, Access access, Caller holder) {
        Permission permission = new Permission(access, bytes("app/"), bytes("app0"));
        write(new AddRole(role), new GrantPermission(role, permission), new GrantRole(holder.user(), role));
    }

    private void addMembers() {
        Member learner = new Member(new MemberId(2), "n2", Member.Role.LEARNER, "h2:3000", "h2:4000", "h2:5000");
        cluster.change(1, new Change.AddLearner(learner)).join();
        cluster.change(2, new Change.RaiseFeatures(FeatureLevel.CLASSES.number()))
                .join();
        for (int i = 2; i <= 3; i++) {
            String host = "h" + i;
            cluster.running(
                    host + ":3000",
                    new NodeIdentity(
                            new MemberId(i),
                            "n" + i,
                            host + ":3000",
                            host + ":4000",
                            host + ":5000",
                            Optional.empty()));
        }
    }

    /** Describes all that a request of the table can change. */
    List<String> state() {
        ReadView view = store.read(Consistency.LINEARIZABLE).join();
        Reply.RangeReply keys =
                (Reply.RangeReply) view.as(Principal.ofCertificate("root")).range(Range.of(new byte[1], new byte[1]));
        return Stream.<Object>of(
                        "revision " + view.revision(),
                        "compacted " + view.compactRevision(),
                        keys.kvs().stream().map(Scene::describe).toList(),
                        view.quotas().stream()
                                .map(quota -> List.of(text(quota.prefix()), quota.maxKeys(), quota.maxBytes()))
                                .toList(),
                        view.classes().all().stream()
                                .map(rule -> rule.name() + " " + rule.weight())
                                .toList(),
                        "log kept from " + store.keptSlot(),
                        "scrub " + cluster.requests().contains("scrub"),
                        view.leases().all().stream()
                                .map(lease -> leaseName(lease.id()) + " of " + lease.ttl())
                                .sorted()
                                .toList(),
                        "authentication " + view.auth().isEnabled() + " at "
                                + view.auth().revision(),
                        view.auth().users().values().stream()
                                .map(user -> user.name() + user.roles())
                                .toList(),
                        view.auth().roles().values().stream()
                                .map(role ->
                                        role.name() + " " + role.effective().size())
                                .toList(),
                        cluster.view().configuration(),
                        cluster.view().node().leader())
                .map(Object::toString)
                .toList();
    }

    private static String describe(KeyValue entry) {
        return text(entry.key()) + "=" + text(entry.value())
                + List.of(entry.createRevision(), entry.modRevision(), entry.version(), leaseName(entry.lease()));
    }

    /** An id that the node chooses differs from request to request. */
    private static String leaseName(long id) {
        return id <= LAST_NAMED_LEASE ? "lease " + id : "new lease";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    private void write(Operation... operations) {
        for (Operation operation : operations) {
            assertThat(store.write(operation).join()).as("%s", operation).isNotInstanceOf(Reply.Failure.class);
        }
    }

    private static Put put(String key, long lease) {
        return new Put(bytes(key), bytes("v"), lease, false, false, false);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
