package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.Denial.Access;
import dev.paxoskv.node.statemachine.command.Denial.Target;
import dev.paxoskv.node.statemachine.command.Denial.Whole;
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
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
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

    /** Finds the first permission that a user lacks. */
    private interface Need {
        @Nullable Denial unmetBy(UserRights user);
    }

    /** Why an operation is not permitted; null if it is. */
    @Nullable ErrorCode check(Operation operation) {
        return isUnrestricted() ? null : checkNeed(user -> unmet(user, operation));
    }

    /** Returns the reply to an operation that has failed its checks, with the permission that it lacks. */
    Failure failure(Operation operation, ErrorCode error, long revision) {
        Denial denial = error == ErrorCode.PERMISSION_DENIED ? denial(user -> unmet(user, operation)) : null;
        return new Failure(error, revision, denial);
    }

    private @Nullable ErrorCode checkNeed(Need need) {
        ErrorCode login = checkLogin();
        return login != null || denial(need) == null ? login : ErrorCode.PERMISSION_DENIED;
    }

    private @Nullable ErrorCode checkLogin() {
        if (isUnrestricted()) {
            return null;
        }
        if (principal.equals(Principal.ANONYMOUS)) {
            return ErrorCode.USER_NAME_EMPTY;
        }
        User user = auth.user(principal.user());
        boolean certified = principal.credential() == Principal.CERTIFICATE;
        return certified || (user != null && user.credential() == principal.credential())
                ? null
                : ErrorCode.INVALID_TOKEN;
    }

    private @Nullable Denial denial(Need need) {
        if (isUnrestricted()) {
            return null;
        }
        User user = auth.user(principal.user());
        return user == null ? denied(Access.USE, Whole.CLUSTER) : need.unmetBy(rightsOf(user));
    }

    private Denial denied(Access access, Target target) {
        return new Denial(principal.user(), access, target);
    }

    private UserRights rightsOf(User user) {
        UserRights known = rights;
        if (known == null) {
            known = new UserRights(auth, user);
            rights = known;
        }
        return known;
    }

    private void requireNeed(Need need) {
        ErrorCode login = checkLogin();
        if (login != null) {
            throw new DeniedException(login);
        }
        Denial denial = denial(need);
        if (denial != null) {
            throw new DeniedException(denial);
        }
    }

    /**
     * Requires the right to an operation.
     *
     * @throws DeniedException if it is not permitted; so do the other methods
     */
    public void require(Operation operation) {
        requireNeed(user -> unmet(user, operation));
    }

    /** Requires a login, for operations that every user may run. */
    public void requireLogin() {
        requireNeed(_ -> null);
    }

    /** Requires an administrator, for operations that change the cluster or concern all of its data. */
    public void requireAdministrator() {
        requireNeed(this::toAdminister);
    }

    /** Why the keys in {@code [from, to)} must not be read; null if they may. {@code to} is null for no end. */
    public @Nullable ErrorCode checkRead(byte[] from, byte @Nullable [] to) {
        return checkNeed(user -> toRead(user, new KeyRange(from, to)));
    }

    /** Requires the right to read the keys in {@code [from, to)}; {@code to} null for no end. */
    public void requireRead(byte[] from, byte @Nullable [] to) {
        requireNeed(user -> toRead(user, new KeyRange(from, to)));
    }

    /** The parts of a range that may be read, in order. Requires a login. */
    public List<KeyRange> readable(KeyRange keys) {
        requireLogin();
        User user = isUnrestricted() ? null : auth.user(principal.user());
        return user == null ? List.of(keys) : rightsOf(user).readable(keys);
    }

    /** Whether the keys that are attached to a lease may be read. */
    public boolean readsKeysOf(Lease lease) {
        return checkNeed(user -> toReadKeysOf(user, lease)) == null;
    }

    /** Whether everything is permitted. */
    public boolean isAdministrator() {
        return checkNeed(this::toAdminister) == null;
    }

    /** Requires the right to read the keys that are attached to a lease. */
    public void requireRead(Lease lease) {
        requireNeed(user -> toReadKeysOf(user, lease));
    }

    /** The same for all leases. The rejection names none, because an id can be enough to revoke a lease. */
    public void requireRead(Collection<Lease> all) {
        requireNeed(user -> all.stream().allMatch(user::readsKeysOf) ? null : denied(Access.READ, Whole.ALL_LEASES));
    }

    /** Users may see themselves. */
    public void requireSightOfUser(String name) {
        requireNeed(user -> toSee(user, name));
    }

    /** Returns an author, or the hidden one for a user who must not be seen. */
    public Author visible(Author author) {
        String name = author.user();
        return name == null || checkNeed(user -> toSee(user, name)) == null ? author : Author.HIDDEN;
    }

    private @Nullable Denial toSee(UserRights user, String name) {
        return user.isAdministrator() || user.isUser(name) ? null : denied(Access.READ, new Denial.OfUser(name));
    }

    /** Users may see the roles that they have. */
    public void requireSightOfRole(String name) {
        requireNeed(user ->
                user.isAdministrator() || user.hasRole(name) ? null : denied(Access.READ, new Denial.OfRole(name)));
    }

    private @Nullable Denial unmet(UserRights user, Operation operation) {
        return switch (operation) {
            case Put put -> {
                Denial ofKey = toWrite(user, single(put.key()), put.prevKv());
                yield ofKey != null || put.lease() == 0 ? ofKey : toWriteKeysOf(user, put.lease());
            }
            case DeleteRange delete -> toWrite(user, KeyRange.of(delete.key(), delete.rangeEnd()), delete.prevKv());
            case Range range -> toRead(user, KeyRange.of(range.key(), range.rangeEnd()));
            case Txn txn -> toRun(user, txn);
            case TokenWrite write -> toWrite(user, single(write.key()), false);
            case GrantLease _, OpenClientSession _ -> null;
            case SessionWrite attempt -> unmet(user, attempt.write());
            case RevokeLease(long id) -> toWriteKeysOf(user, id);
            case KeepLeases(List<Long> ids) -> first(ids, id -> toWriteKeysOf(user, id));
            case Compact _, AuthOperation _, QuotaOperation _, ClassOperation _, SetFence _, FollowOperation _ ->
                toAdminister(user);
            case OnBehalf(Principal _, Operation inner) -> unmet(user, inner);
            case OpenSession _, LeaseTime _ -> denied(Access.ADMINISTER, Whole.CLUSTER); // only nodes do this
        };
    }

    /** Checks both branches: which one runs must not tell what a key holds. */
    private @Nullable Denial toRun(UserRights user, Txn txn) {
        Denial found = first(txn.compare(), compare -> toRead(user, KeyRange.of(compare.key(), compare.rangeEnd())));
        if (found == null) {
            found = first(txn.success(), step -> unmet(user, step));
        }
        return found != null ? found : first(txn.failure(), step -> unmet(user, step));
    }

    private static <T> @Nullable Denial first(List<T> parts, Function<T, @Nullable Denial> check) {
        for (T part : parts) {
            Denial found = check.apply(part);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private @Nullable Denial toAdminister(UserRights user) {
        return user.isAdministrator() ? null : denied(Access.ADMINISTER, Whole.CLUSTER);
    }

    private @Nullable Denial toRead(UserRights user, KeyRange keys) {
        return user.reads(keys) ? null : denied(Access.READ, new Denial.OfKeys(keys));
    }

    private @Nullable Denial toWrite(UserRights user, KeyRange keys, boolean returnsPrevious) {
        if (!user.writes(keys)) {
            return denied(Access.WRITE, new Denial.OfKeys(keys));
        }
        return returnsPrevious ? toRead(user, keys) : null;
    }

    private @Nullable Denial toReadKeysOf(UserRights user, Lease lease) {
        return user.readsKeysOf(lease) ? null : denied(Access.READ, new Denial.OfLease(lease.id()));
    }

    /** A lease decides about the life of its keys. One that does not exist is for the operation to reject. */
    private @Nullable Denial toWriteKeysOf(UserRights user, long id) {
        Lease lease = leases.find(id);
        return lease == null || user.writesKeysOf(lease) ? null : denied(Access.WRITE, new Denial.OfLease(id));
    }

    private static KeyRange single(byte[] key) {
        return new KeyRange(key, Keys.successor(key));
    }
}
