package dev.paxoskv.node.service.auth;

import dev.paxoskv.node.scope.PeriodicTasks;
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
import org.jspecify.annotations.Nullable;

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

    /** Whether this is a JSON Web Token. The tokens of nodes have no dots. */
    static boolean isOne(String token) {
        return token.indexOf('.') >= 0;
    }

    /**
     * Returns the principal of a token, or {@link Principal#INVALID} if the token is not valid. If the cluster does not
     * have the user, the principal is the first of the user's groups that exists as a user.
     */
    Principal verify(String token, AuthState auth) {
        Verified known = verified(token);
        if (known == null) {
            return Principal.INVALID;
        }
        List<String> users = known.users();
        return Principal.ofCertificate(users.stream()
                .filter(user -> auth.user(user) != null)
                .findFirst()
                .orElse(users.getFirst()));
    }

    /** Returns when a token expires, in milliseconds; 0 if it is not valid. */
    long expiryOf(String token) {
        Verified known = verified(token);
        return known == null ? 0 : known.expiry();
    }

    private @Nullable Verified verified(String token) {
        long now = millis.getAsLong();
        Verified known = verified.get(token);
        if (known == null || known.until() <= now) {
            known = token.length() > MAX_TOKEN ? null : read(token, now);
            if (known == null) {
                return null;
            }
            if (verifiedBytes.addAndGet(token.length()) > MAX_VERIFIED_BYTES) {
                verifiedBytes.set(token.length());
                verified.clear();
            }
            verified.put(token, known);
        }
        return known;
    }

    private @Nullable Verified read(String token, long now) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return null;
        }
        try {
            Map<String, Object> header = json(parts[0]);
            Map<String, Object> claims = json(parts[1]);
            for (TokenIssuer issuer : issuers) {
                TokenIssuer.Login login = issuer.hasIssued(claims) ? issuer.verify(header, claims, token) : null;
                if (login != null) {
                    return new Verified(
                            login.users(), Math.min(login.expiry(), now + REMEMBERED.toMillis()), login.expiry());
                }
            }
        } catch (IOException | RuntimeException malformed) {
            // not valid
        }
        return null;
    }

    private static Map<String, Object> json(String part) throws IOException {
        return KeySource.json(Base64.getUrlDecoder().decode(part), "the token");
    }
}
