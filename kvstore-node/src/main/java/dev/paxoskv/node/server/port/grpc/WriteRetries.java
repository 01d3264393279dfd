package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.Set;

/**
 * Makes etcd's Go client repeat a write that this node has rejected because it does not serve, for example while it receives a
 * snapshot. That client spreads its calls over all members, so otherwise a share of its writes would fail.
 *
 * <p>The client repeats a write only after an error that proves that nothing was done, and it recognizes such errors by their
 * text. Other clients do not know that text, and keep getting etcd's usual one.
 */
final class WriteRetries {
    /** etcd's Go client sends this header with each call. */
    private static final Metadata.Key<String> CLIENT_VERSION =
            Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER);

    private static final Status REPEATABLE = Status.UNAVAILABLE.withDescription("there is no connection available");

    private static final Set<String> WRITES = Set.of(
            KVGrpc.getPutMethod().getFullMethodName(),
            KVGrpc.getDeleteRangeMethod().getFullMethodName(),
            KVGrpc.getTxnMethod().getFullMethodName(),
            KVGrpc.getCompactMethod().getFullMethodName());

    private WriteRetries() {}

    /** Whether the call is a write of etcd's Go client. */
    static boolean applyTo(MethodDescriptor<?, ?> method, Metadata headers) {
        return WRITES.contains(method.getFullMethodName()) && isGoClient(headers);
    }

    static boolean isGoClient(Metadata headers) {
        return headers.containsKey(CLIENT_VERSION);
    }

    /** Returns the status with which such a call ends. */
    static Status translate(Status status) {
        return Objects.equals(status.getDescription(), EtcdErrors.NOT_SERVING.getDescription()) ? REPEATABLE : status;
    }
}
