package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthRoleGetRequest;
import dev.paxoskv.etcd.AuthRoleListRequest;
import dev.paxoskv.etcd.AuthStatusRequest;
import dev.paxoskv.etcd.AuthUserGetRequest;
import dev.paxoskv.etcd.AuthUserListRequest;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseLeasesRequest;
import dev.paxoskv.etcd.LeaseStatus;
import dev.paxoskv.etcd.LeaseTimeToLiveRequest;
import dev.paxoskv.etcd.Permission;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.etcd.Store;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a store has only in its current state, and not at a revision. No API returns passwords.
 *
 * @param leases the granted TTL of each lease
 * @param users the roles of each user
 */
record Unversioned(
        Map<Long, Long> leases,
        Map<String, Set<String>> users,
        Map<String, Set<Permission>> roles,
        boolean needsLogin) {

    static Unversioned read(Store store) {
        boolean needsLogin = store.call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance())
                .getEnabled();
        return new Unversioned(readLeases(store), readUsers(store), readRoles(store), needsLogin);
    }

    private static Map<Long, Long> readLeases(Store store) {
        Map<Long, Long> leases = new TreeMap<>();
        var all = store.call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
        for (LeaseStatus lease : all.getLeasesList()) {
            var request =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build();
            long ttl = store.call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getGrantedTTL();
            if (ttl > 0) {
                leases.put(lease.getID(), ttl);
            }
        }
        return leases;
    }

    private static Map<String, Set<String>> readUsers(Store store) {
        Map<String, Set<String>> users = new TreeMap<>();
        var all = store.call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
        for (String name : all.getUsersList()) {
            var request = AuthUserGetRequest.newBuilder().setName(name).build();
            users.put(
                    name,
                    new TreeSet<>(
                            store.call(AuthGrpc.getUserGetMethod(), request).getRolesList()));
        }
        return users;
    }

    private static Map<String, Set<Permission>> readRoles(Store store) {
        Map<String, Set<Permission>> roles = new TreeMap<>();
        var all = store.call(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance());
        for (String name : all.getRolesList()) {
            var request = AuthRoleGetRequest.newBuilder().setRole(name).build();
            roles.put(
                    name,
                    Set.copyOf(store.call(AuthGrpc.getRoleGetMethod(), request).getPermList()));
        }
        roles.remove("root"); // it allows everything, also where nobody has added it
        return roles;
    }

    void compareWith(Unversioned target, Mismatches found) {
        if (needsLogin != target.needsLogin) {
            found.add("authentication: enabled only in " + (needsLogin ? "the source" : "this cluster"));
        }
        found.compare(
                users,
                target.users,
                name -> "user " + Visible.stored(name),
                (theirs, ours) -> Visible.stored("roles " + Mismatches.both(theirs, ours)));
        found.compare(roles, target.roles, name -> "role " + Visible.stored(name), (_, _) -> "the permissions differ");
        found.compare(
                leases,
                target.leases,
                id -> "lease " + Long.toHexString(id),
                (theirs, ours) -> "TTL " + Mismatches.both(theirs, ours));
    }
}
