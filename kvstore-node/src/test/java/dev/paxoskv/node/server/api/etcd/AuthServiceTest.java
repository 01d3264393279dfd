package dev.paxoskv.node.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.io.ByteStreams;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.FollowStatusRequest;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins over gRPC. {@link AuthComparisonTest} compares the rules with etcd's. */
class AuthServiceTest {
    private static final String LOGIN_NEEDED = "etcdserver: user name is empty";

    /** These methods validate the request before they check the login. */
    private static final Set<String> CHECK_THE_REQUEST_FIRST =
            Set.of("v3electionpb.Election/Proclaim", "v3electionpb.Election/Resign", "v3lockpb.Lock/Unlock");

    private LocalEtcd etcd;
    private EtcdConnection connection;

    @BeforeEach
    void enable() throws IOException {
        etcd = new LocalEtcd(0);
        connection = new EtcdConnection(etcd.port);
        addUsers();
    }

    private void addUsers() {
        write(new AddUser("root", new byte[0]));
        write(new GrantRole("root", "root"));
        write(new AddUser("alice", new byte[] {1}));
        write(new AddRole("reader"));
        write(new GrantPermission("reader", new Permission(Permission.Access.READ, bytes("a"), new byte[0])));
        write(new GrantRole("alice", "reader"));
        write(new SwitchAuth(true));
    }

