package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A user name and a password.
 *
 * @param otherwise another reading of a name with a colon, which is tried if this one is rejected
 */
public record UserPassword(
        String user, String password, @Nullable UserPassword otherwise) {

    public UserPassword(String user, String password) {
        this(user, password, null);
    }

    /** Reads {@code NAME:PASSWORD}. The first colon ends the name. */
    public static UserPassword split(String pair) {
        int colon = pair.indexOf(':');
        return new UserPassword(pair.substring(0, colon), pair.substring(colon + 1));
    }

    /** Returns a new login with them. Basic authentication cannot carry a name with a colon (RFC 7617). */
    public Login login(Consumer<String> warnings) {
        if (user.contains(":")) {
            return new TokenLogin(this, System::nanoTime, warnings);
        }
        return Login.withHeader("Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    @Override
    public String toString() {
        return user;
    }
}
