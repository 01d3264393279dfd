package dev.paxoskv.node.follow;

import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.node.etcdclient.Store;
import dev.paxoskv.node.etcdclient.StoreAccess;
import dev.paxoskv.node.etcdclient.StoreFailure;
import dev.paxoskv.node.etcdclient.StoreMember;
import io.grpc.Status;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Connects as the clients do, with their address, certificates and login. Each try opens a new connection, because an old one
 * would not show where a balancer sends the next.
 */
record ClientPath(List<URI> addresses, StoreAccess access) {
    /** Describes each address at which none of these clusters answers. */
    List<String> problems(Set<Long> clusters, Duration timeout) {
        return Parallel.map(addresses.stream(), address -> problem(address, address, clusters, timeout)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Tries the name of each address at each node, as a balancer will after the switch. A single name must work at all nodes.
     * Several may each belong to one node, so each must work somewhere.
     */
    List<String> problemsAt(List<URI> nodes, long cluster, Duration timeout, Consumer<String> warnings) {
        List<String> found = new ArrayList<>();
        for (URI name : addresses) {
            List<String> failed = Parallel.map(
                            nodes.stream(),
                            node -> problem(
                                    URI.create(name.getScheme() + "://" + node.getRawAuthority()),
                                    name,
                                    Set.of(cluster),
                                    timeout))
                    .stream()
                    .flatMap(Optional::stream)
                    .map(problem -> "a client of " + name + " cannot use the node " + problem)
                    .toList();
            failed.forEach(addresses.size() == 1 || failed.size() == nodes.size() ? found::add : warnings);
        }
        return found;
    }

    private Optional<String> problem(URI address, URI name, Set<Long> clusters, Duration timeout) {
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
        } catch (StoreFailure failure) {
            return Optional.of(failure.withoutAdvice());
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
