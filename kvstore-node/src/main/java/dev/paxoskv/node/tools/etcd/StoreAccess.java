package dev.paxoskv.node.tools.etcd;

import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.node.platform.tls.ClientTls;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * What a client needs for each member of a store.
 *
 * @param optionPrefix the start of the options for certificates and logins, for messages
 * @param tls reads the current certificates, or throws {@link UnreadableTls}
 * @param token returns a token that replaces the login with a password
 */
public record StoreAccess(
        String optionPrefix,
        Supplier<ClientTls> tls,
        @Nullable UserPassword user,
        @Nullable Supplier<String> token,
        Duration timeout) {
    /** A client without credentials. It has no secret to lose, so it trusts every server. */
    public static StoreAccess ofStranger(Duration timeout) {
        var anyServer =
                (X509ExtendedTrustManager) InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
        return new StoreAccess("--", () -> new ClientTls(anyServer, null), null, null, timeout);
    }

    /** The certificates cannot be read. Once a store is open, that is a transient failure of a call. */
    public static final class UnreadableTls extends RuntimeException {
        public UnreadableTls(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
