package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import com.google.gson.JsonObject;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** etcd's JSON gateway: each method of the gRPC services under a path of its own. {@code RangeStream} has none, as in etcd. */
final class Gateway {
    private static final Map<String, String> METHODS = Map.ofEntries(
            entry("kv/range", "etcdserverpb.KV/Range"),
            entry("kv/put", "etcdserverpb.KV/Put"),
            entry("kv/deleterange", "etcdserverpb.KV/DeleteRange"),
            entry("kv/txn", "etcdserverpb.KV/Txn"),
            entry("kv/compaction", "etcdserverpb.KV/Compact"),
            entry("watch", "etcdserverpb.Watch/Watch"),
            entry("lease/grant", "etcdserverpb.Lease/LeaseGrant"),
            entry("lease/revoke", "etcdserverpb.Lease/LeaseRevoke"),
            entry("kv/lease/revoke", "etcdserverpb.Lease/LeaseRevoke"),
            entry("lease/keepalive", "etcdserverpb.Lease/LeaseKeepAlive"),
            entry("lease/timetolive", "etcdserverpb.Lease/LeaseTimeToLive"),
            entry("kv/lease/timetolive", "etcdserverpb.Lease/LeaseTimeToLive"),
            entry("lease/leases", "etcdserverpb.Lease/LeaseLeases"),
            entry("kv/lease/leases", "etcdserverpb.Lease/LeaseLeases"),
            entry("lock/lock", "v3lockpb.Lock/Lock"),
            entry("lock/unlock", "v3lockpb.Lock/Unlock"),
            entry("election/campaign", "v3electionpb.Election/Campaign"),
            entry("election/proclaim", "v3electionpb.Election/Proclaim"),
            entry("election/leader", "v3electionpb.Election/Leader"),
            entry("election/observe", "v3electionpb.Election/Observe"),
            entry("election/resign", "v3electionpb.Election/Resign"),
            entry("cluster/member/add", "etcdserverpb.Cluster/MemberAdd"),
            entry("cluster/member/remove", "etcdserverpb.Cluster/MemberRemove"),
            entry("cluster/member/update", "etcdserverpb.Cluster/MemberUpdate"),
            entry("cluster/member/list", "etcdserverpb.Cluster/MemberList"),
            entry("cluster/member/promote", "etcdserverpb.Cluster/MemberPromote"),
            entry("maintenance/alarm", "etcdserverpb.Maintenance/Alarm"),
            entry("maintenance/status", "etcdserverpb.Maintenance/Status"),
            entry("maintenance/defragment", "etcdserverpb.Maintenance/Defragment"),
            entry("maintenance/hash", "etcdserverpb.Maintenance/Hash"),
            entry("maintenance/hashkv", "etcdserverpb.Maintenance/HashKV"),
            entry("maintenance/snapshot", "etcdserverpb.Maintenance/Snapshot"),
            entry("maintenance/transfer-leadership", "etcdserverpb.Maintenance/MoveLeader"),
            entry("maintenance/downgrade", "etcdserverpb.Maintenance/Downgrade"),
            entry("auth/enable", "etcdserverpb.Auth/AuthEnable"),
            entry("auth/disable", "etcdserverpb.Auth/AuthDisable"),
            entry("auth/status", "etcdserverpb.Auth/AuthStatus"),
            entry("auth/authenticate", "etcdserverpb.Auth/Authenticate"),
            entry("auth/user/add", "etcdserverpb.Auth/UserAdd"),
            entry("auth/user/get", "etcdserverpb.Auth/UserGet"),
            entry("auth/user/list", "etcdserverpb.Auth/UserList"),
            entry("auth/user/delete", "etcdserverpb.Auth/UserDelete"),
            entry("auth/user/changepw", "etcdserverpb.Auth/UserChangePassword"),
            entry("auth/user/grant", "etcdserverpb.Auth/UserGrantRole"),
            entry("auth/user/revoke", "etcdserverpb.Auth/UserRevokeRole"),
            entry("auth/role/add", "etcdserverpb.Auth/RoleAdd"),
            entry("auth/role/get", "etcdserverpb.Auth/RoleGet"),
            entry("auth/role/list", "etcdserverpb.Auth/RoleList"),
            entry("auth/role/delete", "etcdserverpb.Auth/RoleDelete"),
            entry("auth/role/grant", "etcdserverpb.Auth/RoleGrantPermission"),
            entry("auth/role/revoke", "etcdserverpb.Auth/RoleRevokePermission"));

    private final List<ServerServiceDefinition> services;
    private final HttpLimits limits;

    /** Created with the first request, to keep the start of a node fast. */
    private final Map<String, ServerMethodDefinition<Object, Object>> routes = new ConcurrentHashMap<>();

    Gateway(List<ServerServiceDefinition> services, HttpLimits limits) {
        this.services = services;
        this.limits = limits;
    }

    @SuppressWarnings("unchecked") // the messages come from the marshallers of the method
    private @Nullable ServerMethodDefinition<Object, Object> route(String path) {
        String name = METHODS.get(path);
        return services.stream()
                .map(service -> service.getMethod(String.valueOf(name)))
                .filter(Objects::nonNull)
                .findFirst()
                .map(method -> (ServerMethodDefinition<Object, Object>) method)
                .orElse(null);
    }

    /** Calls the method of a path. */
    void answer(String path, byte[] body, CallHeaders headers, GatewayAnswer answer) {
        GatewayCall call = call(path, headers, answer);
        if (call != null) {
            call.start(body, null);
        }
    }

    /** Returns a call that has not started. If the path has no method, sends an error and returns null. */
    @Nullable GatewayCall call(String path, CallHeaders headers, GatewayAnswer answer) {
        ServerMethodDefinition<Object, Object> method = routes.computeIfAbsent(path, this::route);
        if (method != null) {
            return new GatewayCall(method, limits, headers, answer);
        }
        if (METHODS.containsKey(path)) {
            reject(answer, Status.UNIMPLEMENTED.withDescription("unknown method " + METHODS.get(path)));
        } else {
            reject(answer, Status.NOT_FOUND.withDescription("Not Found"));
        }
        return null;
    }

    static void reject(GatewayAnswer answer, Status status) {
        answer.send(httpStatus(status), HttpAnswer.JSON, json(status).toString().getBytes(UTF_8));
    }

    static void rejectStream(GatewayAnswer answer, Status status) {
        JsonObject error = new JsonObject();
        error.add("error", json(status));
        answer.send(httpStatus(status), HttpAnswer.JSON, error.toString().getBytes(UTF_8));
    }

    /** An error that ends a stream also has the fields of older gateways, because APISIX fails without {@code http_code}. */
    static JsonObject jsonInStream(Status status) {
        JsonObject json = json(status);
        json.addProperty("grpc_code", status.getCode().value());
        json.addProperty("http_code", httpStatus(status));
        json.addProperty(
                "http_status", HttpResponseStatus.valueOf(httpStatus(status)).reasonPhrase());
        return json;
    }

    private static JsonObject json(Status status) {
        JsonObject json = new JsonObject();
        json.addProperty("code", status.getCode().value());
        json.addProperty("message", String.valueOf(status.getDescription()));
        return json;
    }

    private static int httpStatus(Status status) {
        return switch (status.getCode()) {
            case OK -> 200;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case CANCELLED -> 499;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
        };
    }
}
