package dev.paxoskv.client.internal.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the JDK's objects for TLS. */
public final class TlsContexts {

    private TlsContexts() {}

    /**
     * Returns the context of a client.
     *
     * @param trust verifies the nodes; null for the CA certificates of the Java runtime
     * @param keys the client's certificate; null if it has none
     */
    public static SSLContext of(@Nullable TrustManager trust, @Nullable KeyManager keys) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys == null ? null : new KeyManager[] {keys},
                    trust == null ? null : new TrustManager[] {trust},
                    null);
            return context;
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException("this Java does not support TLS", unsupported);
        }
    }

    /** Returns a trust manager for exactly these CA certificates. */
    public static X509ExtendedTrustManager trusting(List<X509Certificate> authorities) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("ca" + i, authorities.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("this Java has no PKIX trust manager", impossible);
        }
    }
}
