package dev.paxoskv.node.server.service.auth;

import java.time.Duration;
import java.util.Map;

/** The period in which a JSON Web Token is valid, in seconds since 1970. */
record Validity(long startSeconds, long endSeconds) {
    /** Leaves room to add to a time, and to convert it to milliseconds. */
    private static final long LATEST = Long.MAX_VALUE / 2000;

    /** Reads the claims {@code nbf} and {@code exp}. Only the first is optional. */
    static Validity of(Map<String, Object> claims) throws InvalidTokenException {
        if (!(claims.get("exp") instanceof Number end) || !(claims.getOrDefault("nbf", 0) instanceof Number start)) {
            throw new InvalidTokenException("it has no expiry (exp), or its exp or nbf is not a number");
        }
        return new Validity(Math.clamp(start.longValue(), 0, LATEST), Math.clamp(end.longValue(), 0, LATEST));
    }

    /** Requires that this time lies in the period, or within the leeway around it. */
    void require(String user, long nowMillis, long leewaySeconds) throws InvalidTokenException {
        long now = nowMillis / 1000;
        if (now >= endSeconds + leewaySeconds) {
            throw InvalidTokenException.expired(user, Duration.ofSeconds(now - endSeconds));
        }
        if (now < startSeconds - leewaySeconds) {
            throw InvalidTokenException.early(user, Duration.ofSeconds(startSeconds - now));
        }
    }
}
