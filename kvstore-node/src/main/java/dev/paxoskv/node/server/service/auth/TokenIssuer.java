package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.InvalidTokenException.quote;

import dev.paxoskv.node.statemachine.AuthState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the JSON Web Tokens of one issuer. Any thread may call; no call blocks. The public keys are read in the background:
 * regularly, soon after a failure, and when a token has an unknown key.
 */
final class TokenIssuer {
    /** The refresh interval of the keys. */
    static final Duration REFRESH = Duration.ofMinutes(5);

    /** The least time between two reads, regardless of the keys that tokens name. */
    static final Duration PAUSE = Duration.ofSeconds(10);

    /** The maximum clock skew between the issuer and this node. */
    private static final long LEEWAY_SECONDS = 30;

    private static final Logger LOG = Logger.getLogger(TokenIssuer.class);

    private final IssuerOptions options;
    private final KeySource source;
    private final LongSupplier millis;
    private final Semaphore reading = new Semaphore(1);
    private volatile KeySet keys = KeySet.EMPTY;
    private volatile long lastRead = Long.MIN_VALUE / 2;
    private final AtomicInteger failures = new AtomicInteger();
    private String lastProblem = "";
    private long lastWarning;

    /** An issuer with a clock, by which tokens expire. */
    TokenIssuer(IssuerOptions options, LongSupplier millis) {
        this.options = options;
        this.millis = millis;
        source = new KeySource(options, System.getenv());
    }

    /**
     * A valid token.
     *
     * @param users the names that the token stands for: first the user, then the groups in alphabetical order
     * @param expiry when it expires, in milliseconds
     */
    record Login(List<String> users, long expiry) {}

    String name() {
        return options.issuer();
    }

    /** How often in a row the keys could not be read. */
    int failures() {
        return failures.get();
    }

    /** Whether its tokens can stand for a user. An issuer without a prefix, such as Kubernetes, is not expected to know root. */
    boolean canName(String user) {
        return !user.equals(AuthState.ROOT)
                && (user.startsWith(options.userPrefix())
                        || (options.groupsClaim() != null && user.startsWith(options.groupsPrefix())));
    }

    boolean hasIssued(Map<String, Object> claims) {
        return options.issuer().equals(claims.get("iss"));
    }

    /** Verifies that a token is valid, and for this cluster. */
    Login verify(Map<String, Object> header, Map<String, Object> claims, String token) throws InvalidTokenException {
        long now = millis.getAsLong();
        String key = header.get("kid") instanceof String id ? id : "";
        KeySet known = keys;
        boolean signed = known.verifies(key, token);
        if (!signed && !known.has(key)) {
            refresh();
        }
        refreshIfOld();
        if (!signed) {
            throw new InvalidTokenException(whyNotSigned(known, key, header.get("alg")));
        }
        if (!isForUs(claims.get("aud"))) {
            throw new InvalidTokenException("its audience (aud) is %s, but this node expects the client id %s"
                    .formatted(quote(claims.get("aud")), quote(options.audience())));
        }
        String user = userOf(claims);
        return new Login(usersOf(user, claims), expiryOf(user, claims, now));
    }

    private String whyNotSigned(KeySet known, String key, @Nullable Object algorithm) {
        if (known.equals(KeySet.EMPTY)) {
            return "this node has not read the public keys of the issuer " + name() + " yet";
        }
        return key.isEmpty() || known.has(key)
                ? "its signature (alg %s) does not match the keys of the issuer %s".formatted(quote(algorithm), name())
                : "its key (kid) %s is not among the keys of the issuer %s".formatted(quote(key), name());
    }

    void refreshIfOld() {
        if (failures() > 0 || millis.getAsLong() - lastRead > REFRESH.toMillis()) {
            refresh();
        }
    }

    private boolean isForUs(@Nullable Object audience) {
        return audience instanceof List<?> several
                ? several.contains(options.audience())
                : options.audience().equals(audience);
    }

    private String userOf(Map<String, Object> claims) throws InvalidTokenException {
        if (!(claims.get(options.userClaim()) instanceof String user) || user.isEmpty()) {
            throw new InvalidTokenException("its claim " + options.userClaim() + " has no user name");
        }
        if (options.userClaim().equals("email") && !isEmailVerified(claims)) {
            throw new InvalidTokenException("the issuer has not verified the address " + quote(user));
        }
        if (posesAs(options.groupsPrefix(), options.userPrefix(), user)) {
            throw new InvalidTokenException("the user " + quote(user) + " would get the prefix of groups");
        }
        return user;
    }

    /** Returns when a token that is valid now expires, in milliseconds. */
    private static long expiryOf(String user, Map<String, Object> claims, long now) throws InvalidTokenException {
        Validity validity = Validity.of(claims);
        validity.require(user, now, LEEWAY_SECONDS);
        return (validity.endSeconds() + LEEWAY_SECONDS) * 1000;
    }

    private List<String> usersOf(String user, Map<String, Object> claims) {
        List<String> users = new ArrayList<>();
        users.add(options.userPrefix() + user);
        groups(claims)
                .filter(group -> !posesAs(options.userPrefix(), options.groupsPrefix(), group))
                .map(group -> options.groupsPrefix() + group)
                .sorted()
                .forEach(users::add);
        return List.copyOf(users);
    }

    /** Some providers send the claim as a string. Those that verify every address may omit it. */
    private static boolean isEmailVerified(Map<String, Object> claims) {
        return !claims.containsKey("email_verified")
                || String.valueOf(claims.get("email_verified")).equalsIgnoreCase("true");
    }

    /**
     * Whether the name of a user would get the prefix of groups, or the reverse. If one prefix starts with the other, the names
     * with the longer prefix belong to its kind.
     */
    private boolean posesAs(String otherPrefix, String prefix, String name) {
        return options.groupsClaim() != null
                && otherPrefix.length() > prefix.length()
                && (prefix + name).startsWith(otherPrefix);
    }

    private Stream<String> groups(Map<String, Object> claims) {
        Object groups = options.groupsClaim() == null ? null : claims.get(options.groupsClaim());
        Stream<?> all = groups instanceof List<?> several ? several.stream() : Stream.ofNullable(groups);
        return all.filter(String.class::isInstance).map(String.class::cast);
    }

    /** Reads the keys in the background, unless that happens already or just happened. */
    void refresh() {
        if (isDue() && reading.tryAcquire()) {
            Thread.ofVirtual().name("issuer-keys").start(() -> {
                try {
                    if (isDue()) { // another thread may have read them before this one began
                        read();
                    }
                } finally {
                    reading.release();
                }
            });
        }
    }

    private boolean isDue() {
        return millis.getAsLong() - lastRead > PAUSE.toMillis();
    }

    /** If the keys cannot be read, the previous ones stay in use. */
    private void read() {
        String problem = "";
        try {
            keys = KeySet.of(source.read());
        } catch (IOException | RuntimeException failure) {
            problem = String.valueOf(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            lastRead = millis.getAsLong();
        }
        failures.set(problem.isEmpty() ? 0 : failures() + 1);
        if (!problem.isEmpty() && (!problem.equals(lastProblem) || lastRead - lastWarning >= REFRESH.toMillis())) {
            lastWarning = lastRead;
            LOG.warnf("cannot read the public keys of the token issuer %s: %s", options.issuer(), problem);
        } else if (problem.isEmpty() && !lastProblem.isEmpty()) {
            LOG.infof("read the public keys of the token issuer %s", options.issuer());
        }
        lastProblem = problem;
    }
}
