package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthStatusRequest;
import dev.paxoskv.etcd.AuthStatusResponse;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Account;
import dev.paxoskv.node.statemachine.command.FollowOperation.AuthVersion;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Copies etcd's users and roles when they change. That takes a snapshot, because nothing else has the password hashes. */
final class UserCopy {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long OPTIONAL_RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Source source;
    private final Target target;
    private final SourceSnapshots snapshots;
    private final Consumer<String> log;

    private long nextOptional = System.nanoTime();

    UserCopy(Source source, Target target, SourceSnapshots snapshots, Consumer<String> log) {
        this.source = source;
        this.target = target;
        this.snapshots = snapshots;
        this.log = log;
    }

    static AuthVersion version(Store store) {
        AuthStatusResponse status = store.call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
        return new AuthVersion(Math.max(1, status.getAuthRevision()), status.getEnabled());
    }

    /**
     * Returns when the cluster may get the revisions that etcd had before the call: it has etcd's users, or etcd lets everybody
     * read. Used by one thread.
     */
    void catchUp(Stage stage) {
        AuthVersion wanted = version(source.store());
        if (!lacks(wanted)) {
            return;
        }
        if (!stage.isFollowing()) {
            throw new FollowException(
                    Kind.CONFLICT, "etcd's users, roles or authentication have changed during the cut-over");
        }
        if (wanted.enabled()) {
            copy(wanted);
        } else if ((!snapshots.isResting() || snapshots.users().revision() >= wanted.revision())
                && System.nanoTime() - nextOptional >= 0) {
            try {
                copy(wanted);
            } catch (FollowException | StoreFailure failure) {
                nextOptional = System.nanoTime() + OPTIONAL_RETRY_NANOS;
                log.accept("cannot copy etcd's users: " + failure.getMessage());
            }
        }
    }

    private boolean lacks(AuthVersion wanted) {
        return wanted.isAfter(version(target.store()));
    }

    private void copy(AuthVersion wanted) {
        do {
            ReplaceUsers downloaded = request(source.clusterId(), snapshots.users());
            if (lacks(downloaded.version())) {
                target.replaceUsers(downloaded);
                log.accept("copied " + downloaded.users().size() + " users and "
                        + downloaded.roles().size() + " roles");

            } else if (snapshots.isResting()) {
                TimeLimit.sleep(POLL);
            } else {
                download(wanted);
            }
        } while (lacks(wanted));
    }

    private void download(AuthVersion wanted) {
        log.accept("etcd's users have changed; reading them from a snapshot");
        try (EtcdSnapshot _ = snapshots.download()) {
            ReplaceUsers found = request(source.clusterId(), snapshots.users());
            if (wanted.isAfter(found.version())) {
                throw new FollowException(
                        Kind.FAILED,
                        "etcd's snapshot has older users than etcd reports. Compare 'etcdctl auth status' of its members");
            }

        } catch (IOException | SnapshotException e) {
            throw SourceSnapshots.failure(e);
        }
    }

    static ReplaceUsers request(long source, AuthState auth) {
        SortedMap<String, List<Permission>> roles = new TreeMap<>();
        auth.roles().forEach((name, role) -> roles.put(name, role.permissions()));
        SortedMap<String, Account> users = new TreeMap<>();
        auth.users().forEach((name, user) -> users.put(name, new Account(user.password(), List.copyOf(user.roles()))));
        return new ReplaceUsers(source, new AuthVersion(auth.revision(), auth.isEnabled()), roles, users);
    }
}
