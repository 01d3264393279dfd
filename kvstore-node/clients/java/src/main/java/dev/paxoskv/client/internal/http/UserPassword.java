package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** A user name and a password. */
public record UserPassword(String user, String password) {

    /** Reads {@code NAME:PASSWORD}. The first colon ends the name. */
    public static UserPassword split(String pair) {
        int colon = pair.indexOf(':');
        return new UserPassword(pair.substring(0, colon), pair.substring(colon + 1));
    }

    /** Returns a new login with them. Basic authentication cannot carry a name with a colon (RFC 7617). */
    public Login login() {
        if (user.contains(":")) {
            return new TokenLogin(this, System::nanoTime);
        }
        return Login.withHeader("Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    @Override
    public String toString() {
        return user;
    }
}
