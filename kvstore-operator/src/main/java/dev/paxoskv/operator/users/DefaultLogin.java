package dev.paxoskv.operator.users;

import dev.paxoskv.operator.admin.NodeUsers.UserTable;
import dev.paxoskv.operator.api.v1alpha1.FollowSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.tls.ClientSecret;
import dev.paxoskv.operator.users.UserPlan.DesiredUser;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The login for clusters whose spec lists no users: one user for all applications, which can read and write all keys. */
public final class DefaultLogin {

    /** The role of the user. It also shows that the operator created the user, for example in a restored backup. */
    private static final String ROLE = "all-keys";

    private DefaultLogin() {}

    /**
     * Whether clients must log in while the spec has no {@code auth}. This is the default for new clusters with TLS. The
     * status keeps the decision when the cluster is formed, so older clusters, whose clients do not log in, stay as they
     * are. The copy of an etcd has the logins of that etcd.
     */
    public static boolean isRequired(PaxosKVCluster cluster, TlsSpec.Mode tls) {
        PaxosKVClusterStatus status = cluster.getStatus();
        boolean formed = status != null && status.clusterId() != null;
        return formed
                ? Boolean.TRUE.equals(status.loginByDefault())
                : tls != TlsSpec.Mode.Disabled && FollowSpec.of(cluster).isEmpty();
    }

    static UserPlan plan(String password) {
        return new UserPlan(
                false,
                Map.of(ClientSecret.USER, new DesiredUser(Optional.of(password), Set.of(ROLE), null)),
                Map.of(ROLE, Set.of(KeyAccess.ofPrefix("readwrite", ""))));
    }

    /** Whether the cluster has users, but not those of this class. */
    static boolean hasOtherUsers(UserTable now) {
        return !now.roles().containsKey(ROLE)
                && now.users().keySet().stream().anyMatch(user -> !user.equals(UserPlan.ROOT));
    }
}
