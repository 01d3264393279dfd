package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Status;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares how etcd and the nodes treat a client without a certificate and without a login.
 *
 * @param etcd the weakest barrier of its members
 */
record Strangers(Barrier etcd, List<Tried> nodes) {
    /** What stops a stranger, from the weakest to the strongest. */
    enum Barrier {
        NONE,
        LOGIN,
        CERTIFICATE,
        /** A node that requires a login while authentication is disabled. It stops all clients but root. */
        ROOT_ONLY,
        UNKNOWN
    }

    record Tried(URI address, Barrier barrier) {}

    /** Tries one read at each address. */
    static Strangers tryAt(Stream<URI> etcd, Stream<URI> nodes, Duration timeout) {
        Barrier weakest = Parallel.map(etcd, address -> barrierAt(address, timeout)).stream()
                .min(Comparator.naturalOrder())
                .orElse(Barrier.UNKNOWN);
        return new Strangers(weakest, Parallel.map(nodes, address -> new Tried(address, barrierAt(address, timeout))));
    }

    /** etcd rejects a missing certificate in the handshake, which the client may see only as a closed connection. */
    private static Barrier barrierAt(URI address, Duration timeout) {
        try (Store store = new Store(List.of(address), StoreAccess.ofStranger(timeout))) {
            var _ = store.call(
                    KVGrpc.getRangeMethod(),
                    RangeRequest.newBuilder()
                            .setKey(Store.ZERO)
                            .setCountOnly(true)
                            .setSerializable(true)
                            .build());
            return Barrier.NONE;
        } catch (StoreFailure failure) {
            if (failure.says("user name is empty")) {
                return Barrier.LOGIN;
            }
            if (failure.says("serves only the certificate of root")) {
                return Barrier.ROOT_ONLY;
            }
            return failure.code() == Status.Code.DEADLINE_EXCEEDED || failure.says("etcdserver:")
                    ? Barrier.UNKNOWN
                    : Barrier.CERTIFICATE;
        }
    }

    /** Describes the nodes that admit a client which etcd refuses, or that may do so. */
    List<String> openings() {
        return nodes.stream()
                .filter(node -> node.barrier() == Barrier.UNKNOWN
                        ? etcd != Barrier.NONE
                        : node.barrier().compareTo(etcd) < 0 && node.barrier().compareTo(Barrier.CERTIFICATE) < 0)
                .map(this::opening)
                .toList();
    }

    private String opening(Tried node) {
        if (etcd == Barrier.UNKNOWN || node.barrier() == Barrier.UNKNOWN) {
            return "cannot check that " + node.address() + " refuses the clients that etcd refuses, because a store has"
                    + " not answered a read without credentials. Repeat the command";
        }
        return etcd == Barrier.LOGIN
                ? "etcd requires a login, but " + node.address() + " does not. Wait until it has copied etcd's users"
                : "etcd requires a client certificate, but " + node.address() + " does not."
                        + " Start the nodes with TLS and --client-cert-auth";
    }

    /** Describes the nodes that serve the certificate of root, which this command may have, but no other client of etcd. */
    List<String> closures() {
        return nodes.stream()
                .filter(node -> node.barrier() == Barrier.ROOT_ONLY)
                .map(node ->
                        node.address() + " serves only the certificate of root, because authentication is disabled."
                                + (etcd == Barrier.NONE
                                        ? " To admit all clients as etcd does, start the nodes with PAXOSKV_LOGIN_REQUIRED=false"
                                        : " To admit etcd's clients, start the nodes with --client-cert-auth, and without"
                                                + " login.required"))
                .toList();
    }
}
