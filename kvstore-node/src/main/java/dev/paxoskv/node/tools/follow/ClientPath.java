package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import io.grpc.Status;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Connects as the clients do, with their address, certificates and login. Each try opens a new connection, because an old one
 * would not show where a balancer sends the next.
 */
record ClientPath(List<URI> addresses, StoreAccess access) {
    /** A node that does not serve a client. */
    record Refusal(Rejection cause, String text) {}

    /** Describes each address at which none of these clusters answers. */
    List<String> problems(Set<Long> clusters, Duration timeout) {
        return Parallel.map(addresses.stream(), address -> problem(address, clusters, timeout)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> problem(URI address, Set<Long> clusters, Duration timeout) {
        try {
            return otherCluster(address, address, clusters, timeout);
        } catch (StoreFailure failure) {
            return Optional.of(failure.withoutAdvice());
        }
    }

    /**
     * Tries the name of each address at each node, as a balancer will after the switch. A single name must work at all nodes.
     * Several may each belong to one node, so each must work somewhere.
     */
    List<Refusal> refusalsAt(List<URI> nodes, long cluster, Duration timeout, Consumer<String> warnings) {
        List<Refusal> found = new ArrayList<>();
        for (URI name : addresses) {
            List<Refusal> failed = refusals(nodes, _ -> name, cluster, timeout);
            if (addresses.size() == 1 || failed.size() == nodes.size()) {
                found.addAll(failed);
            } else {
                failed.forEach(refusal -> warnings.accept(refusal.text()));
            }
        }
        return found;
    }

    /** Tries each node with the scheme and the host name of the address that the function returns for it. */
    List<Refusal> refusals(List<URI> nodes, UnaryOperator<URI> name, long cluster, Duration timeout) {
        return Parallel.map(nodes.stream(), node -> refusal(node, name.apply(node), cluster, timeout)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Refusal> refusal(URI node, URI name, long cluster, Duration timeout) {
        String start = "a client of " + name + " cannot use the node ";
        try {
            Optional<String> other = otherCluster(withScheme(name.getScheme(), node), name, Set.of(cluster), timeout);
            if (other.isEmpty() && GatewayProbe.rejectsHost(node, name, timeout)) {
                return Optional.of(new Refusal(Rejection.GATEWAY, start + node + ". " + Rejection.GATEWAY.advice));
            }
            return other.map(problem -> new Refusal(Rejection.OTHER, start + problem));
        } catch (IOException failure) {
            return Optional.of(new Refusal(
                    Rejection.GATEWAY, start + node + ": its JSON gateway does not answer: " + Causes.of(failure)));
        } catch (StoreFailure failure) {
            Rejection cause = Rejection.of(failure, name, node);
            return Optional.of(new Refusal(cause, start + failure.withoutAdvice() + ". " + cause.advice));
        }
    }

    static URI withScheme(String scheme, URI address) {
        return URI.create(scheme + "://" + address.getRawAuthority());
    }

    /** Logs in and reads at the address, which must have a certificate for the name. Describes an unexpected cluster there. */
    private Optional<String> otherCluster(URI address, URI name, Set<Long> clusters, Duration timeout) {
        try (Store store = new Store(List.of(address), access, name.getRawAuthority())) {
            StoreMember member = store.members().getFirst();
            long id = member.call(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance(), timeout)
                    .getHeader()
                    .getClusterId();
            if (!clusters.contains(id)) {
                return Optional.of(address + " leads to the cluster " + Long.toHexString(id));
            }
            read(member, timeout);
            return Optional.empty();
        }
    }

    /** A read needs a valid login. The user need not have the permission for this key. */
    private static void read(StoreMember member, Duration timeout) {
        try {
            member.call(
                    KVGrpc.getRangeMethod(),
                    RangeRequest.newBuilder()
                            .setKey(Store.ZERO)
                            .setCountOnly(true)
                            .build(),
                    timeout);
        } catch (StoreFailure failure) {
            if (failure.code() != Status.Code.PERMISSION_DENIED) {
                throw failure;
            }
        }
    }
}
