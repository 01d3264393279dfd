package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a principal may do. The state machine decides about commands at their slot of the log, and a {@link ReadView} about
 * reads, both with this class. So both client ports have the same rules, and they are etcd's.
 *
 * <p>Everything is permitted while authentication is disabled. Any thread may call.
 */
public final class Authorization {
    private final AuthState auth;
    private final Principal principal;
    private final LeaseTable leases;

    /** Kept for callers that check many keys, one at a time. */
    private volatile @Nullable UserRights rights;

    Authorization(AuthState auth, Principal principal, LeaseTable leases) {
        this.auth = auth;
        this.principal = principal;
        this.leases = leases;
    }

    /** Returns the permissions of a principal, for checks that do not depend on leases. */
    public static Authorization of(AuthState auth, Principal principal) {
        return new Authorization(auth, principal, new LeaseTable());
    }

    /** Returns the principal of a command in the log. The node's own commands do not contain a principal. */
    static Principal principalOf(Operation operation) {
        return switch (operation) {
            case OnBehalf(Principal principal, Operation _) -> principal;
            case OpenSession _, KeepLeases _, LeaseTime _, AddTokenKey _ -> Principal.NODE;
            case TxnOperation _,
                    Compact _,
                    TokenWrite _,
                    GrantLease _,
                    OpenClientSession _,
                    SessionWrite _,
                    RevokeLease _,
                    AuthOperation _,
                    QuotaOperation _,
                    ClassOperation _,
                    SetFence _,
                    FollowOperation _ -> Principal.ANONYMOUS;
        };
    }

    private boolean isUnrestricted() {
        return !auth.isEnabled() || principal.equals(Principal.NODE);
    }

    /** Why an operation is not permitted; null if it is. */
    @Nullable ErrorCode check(Operation operation) {
        return isUnrestricted() ? null : check(user -> permits(user, operation));
    }

    private @Nullable ErrorCode check(Predicate<UserRights> permission) {
        if (isUnrestricted()) {
            return null;
        }
        if (principal.equals(Principal.ANONYMOUS)) {
            return ErrorCode.USER_NAME_EMPTY;
        }
        User user = auth.user(principal.user());
        boolean certified = principal.credential() == Principal.CERTIFICATE;
        if (!certified && (user == null || user.credential() != principal.credential())) {
            return ErrorCode.INVALID_TOKEN;
        }
        return user != null && permission.test(rightsOf(user)) ? null : ErrorCode.PERMISSION_DENIED;
    }

    private UserRights rightsOf(User user) {
        UserRights known = rights;
        if (known == null) {
            known = new UserRights(auth, user);
            rights = known;
        }
        return known;
    }

    private void require(Predicate<UserRights> permission) {
        ErrorCode rejection = check(permission);
        if (rejection != null) {
            throw new DeniedException(rejection);
        }
    }

    /**
     * Requires the right to an operation.
     *
     * @throws DeniedException if it is not permitted; so do the other methods
     */
    public void require(Operation operation) {
        require(user -> permits(user, operation));
    }

    /** Requires a login, for operations that every user may run. */
    public void requireLogin() {
        require(_ -> true);
    }

    /** Requires an administrator, for operations that change the cluster or concern all of its data. */
    public void requireAdministrator() {
        require(UserRights::isAdministrator);
    }

    /** Why the keys in {@code [from, to)} must not be read; null if they may. {@code to} is null for no end. */
    public @Nullable ErrorCode checkRead(byte[] from, byte @Nullable [] to) {
        return check(user -> user.reads(new KeyRange(from, to)));
    }

    /** Requires the right to read the keys in {@code [from, to)}; {@code to} null for no end. */
    public void requireRead(byte[] from, byte @Nullable [] to) {
        require(user -> user.reads(new KeyRange(from, to)));
    }

    /** The parts of a range that may be read, in order. Requires a login. */
    public List<KeyRange> readable(KeyRange keys) {
        requireLogin();
        User user = isUnrestricted() ? null : auth.user(principal.user());
        return user == null ? List.of(keys) : rightsOf(user).readable(keys);
    }

    /** Whether the keys that are attached to a lease may be read. */
    public boolean readsKeysOf(Lease lease) {
        return check(user -> user.readsKeysOf(lease)) == null;
    }

    /** Whether everything is permitted. */
    public boolean isAdministrator() {
        return check(UserRights::isAdministrator) == null;
    }

    /** Requires the right to read the keys that are attached to leases. */
    public void requireRead(Collection<Lease> some) {
        require(user -> some.stream().allMatch(user::readsKeysOf));
    }

    /** Users may see themselves. */
    public void requireSightOfUser(String name) {
        require(user -> sees(user, name));
    }

    /** Returns an author, or the hidden one for a user who must not be seen. */
    public Author visible(Author author) {
        String name = author.user();
        return name == null || check(user -> sees(user, name)) == null ? author : Author.HIDDEN;
    }

    private static boolean sees(UserRights user, String name) {
        return user.isAdministrator() || user.isUser(name);
    }

    /** Users may see the roles that they have. */
    public void requireSightOfRole(String name) {
        require(user -> user.isAdministrator() || user.hasRole(name));
    }

    private boolean permits(UserRights user, Operation operation) {
        return switch (operation) {
            case Put put ->
                user.writes(single(put.key()))
                        && (!put.prevKv() || user.reads(single(put.key())))
                        && (put.lease() == 0 || writesKeysOf(user, put.lease()));
            case DeleteRange delete -> {
                KeyRange keys = KeyRange.of(delete.key(), delete.rangeEnd());
                yield user.writes(keys) && (!delete.prevKv() || user.reads(keys));
            }
            case Range range -> user.reads(KeyRange.of(range.key(), range.rangeEnd()));
            case Txn txn ->
                txn.compare().stream().allMatch(compare -> user.reads(KeyRange.of(compare.key(), compare.rangeEnd())))
                        && permitsAll(user, txn.success())
                        && permitsAll(user, txn.failure());
            case TokenWrite write -> user.writes(single(write.key()));
            case GrantLease _, OpenClientSession _ -> true;
            case SessionWrite attempt -> permits(user, attempt.write());
            case RevokeLease(long id) -> writesKeysOf(user, id);
            case KeepLeases(List<Long> ids) -> ids.stream().allMatch(id -> writesKeysOf(user, id));
            case Compact _, AuthOperation _, QuotaOperation _, ClassOperation _, SetFence _, FollowOperation _ ->
                user.isAdministrator();
            case OnBehalf(Principal _, Operation inner) -> permits(user, inner);
            case OpenSession _, LeaseTime _ -> false; // only nodes do this
        };
    }

    /** Both branches: which one runs must not tell what a key holds. */
    private boolean permitsAll(UserRights user, List<TxnOperation> branch) {
        return branch.stream().allMatch(operation -> permits(user, operation));
    }

    /** A lease decides about the life of its keys. One that does not exist is for the operation to reject. */
    private boolean writesKeysOf(UserRights user, long id) {
        Lease lease = leases.find(id);
        return lease == null || user.writesKeysOf(lease);
    }

    private static KeyRange single(byte[] key) {
        return new KeyRange(key, Keys.successor(key));
    }
}
