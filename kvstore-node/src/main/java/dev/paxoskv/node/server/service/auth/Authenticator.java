package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.InvalidTokenException.quote;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.replica.OwnWrites;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Finds out who a client is, from a password or a token. Any thread may call; no call blocks. */
public final class Authenticator implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Authenticator.class);
    private static final Duration KEY_CHECKS = Duration.ofSeconds(10);
    private static final String MAC = "HmacSHA256";
    private static final int MAC_KEY_BYTES = 32;

    /** A correct password is hashed again only if it was not used for this time. A change of the password ends that at once. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    /** The number of colons in a user name up to which {@link #authenticate} finds the user. */
    private static final int MAX_COLONS = 8;

    private static final int MAX_REMEMBERED = 10_000;

    private final ReplicatedStore node;
    private final LongSupplier millis;
    private final Passwords passwords;
    private final Tokens tokens;
    private final Duration tokenLife;
    private final RequiredLogin requiredLogin;
    private final @Nullable SharedKeyTokens shared;
    private final AtomicLong nextKeyCheck = new AtomicLong();

    /** Passwords have another thread, so that wrong ones do not delay clients whose password is remembered. */
    private final LoginThread signer = new LoginThread("login-tokens");

    private final LoginThread hasher = new LoginThread("passwords");
    private final IssuedTokens issued;
    private final SecretKeySpec macKey = newMacKey();

    /** Logins that succeeded, by a digest of user, credential and password, and when they are forgotten. */
    private final Map<String, Long> remembered = new ConcurrentHashMap<>();

    /** The last attempt to add the key of this node to the log. */
    private @Nullable CompletableFuture<Void> addingKey;

    /**
     * An authenticator for the users of a store.
     *
     * @param issuers others whose tokens clients can log in with
     */
    public Authenticator(ReplicatedStore node, List<IssuerOptions> issuers, TokenOptions options) {
        this(node, Passwords.ITERATIONS, System::currentTimeMillis, issuers, options);
    }

    /**
     * The same with other costs and another time, for tests.
     *
     * @param iterations of PBKDF2, for new passwords
     * @param millis the time, by which tokens expire
     */
    public Authenticator(ReplicatedStore node, int iterations, LongSupplier millis, List<IssuerOptions> issuers) {
        this(node, iterations, millis, issuers, TokenOptions.DEFAULT);
    }

    Authenticator(
            ReplicatedStore node,
            int iterations,
            LongSupplier millis,
            List<IssuerOptions> issuers,
            TokenOptions options) {
        this.node = node;
        this.millis = millis;
        passwords = new Passwords(iterations);
        tokenLife = options.life();
        requiredLogin = options.requiredLogin();
        tokens = new Tokens(millis, tokenLife);
        TokenOptions.Keys keys = options.keys();
        shared = keys == null ? null : new SharedKeyTokens(keys, tokenLife, millis);
        issued = new IssuedTokens(issuers, millis);
        issued.start(TokenIssuer.PAUSE);
    }

    private static SecretKeySpec newMacKey() {
        byte[] key = new byte[MAC_KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return new SecretKeySpec(key, MAC);
    }

    /** What this node permits while authentication is disabled. */
    public RequiredLogin requiredLogin() {
        return requiredLogin;
    }

    /** Whether a user could log in with a token that another program has issued. */
    boolean acceptsOtherTokensOf(String user) {
        return shared != null || issued.canName(user);
    }

    /** How long a new token is valid. */
    public Duration tokenLife() {
        return tokenLife;
    }

    /** The hash of a new password, for the log. */
    public CompletableFuture<byte[]> hash(Applicant from, String password) {
        return hasher.run(from, "", password, new Object(), () -> passwords.hash(password));
    }

    /** Returns the principal of a token, or {@link Principal#INVALID} if the token is not valid. Logs the cause. */
    public Principal ofToken(String token) {
        return ofToken(token, node.auth());
    }

    /** The same with these users and keys. */
    public Principal ofToken(String token, AuthState auth) {
        try {
            Principal principal = IssuedTokens.isOne(token) ? ofWebToken(token, auth) : ofOwnToken(token, auth);
            explainIfStale(principal, auth);
            return principal;
        } catch (InvalidTokenException invalid) {
            explain(invalid, auth);
            return Principal.INVALID;
        }
    }

    private Principal ofOwnToken(String token, AuthState auth) throws InvalidTokenException {
        Principal principal = tokens.verify(token, auth);
        keepKeysInUse();
        return principal;
    }

    private Principal ofWebToken(String token, AuthState auth) throws InvalidTokenException {
        if (shared == null) {
            return issued.verify(token, auth);
        }
        if (!issued.hasIssuers()) {
            return shared.verify(token, auth);
        }
        try {
            return issued.verify(token, auth);
        } catch (InvalidTokenException ofIssuer) {
            try {
                return shared.verify(token, auth);
            } catch (InvalidTokenException ofKey) {
                throw shared.wasVerified(token)
                        ? ofKey
                        : new InvalidTokenException(ofIssuer.getMessage() + "; and " + ofKey.getMessage());
            }
        }
    }

    /** The state machine rejects such a principal, but cannot log. A credential above the revision is one that this node awaits. */
    private static void explainIfStale(Principal principal, AuthState auth) {
        User user = auth.user(principal.user());
        if (principal.credential() > auth.revision()) {
            return;
        }
        if (user == null) {
            explain(InvalidTokenException.unknown(principal.user()), auth);
        } else if (principal.credential() != Principal.CERTIFICATE && principal.credential() != user.credential()) {
            explain(
                    new InvalidTokenException("the password of " + quote(user.name()) + " has changed since the login"),
                    auth);
        }
    }

    /** The client learns no cause, because that would help to forge a token. Without authentication, tokens are ignored. */
    private static void explain(InvalidTokenException invalid, AuthState auth) {
        if (auth.isEnabled()) {
            LOG.warnf("rejected a token: %s", invalid.getMessage());
        }
    }

    /** Whether this token of a member names a key that this node does not know. */
    public boolean lacksKeyOf(String token) {
        return !IssuedTokens.isOne(token) && tokens.lacksKey(token, node.auth());
    }

    /** Tells whether the token of another issuer has expired. Returns null for a token of the cluster, whose streams outlive it. */
    public @Nullable BooleanSupplier expiryOf(String token) {
        if (!IssuedTokens.isOne(token) || (shared != null && shared.wasVerified(token))) {
            return null;
        }
        long expiry = issued.expiryOf(token);
        return () -> millis.getAsLong() >= expiry;
    }

    /** The state keeps only the newest keys, so a key is added again while its tokens are in use. */
    private void keepKeysInUse() {
        long now = millis.getAsLong();
        long due = nextKeyCheck.get();
        if (now >= due && nextKeyCheck.compareAndSet(due, now + KEY_CHECKS.toMillis())) {
            tokens.agingKey(node.auth()).ifPresent(key -> {
                var _ = node.write(new AddTokenKey(key)); // the next check repeats a failed write
            });
        }
    }

    /** The digests of the tokens that clients used at this node in the last minute, for the other members. */
    public List<Long> recentTokens() {
        return tokens.recentlyUsed();
    }

    /** Extends the tokens that another member reports. */
    public void tokensUsedElsewhere(List<Long> digests) {
        tokens.usedElsewhere(digests);
    }

    /** The digests of the tokens in use with their expiry in milliseconds, which a node saves for its next start. */
    public Map<Long, Long> tokenExtensions() {
        return tokens.extensions();
    }

    /** Takes the {@link #tokenExtensions} from before a restart. */
    public void restoreTokenExtensions(Map<Long, Long> extensions) {
        tokens.restore(extensions);
    }

    /** How often in a row the public keys of this issuer could not be read. */
    public int failuresOf(String issuer) {
        return issued.failuresOf(issuer);
    }

    /**
     * Issues a token for a user. Fails with a {@link DeniedException} if the password is wrong, or if authentication is disabled.
     */
    public CompletableFuture<String> login(Applicant from, String user, String password) {
        return node.read(Consistency.LINEARIZABLE).thenCompose(view -> {
            AuthState auth = view.auth();
            if (!auth.isEnabled()) {
                throw new DeniedException(ErrorCode.AUTH_NOT_ENABLED);
            }
            return check(from, auth, user, password).thenCompose(principal -> issue(from, principal));
        });
    }

    /** The first login creates the keys. This takes long, so the thread that signs does it. */
    private CompletableFuture<String> issue(Applicant from, Principal principal) {
        SharedKeyTokens configured = shared;
        if (configured != null) {
            return signer.run(from, principal.user(), () -> configured.issue(principal, node.auth()));
        }
        if (tokens.isKnown(node.auth())) {
            return sign(from, principal);
        }
        return addKey().thenCompose(_ -> sign(from, principal));
    }

    /** Logins that arrive together share one write. */
    private synchronized CompletableFuture<Void> addKey() {
        if (addingKey == null || addingKey.isDone()) {
            addingKey = signer.run(Applicant.NODE, "", tokens::publicKey)
                    .thenCompose(key -> OwnWrites.write(node, new AddTokenKey(key)))
                    .thenAccept(reply -> {
                        if (reply instanceof Reply.Failure failure) {
                            throw new DeniedException(failure.code());
                        }
                    });
        }
        return addingKey;
    }

    /** Not on the thread of the caller, which may be the one that runs the protocol. */
    private CompletableFuture<String> sign(Applicant from, Principal principal) {
        return signer.run(from, principal.user(), () -> tokens.issue(principal));
    }

    /**
     * Returns the principal for {@code USER:PASSWORD}, which must contain a colon. Both parts may contain more, so each existing
     * user that the text starts with is tried, the shortest name first. Fails with a {@link DeniedException} if
     * the name or the password is wrong.
     */
    public CompletableFuture<Principal> authenticate(Applicant from, String credentials) {
        for (User user : usersIn(node.auth(), credentials)) {
            if (isRemembered(user, passwordIn(credentials, user.name()))) {
                return CompletableFuture.completedFuture(new Principal(user.name(), user.credential()));
            }
        }
        // a node without its files has no quorum, and an administrator must be able to rescue its data
        return node.read(node.lacksFiles() ? Consistency.STALE : Consistency.LINEARIZABLE)
                .thenCompose(view -> {
                    List<String> names = usersIn(view.auth(), credentials).stream()
                            .map(User::name)
                            .toList();
                    return checkEach(
                            from,
                            view.auth(),
                            names.isEmpty() ? List.of(credentials.substring(0, credentials.indexOf(':'))) : names,
                            credentials);
                });
    }

    private static List<User> usersIn(AuthState auth, String credentials) {
        List<User> users = new ArrayList<>();
        int colon = credentials.indexOf(':');
        for (int i = 0; i <= MAX_COLONS && colon >= 0; i++) {
            User user = auth.user(credentials.substring(0, colon));
            if (user != null) {
                users.add(user);
            }
            colon = credentials.indexOf(':', colon + 1);
        }
        return users;
    }

    private static String passwordIn(String credentials, String user) {
        return credentials.substring(user.length() + 1);
    }

    private CompletableFuture<Principal> checkEach(
            Applicant from, AuthState auth, List<String> names, String credentials) {
        CompletableFuture<Principal> first =
                check(from, auth, names.getFirst(), passwordIn(credentials, names.getFirst()));
        return first.exceptionallyCompose(failure -> names.size() > 1 && failure.getCause() instanceof DeniedException
                ? checkEach(from, auth, names.subList(1, names.size()), credentials)
                : first);
    }

    private CompletableFuture<Principal> check(Applicant from, AuthState auth, String name, String password) {
        User user = auth.user(name);
        if (user != null && isRemembered(user, password)) {
            return CompletableFuture.completedFuture(new Principal(name, user.credential()));
        }
        if (user != null && user.password().length == 0) {
            return CompletableFuture.failedFuture(
                    new CompletionException(new DeniedException(ErrorCode.USER_WITHOUT_PASSWORD)));
        }
        // an unknown user takes as long as a wrong password, so the time does not tell who is there
        String digest = digest(name, user == null ? 0 : user.credential(), password);
        return hasher.run(from, name, password, digest, () -> {
                    boolean matches = passwords.matches(password, user == null ? new byte[0] : user.password());
                    if (matches) {
                        remember(digest); // also if the client has given up, for its next attempt
                    }
                    return matches;
                })
                .thenApply(matches -> {
                    if (user == null || !matches) {
                        throw new DeniedException(ErrorCode.LOGIN_FAILED);
                    }
                    return new Principal(name, user.credential());
                });
    }

    /** Also extends the time for which the password is remembered. */
    private boolean isRemembered(User user, String password) {
        long now = millis.getAsLong();
        return !remembered.isEmpty()
                && remembered.computeIfPresent(
                                digest(user.name(), user.credential(), password),
                                (_, end) -> now < end ? now + REMEMBERED.toMillis() : null)
                        != null;
    }

    private void remember(String digest) {
        if (remembered.size() >= MAX_REMEMBERED) {
            remembered.clear();
        }
        remembered.put(digest, millis.getAsLong() + REMEMBERED.toMillis());
    }

    private String digest(String user, long credential, String password) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(macKey);
            mac.update((user.length() + ":" + user + ':' + credential + ':').getBytes(UTF_8));
            return Base64.getEncoder().encodeToString(mac.doFinal(password.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java does not support " + MAC, e);
        }
    }

    @Override
    public void close() {
        hasher.close();
        signer.close();
        issued.close();
    }
}
