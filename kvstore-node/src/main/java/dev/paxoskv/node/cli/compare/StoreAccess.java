package dev.paxoskv.node.cli.compare;

import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.node.tls.ClientTls;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a client needs for each member of a store.
 *
 * @param optionPrefix the start of the options for certificates and logins, for messages
 * @param tls reads the current certificates
 * @param token returns a token that replaces the login with a password
 */
record StoreAccess(
        String optionPrefix,
        Supplier<ClientTls> tls,
        @Nullable UserPassword user,
        @Nullable Supplier<String> token,
        Duration timeout) {}
