package dev.paxoskv.operator.users;

import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.admin.NodeUsers;
import dev.paxoskv.operator.admin.NodeUsers.UserChange;
import dev.paxoskv.operator.admin.NodeUsers.UserTable;
import dev.paxoskv.operator.api.v1alpha1.AuthSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PermissionSpec;
import dev.paxoskv.operator.api.v1alpha1.RoleSpec;
import dev.paxoskv.operator.api.v1alpha1.UserSpec;
import dev.paxoskv.operator.dependent.ForeignObjectException;
import dev.paxoskv.operator.tls.ClientSecret;
import dev.paxoskv.operator.tls.TlsState;
import dev.paxoskv.operator.users.UserPlan.DesiredUser;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code spec.auth} to the members, or the {@link DefaultLogin} if it lists no users. It compares all users only if
 * the spec, a password or the cluster has changed since the last comparison.
 */
@Singleton
public final class UserKeeper {

    private static final String PASSWORD = "password";
    private static final String UNREADABLE = "cannot read the users of the cluster";

    /** The maximum number of remembered clusters. The users of other clusters are compared again. */
    private static final int MAX_REMEMBERED = 10_000;

    private final KubernetesClient client;
    private final NodeUsers members;

    /** The last applied state, by the UID of the resource. */
    private final Map<String, Applied> applied = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Applied> eldest) {
            return size() > MAX_REMEMBERED;
        }
    });

    /**
     * The state after a comparison.
     *
     * @param plan a digest, because plans contain passwords
     * @param revision the revision of the users in the cluster
     */
    private record Applied(String plan, String revision) {}

    /** The outcome. */
    public sealed interface Result {

        /** Clients need no login, or no member is ready. */
        record Unwanted() implements Result {}

        /**
         * The cluster has the desired users.
         *
         * @param enabled whether clients must log in
         * @param listed whether the users are those of the spec
         */
        record Done(boolean enabled, boolean listed) implements Result {}

        /** The cluster has users of its own, for example from a backup. The operator does not change them. */
        record Kept() implements Result {}

        /** The text says why, and what to do. */
        record Failed(String text) implements Result {}
    }

    @Inject
    public UserKeeper(KubernetesClient client, NodeAdmin admin) {
        this.client = client;
        this.members = admin.users();
    }

    /**
     * Changes users and roles that differ from the spec.
     *
     * @param tls issues the certificate of the default user
     * @param member a ready member; empty if the operator reaches none
     */
    public Result keep(PaxosKVCluster cluster, TlsState tls, Optional<NodeAddress> member) {
        AuthSpec spec = cluster.getSpec().auth();
        if (member.isEmpty() || (spec == null && !DefaultLogin.isRequired(cluster, tls.mode()))) {
            return new Result.Unwanted();
        }
        if (member.get().trust() == null) {
            return new Result.Failed("users need TLS: set spec.tls.mode");
        }
        try {
            return spec == null || (spec.users() == null && spec.roles() == null)
                    ? applyDefault(cluster, tls, member.get())
                    : apply(cluster, plan(cluster, spec), member.get());
        } catch (KubernetesClientException e) {
            return new Result.Failed(Rejection.text(e));
        } catch (MissingPasswordException | ForeignObjectException e) {
            return new Result.Failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Whether the members require a login now, even if the operator did not enable it. Empty if no member answers.
     *
     * @param result the outcome of {@link #keep} in this reconciliation
     */
    public Optional<Boolean> isLoginRequired(Result result, Optional<NodeAddress> member) {
        return result instanceof Result.Done done ? Optional.of(done.enabled()) : member.flatMap(members::isEnabled);
    }

    /** Creates the Secret first, so that a repeated attempt uses the same password. */
    private Result applyDefault(PaxosKVCluster cluster, TlsState tls, NodeAddress member) {
        AuthSpec spec = cluster.getSpec().auth();
        ClientSecret secret = tls.clients();
        if (secret == null) {
            return new Result.Failed("cannot issue a certificate for clients: see the condition Encrypted");
        }
        Optional<String> password = secret.password();
        if (password.isEmpty() && spec == null) {
            Optional<UserTable> now = members.read(member);
            if (now.isEmpty()) {
                return new Result.Failed(UNREADABLE);
            }
            if (DefaultLogin.hasOtherUsers(now.get())) {
                return new Result.Kept();
            }
        }
        boolean enabled = spec == null || isEnabled(spec);
        return apply(cluster, DefaultLogin.plan(enabled, password.orElseGet(secret::create)), member);
    }

    private static boolean isEnabled(AuthSpec spec) {
        return !Boolean.FALSE.equals(spec.enabled());
    }

    private Result apply(PaxosKVCluster cluster, UserPlan plan, NodeAddress member) {
        String uid = cluster.getMetadata().getUid();
        Optional<String> revision = members.revision(member);
        if (revision.isPresent() && new Applied(digest(plan), revision.get()).equals(applied.get(uid))) {
            return new Result.Done(plan.enabled(), plan.exclusive());
        }
        Optional<UserTable> now = members.read(member);
        if (now.isEmpty()) {
            return new Result.Failed(UNREADABLE);
        }
        Optional<List<UserChange>> passwords = newPasswords(plan, now.get(), member);
        if (passwords.isEmpty()) {
            return new Result.Failed("cannot check the passwords of the users: the member does not answer");
        }
        List<UserChange> changes = new ArrayList<>(passwords.get());
        changes.addAll(plan.changes(now.get()));
        for (UserChange change : changes) {
            NodeAdmin.Reply reply = members.change(member, change);
            if (!reply.done()) {
                return new Result.Failed("cannot change the users of the cluster: " + reply.text());
            }
        }
        members.revision(member).ifPresent(next -> applied.put(uid, new Applied(digest(plan), next)));
        return new Result.Done(plan.enabled(), plan.exclusive());
    }

    /**
     * A new password ends all logins of the user, so only a wrong password is replaced. Empty if the member does not say
     * whether a password is wrong.
     */
    private Optional<List<UserChange>> newPasswords(UserPlan plan, UserTable now, NodeAddress member) {
        List<UserChange> changes = new ArrayList<>();
        for (Map.Entry<String, DesiredUser> user : plan.users().entrySet()) {
            String name = user.getKey();
            UserInfo held = now.users().get(name);
            String password = user.getValue().password().orElse(null);
            if (held == null || !held.hasPassword() || password == null) {
                continue;
            }
            Optional<Boolean> accepted = now.enabled() ? members.accepts(member, name, password) : Optional.of(false);
            if (accepted.isEmpty()) {
                return Optional.empty();
            }
            if (!accepted.get()) {
                changes.add(new UserChange.ChangePassword(name, password));
            }
        }
        return Optional.of(changes);
    }

    private UserPlan plan(PaxosKVCluster cluster, AuthSpec spec) throws MissingPasswordException {
        Map<String, Set<Permission>> roles = new HashMap<>();
        for (RoleSpec role : orEmpty(spec.roles())) {
            Set<Permission> permissions = new HashSet<>();
            orEmpty(role.permissions()).forEach(permission -> permissions.add(permission(permission)));
            roles.put(role.name(), permissions);
        }
        Map<String, DesiredUser> users = new HashMap<>();
        for (UserSpec user : orEmpty(spec.users())) {
            users.put(user.name(), new DesiredUser(password(cluster, user), Set.copyOf(orEmpty(user.roles()))));
        }
        return new UserPlan(isEnabled(spec), true, users, roles);
    }

    private static Permission permission(PermissionSpec spec) {
        String access = spec.access().name().toLowerCase(Locale.ROOT);
        return spec.key() != null
                ? KeyAccess.ofKey(access, spec.key())
                : KeyAccess.ofPrefix(access, Objects.requireNonNullElse(spec.prefix(), ""));
    }

    private Optional<String> password(PaxosKVCluster cluster, UserSpec user) throws MissingPasswordException {
        if (user.passwordSecret() == null) {
            return Optional.empty();
        }
        Secret secret = client.secrets()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(user.passwordSecret())
                .get();
        String encoded = secret == null || secret.getData() == null
                ? null
                : secret.getData().get(PASSWORD);
        if (encoded == null || encoded.isEmpty()) {
            throw new MissingPasswordException("Secret " + user.passwordSecret() + " has no key " + PASSWORD
                    + ", which the user " + user.name() + " needs");
        }
        return Optional.of(new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    private static String digest(UserPlan plan) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(plan.toString().getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    /** A user cannot be created yet. */
    private static final class MissingPasswordException extends Exception {
        private static final long serialVersionUID = 1;

        MissingPasswordException(String text) {
            super(text);
        }
    }
}
