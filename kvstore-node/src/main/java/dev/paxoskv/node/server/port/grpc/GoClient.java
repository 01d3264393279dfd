package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.Set;

/**
 * What etcd's Go client repeats. It spreads its calls over all members, and sends a repeated call to the next one.
 *
 * <p>The client repeats a write only after an error that proves that nothing was done, and it recognizes such errors by their
 * text. Other clients do not know that text, and keep getting etcd's usual one.
 */
final class GoClient {
    /** etcd's Go client sends this header with each call. */
    private static final Metadata.Key<String> CLIENT_VERSION =
            Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER);

    private static final Status REPEATABLE = Status.UNAVAILABLE.withDescription("there is no connection available");

    static final String KEEP_ALIVE = "etcdserverpb.Lease/LeaseKeepAlive";

    private static final Set<String> WRITES = Set.of(
            "etcdserverpb.KV/Put", "etcdserverpb.KV/DeleteRange", "etcdserverpb.KV/Txn", "etcdserverpb.KV/Compact");

    /** The calls that the client repeats, or resumes, after any UNAVAILABLE. */
    private static final Set<String> OTHERS = Set.of(
            "etcdserverpb.KV/Range",
            "etcdserverpb.Watch/Watch",
            "etcdserverpb.Lease/LeaseGrant",
            "etcdserverpb.Lease/LeaseRevoke",
            "etcdserverpb.Lease/LeaseTimeToLive",
            "etcdserverpb.Lease/LeaseLeases",
            KEEP_ALIVE,
            "etcdserverpb.Cluster/MemberList",
            "etcdserverpb.Auth/Authenticate");

    private GoClient() {}

    /** Whether the client repeats this call if it is {@linkplain #isSentBack sent back}. */
    static boolean repeats(MethodDescriptor<?, ?> method, Metadata headers) {
        String name = method.getFullMethodName();
        return headers.containsKey(CLIENT_VERSION) && (WRITES.contains(name) || OTHERS.contains(name));
    }

    /** Whether a status says that this node does not serve, and that the call has had no effect. */
    static boolean isSentBack(Status status) {
        return Objects.equals(status.getDescription(), EtcdErrors.NOT_SERVING.getDescription());
    }

    /** Returns the status that makes the client repeat a call. */
    static Status sendBack(MethodDescriptor<?, ?> method) {
        return WRITES.contains(method.getFullMethodName()) ? REPEATABLE : EtcdErrors.NOT_SERVING;
    }
}