    @AfterEach
    void stop() {
        connection.close();
        etcd.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private void write(Operation operation) {
        assertThat(etcd.store.write(new OnBehalf(Principal.NODE, operation)).join())
                .isNotInstanceOf(Reply.Failure.class);
    }

    @Test
    void everyMethodNeedsALogin() {
        Stream<String> services = Stream.of(
                        KVGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor(),
                        LockGrpc.getServiceDescriptor(),
                        ElectionGrpc.getServiceDescriptor())
                .map(ServiceDescriptor::getMethods)
                .flatMap(methods -> methods.stream().map(MethodDescriptor::getFullMethodName));
        Stream<String> newer = Stream.of(
                "etcdserverpb.KV/RangeStream",
                "etcdserverpb.Lease/LeaseLeases",
                "etcdserverpb.Cluster/MemberPromote",
                "etcdserverpb.Maintenance/Downgrade");
        Stream.concat(services, newer)
                .filter(method -> !method.equals("etcdserverpb.Auth/Authenticate"))
                .forEach(method -> {
                    Status rejection = call(method);
                    assertThat(rejection.getCode()).as(method).isNotEqualTo(Status.Code.UNIMPLEMENTED);
                    if (!CHECK_THE_REQUEST_FIRST.contains(method)) {
                        assertThat(rejection.getDescription()).as(method).isEqualTo(LOGIN_NEEDED);
                    }
                });
    }

    @Test
    void aLaggingNodeAsksForTheCurrentUsersBeforeAdministration() {
        write(new SwitchAuth(false));
        etcd.store.missChangesOfUsers();
        write(new SwitchAuth(true));
        for (String method : List.of(
                "Maintenance/Snapshot",
                "Maintenance/MoveLeader",
                "Cluster/MemberAdd",
                "Cluster/MemberRemove",
                "Cluster/MemberUpdate",
                "Cluster/MemberPromote")) {
            assertThat(call("etcdserverpb." + method).getDescription())
                    .as(method)
                    .isEqualTo(LOGIN_NEEDED);
        }
    }

    /** Calls a method with an empty message, or with a key if the method requires one. Returns the error. */
    private Status call(String method) {
        boolean keyed = Set.of("Range", "RangeStream", "Put", "DeleteRange")
                .contains(method.substring(method.indexOf('/') + 1));
        byte[] request = keyed
                ? RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build().toByteArray()
                : new byte[0];
        MethodDescriptor<byte[], byte[]> descriptor = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(method)
                .setRequestMarshaller(new Bytes())
                .setResponseMarshaller(new Bytes())
                .build();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS);
        StatusRuntimeException rejection = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> ClientCalls.blockingServerStreamingCall(connection.channel(), descriptor, options, request)
                        .next());
        assertThat(rejection).as(method).isNotNull();
        return rejection.getStatus();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return ByteStreams.toByteArray(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void callsHaveEntriesInTheAuditLog() {
        Channel alice = as("alice");
        assertThat(etcd.audited.remove())
                .contains("\"change\":\"change password of user alice\"", "\"status\":\"OK\"")
                .doesNotContain("secret");
        assertThat(etcd.audited.remove())
                .contains("\"event\":\"login\"", "\"user\":\"alice\"", "\"client\":\"127.0.0.1:")
                .doesNotContain("secret");
        RangeRequest beyond =
                RangeRequest.newBuilder().setKey(copyFromUtf8("z")).build();
        assertThat(catchThrowableOfType(
                        StatusRuntimeException.class,
                        () -> KVGrpc.newBlockingStub(alice).range(beyond)))
                .isNotNull();
        assertThat(etcd.audited.remove())
                .contains("\"event\":\"rejected\"", "\"user\":\"alice\"", "KV/Range", "\"PERMISSION_DENIED\"");
    }

    @Test
    void onlyTheAuditLogAndOwnServicesNameTheMissingPermission() throws InterruptedException {
        Channel alice = as("alice");
        write(new Operation.GrantLease(7, 600));
        etcd.audited.clear();
        String denied = "etcdserver: permission denied";

        PutRequest put = PutRequest.newBuilder().setKey(copyFromUtf8("a")).build();
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(alice).put(put)).hasMessage("PERMISSION_DENIED: " + denied);
        assertAudited("write", "the key \"a\"");

        LockRequest lock =
                LockRequest.newBuilder().setName(copyFromUtf8("m")).setLease(7).build();
        assertThatThrownBy(() -> LockGrpc.newBlockingStub(alice).lock(lock)).hasMessage("UNKNOWN: " + denied);
        assertAudited("read", "the key \"m/7\"");

        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        watch(alice, responses)
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(copyFromUtf8("w")))
                        .build());
        assertThat(responses.take().getCancelReason()).endsWith(denied);
        assertAudited("read", "the key \"w\"");

        assertThatThrownBy(() -> FollowGrpc.newBlockingStub(alice).status(FollowStatusRequest.getDefaultInstance()))
                .hasMessageContaining(denied + ": the user \"alice\" has no permission to administer the cluster");
        assertAudited("administer", "the cluster");

        etcd.store.featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        long session = SessionsGrpc.newBlockingStub(alice)
                .open(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
        Metadata once = new Metadata();
        once.put(Metadata.Key.of("x-kv-once", Metadata.ASCII_STRING_MARSHALLER), Long.toHexString(session) + "/0/0");
        assertThatThrownBy(() -> SessionsGrpc.newBlockingStub(alice)
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(once))
                        .put(dev.paxoskv.etcd.PutRequest.newBuilder()
                                .setKey(copyFromUtf8("b"))
                                .build()))
                .hasMessageEndingWith(denied + ": the user \"alice\" has no permission to write the key \"b\"");
        assertAudited("write", "the key \"b\"");
    }

    private void assertAudited(String access, String target) {
        assertThat(new JsonObject(etcd.audited.remove()).getMap())
                .containsAllEntriesOf(Map.of("event", "rejected", "user", "alice", "access", access, "target", target));
    }

    /** The end of a grant for a single key is empty. This must not mean that the grant has no end. */
    @Test
    void aGrantForASingleKeyDoesNotAllowAnOpenEndedRange() throws InterruptedException {
        write(Put.of(bytes("a"), bytes("1")));
        write(Put.of(bytes("b"), bytes("secret")));
        Channel alice = as("alice");
        KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(alice);
        RangeRequest single =
                RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build();
        assertThat(kv.range(single).getCount()).isOne();

        RangeRequest openEnded =
                single.toBuilder().setRangeEnd(copyFromUtf8("\0")).build();
        assertThat(catchThrowableOfType(StatusRuntimeException.class, () -> kv.range(openEnded)))
                .hasMessageContaining("PERMISSION_DENIED");
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(openEnded))
                .build();
        assertThat(catchThrowableOfType(StatusRuntimeException.class, () -> kv.txn(txn)))
                .hasMessageContaining("PERMISSION_DENIED");

        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests = watch(alice, responses);
        WatchRequest.Builder watch = create("a").toBuilder();
        watch.getCreateRequestBuilder().setRangeEnd(openEnded.getRangeEnd());
        requests.onNext(watch.build());
        assertThat(next(responses).getCancelReason()).contains("permission denied");
        requests.onCompleted();
    }

    /** etcd answers with a canceled watcher. */
    @Test
    void aWatchNeedsALogin() throws InterruptedException {
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests = watch(connection.channel(), responses);
        requests.onNext(create("a"));
        WatchResponse rejection = next(responses);
        assertThat(rejection.getCanceled()).isTrue();
        assertThat(rejection.getCancelReason()).contains(LOGIN_NEEDED);
        requests.onCompleted();
    }

    /** The node has accepted the write, because it does not know about the change yet. */
    @Test
    void aWriteIsRejectedIfItsRoleIsRevokedBeforeItTakesEffect() {
        write(new AddRole("writer"));
        write(new GrantPermission("writer", new Permission(Permission.Access.WRITE, bytes("a"), new byte[0])));
        write(new GrantRole("alice", "writer"));
        KVGrpc.KVBlockingStub alice = KVGrpc.newBlockingStub(as("alice"));
        PutRequest put = PutRequest.newBuilder().setKey(copyFromUtf8("a")).build();
        long revision = alice.put(put).getHeader().getRevision();
        etcd.store.missChangesOfUsers();
        write(new RevokeRole("alice", "writer"));
        assertThat(catchThrowableOfType(StatusRuntimeException.class, () -> alice.put(put)))
                .hasMessageContaining("PERMISSION_DENIED");
        assertThat(etcd.store.status().revision()).isEqualTo(revision);
    }

    /** Logs in with a token whose key is in a part of the log that the node has not applied. */
    private Channel aheadOfTheNode() {
        return as("alice", etcd.store::missChangesOfUsers);
    }

    @Test
    void aLaggingNodeCatchesUpBeforeItJudgesAToken() {
        KVGrpc.KVBlockingStub alice = KVGrpc.newBlockingStub(aheadOfTheNode());
        RangeRequest range = RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build();
        write(Put.of(bytes("a"), bytes("1")));

        etcd.store.failWith(RequestException.Kind.NO_LEADER);
        assertThat(catchThrowableOfType(
                        StatusRuntimeException.class,
                        () -> alice.range(
                                range.toBuilder().setSerializable(true).build())))
                .hasMessageContaining("UNAVAILABLE");
        etcd.store.failWith(null);
        assertThat(alice.range(range).getCount()).isOne();
    }

    @Test
    void aLaggingNodeCatchesUpBeforeItDeniesAWatcher() throws InterruptedException {
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests = watch(as("alice"), responses);
        CompletableFuture<ReadView> read = etcd.store.holdNextRead();
        List.of("new", "secret", "a").forEach(key -> requests.onNext(create(key)));
        Await.until(responses::toString, Duration.ofMinutes(1), () -> read.getNumberOfDependents() > 0);

        write(new GrantPermission("reader", new Permission(Permission.Access.READ, bytes("new"), new byte[0])));
        read.complete(etcd.store.read(Consistency.LINEARIZABLE).join());
        assertThat(List.of(next(responses), next(responses), next(responses)))
                .extracting(WatchResponse::getWatchId)
                .containsExactly(0L, -1L, 1L);
        requests.onCompleted();
    }

    @Test
    void aLaggingNodeHashesTheRevisionOfAnotherMember() {
        write(new SwitchAuth(false));
        etcd.store.missLaterChanges();
        write(Put.of(bytes("a"), bytes("1")));
        var request = HashKVRequest.newBuilder().setRevision(2).build();
        var answer = MaintenanceGrpc.newBlockingStub(connection.channel()).hashKV(request);
        assertThat(answer.getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void aStreamWaitsForTheKeyOfItsToken() throws InterruptedException {
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests = watch(aheadOfTheNode(), responses);
        requests.onNext(create("a"));
        assertThat(next(responses).getCancelReason()).isEmpty();
        write(Put.of(bytes("a"), bytes("1")));
        assertThat(next(responses).getEventsCount()).isOne();
        requests.onCompleted();
    }

    @Test
    void aCanceledCallStopsWaitingForTheKeyOfItsToken() throws Exception {
        Channel alice = aheadOfTheNode();
        CompletableFuture<ReadView> read = etcd.store.holdNextRead();
        StreamObserver<WatchRequest> requests = watch(alice, new LinkedBlockingQueue<>());
        // The connection keeps the order, so the stream has arrived when this call ends.
        assertThat(call("etcdserverpb.KV/Put").getDescription()).isEqualTo(LOGIN_NEEDED);
        assertThat(read).isNotDone();

        requests.onError(new IOException("given up"));
        assertThat(read.handle((_, _) -> read.isCancelled()).get(60, TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void aRestoredClusterRejectsOldTokens() {
        KVGrpc.KVBlockingStub alice = KVGrpc.newBlockingStub(as("alice"));
        RangeRequest range = RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build();
        assertThat(alice.range(range).getCount()).isZero();
        etcd.store.reset();
        addUsers();
        assertThat(catchThrowableOfType(StatusRuntimeException.class, () -> alice.range(range)))
                .hasMessageContaining("invalid auth token");
    }

    private static StreamObserver<WatchRequest> watch(Channel channel, BlockingQueue<WatchResponse> responses) {
        return WatchGrpc.newStub(channel).watch(new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse response) {
                responses.add(response);
            }

            @Override
            public void onError(Throwable end) {}

            @Override
            public void onCompleted() {}
        });
    }

    @Test
    void aWatcherEndsWhenItsRoleIsRevoked() throws InterruptedException {
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests = watch(as("alice"), responses);
        requests.onNext(create("z"));
        assertThat(next(responses).getCancelReason())
                .isEqualTo("rpc error: code = PermissionDenied desc = etcdserver: permission denied");
        requests.onNext(create("a"));
        assertThat(next(responses).getCreated()).isTrue();
        write(Put.of(bytes("a"), bytes("1")));
        assertThat(next(responses).getEventsCount()).isOne();
        write(new RevokeRole("alice", "reader"));
        write(Put.of(bytes("a"), bytes("secret")));
        WatchResponse last = next(responses);
        assertThat(last.getCanceled()).isTrue();
        assertThat(last.getEventsCount()).isZero();
        assertThat(last.getCancelReason())
                .isEqualTo("rpc error: code = PermissionDenied desc = etcdserver: permission denied");
        requests.onCompleted();
    }

    private static WatchRequest create(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key)))
                .build();
    }

    private static WatchResponse next(BlockingQueue<WatchResponse> responses) throws InterruptedException {
        WatchResponse response = responses.poll(60, TimeUnit.SECONDS);
        assertThat(response).isNotNull();
        return response;
    }

    /** Sets the password of a user, and returns a channel with a login token of this user. */
    private Channel as(String user) {
        return as(user, () -> {});
    }

    private Channel as(String user, Runnable beforeLogin) {
        write(new SwitchAuth(false));
        AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(connection.channel());
        var _ = auth.userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                .setName(user)
                .setPassword("secret")
                .build());
        write(new SwitchAuth(true));
        beforeLogin.run();
        Metadata metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                auth.authenticate(AuthenticateRequest.newBuilder()
                                .setName(user)
                                .setPassword("secret")
                                .build())
                        .getToken());
        return ClientInterceptors.intercept(connection.channel(), MetadataUtils.newAttachHeadersInterceptor(metadata));
    }
}
