package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.InvalidTokenException.quote;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.Principal;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Logins with the JSON Web Tokens of other issuers. Any thread may call; no call blocks. */
final class IssuedTokens implements AutoCloseable {
    /** Enough for the 200 groups that Microsoft Entra puts into a token. */
    private static final int MAX_TOKEN = 16 << 10;

    /** The limit for the total length of the verified tokens. */
    private static final long MAX_VERIFIED_BYTES = 16 << 20;

    /** The cache lifetime of a verified token. It stays valid for this time even if its issuer removes the key. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final List<TokenIssuer> issuers;
    private final LongSupplier millis;

    /** Tokens that were verified, since that takes longer than most requests. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    private final AtomicLong verifiedBytes = new AtomicLong();
    private final PeriodicTasks timer = new PeriodicTasks("issuer-timer");

    IssuedTokens(List<IssuerOptions> issuers, LongSupplier millis) {
        this.issuers = issuers.stream()
                .map(options -> new TokenIssuer(options, millis))
                .toList();
        this.millis = millis;
        this.issuers.forEach(TokenIssuer::refresh);
    }

    /** Looks for old keys at this interval, so that a key that its issuer withdraws is dropped even while no token arrives. */
    void start(Duration interval) {
        for (TokenIssuer issuer : issuers) {
            timer.every("issuer keys", interval, issuer::refreshIfOld);
        }
    }

    int failuresOf(String name) {
        return issuers.stream()
                .filter(issuer -> issuer.name().equals(name))
                .mapToInt(TokenIssuer::failures)
                .sum();
    }

    @Override
    public void close() {
        timer.close();
    }

    private record Verified(List<String> users, long until, long expiry) {}

    boolean canName(String user) {
        return issuers.stream().anyMatch(issuer -> issuer.canName(user));
    }

    boolean hasIssuers() {
        return !issuers.isEmpty();
    }

    /** Whether this is a JSON Web Token. The tokens of nodes have no dots. */
    static boolean isOne(String token) {
        return token.indexOf('.') >= 0;
    }

    /**
     * Returns the principal of a token. If the cluster does not have the user, the principal is the first of the user's groups
     * that exists as a user.
     */
    Principal verify(String token, AuthState auth) throws InvalidTokenException {
        List<String> users = verified(token).users();
        return Principal.ofCertificate(users.stream()
                .filter(user -> auth.user(user) != null)
                .findFirst()
                .orElse(users.getFirst()));
    }

    /** Returns when a token expires, in milliseconds; 0 if it is not valid. */
    long expiryOf(String token) {
        try {
            return verified(token).expiry();
        } catch (InvalidTokenException _) {
            return 0;
        }
    }

    private Verified verified(String token) throws InvalidTokenException {
        long now = millis.getAsLong();
        Verified known = verified.get(token);
        if (known == null || known.until() <= now) {
            known = read(token, now);
            if (verifiedBytes.addAndGet(token.length()) > MAX_VERIFIED_BYTES) {
                verifiedBytes.set(token.length());
                verified.clear();
            }
            verified.put(token, known);
        }
        return known;
    }

    private Verified read(String token, long now) throws InvalidTokenException {
        if (token.length() > MAX_TOKEN) {
            throw new InvalidTokenException("it has " + token.length() + " characters, and the limit is " + MAX_TOKEN);
        }
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            throw new InvalidTokenException("it has " + parts.length + " parts, but a signed JSON Web Token has 3");
        }
        Map<String, Object> header = json(parts[0]);
        Map<String, Object> claims = json(parts[1]);
        InvalidTokenException rejection = null;
        for (TokenIssuer issuer : issuers) {
            try {
                if (issuer.hasIssued(claims)) {
                    TokenIssuer.Login login = issuer.verify(header, claims, token);
                    return new Verified(
                            login.users(), Math.min(login.expiry(), now + REMEMBERED.toMillis()), login.expiry());
                }
            } catch (InvalidTokenException invalid) {
                rejection = invalid; // the same issuer may be listed again, with another client id
            } catch (RuntimeException _) {
                rejection = malformed();
            }
        }
        throw rejection != null
                ? rejection
                : new InvalidTokenException("its issuer (iss) is %s, but this node accepts %s"
                        .formatted(
                                quote(claims.get("iss")),
                                hasIssuers()
                                        ? issuers.stream()
                                                .map(TokenIssuer::name)
                                                .toList()
                                        : "no issuer"));
    }

    /** The parser's own message would quote the token. */
    private static Map<String, Object> json(String part) throws InvalidTokenException {
        try {
            return KeySource.json(Base64.getUrlDecoder().decode(part), "the token");
        } catch (IOException | RuntimeException _) {
            throw malformed();
        }
    }

    private static InvalidTokenException malformed() {
        return new InvalidTokenException("it is not a well-formed JSON Web Token");
    }
}
