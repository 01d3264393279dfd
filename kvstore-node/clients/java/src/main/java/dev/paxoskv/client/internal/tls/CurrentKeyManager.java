package dev.paxoskv.client.internal.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the newest credentials in each handshake. Thread-safe.
 *
 * <p>A handshake requests the certificate and the key separately. The alias contains the number of the credentials, so that
 * both match even if they are replaced in between.
 */
public final class CurrentKeyManager extends X509ExtendedKeyManager {

    private record Held(int number, Credentials credentials, Credentials previous) {}

    private volatile Held held;

    public CurrentKeyManager(Credentials credentials) {
        held = new Held(0, credentials, credentials);
    }

    public Credentials credentials() {
        return held.credentials();
    }

    public synchronized void present(Credentials next) {
        held = new Held(held.number() + 1, next, held.credentials());
    }

    private @Nullable String alias(String... keyTypes) {
        Held now = held;
        return List.of(keyTypes).contains(now.credentials().key().getAlgorithm())
                ? Integer.toString(now.number())
                : null;
    }

    private Credentials named(String alias) {
        Held now = held;
        return alias.equals(Integer.toString(now.number())) ? now.credentials() : now.previous();
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).key();
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(keyTypes);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        String alias = alias(keyType);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return getServerAliases(keyType, issuers);
    }
}
