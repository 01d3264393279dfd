package dev.paxoskv.node.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies certificates with the current CA certificates and revocation lists. Thread-safe. */
final class CurrentTrustManager extends X509ExtendedTrustManager {
    private final Supplier<Revocations> revocations;
    private volatile X509ExtendedTrustManager current;
    private volatile List<X509Certificate> authorities;

    CurrentTrustManager(List<X509Certificate> authorities) {
        this(authorities, () -> Revocations.NONE);
    }

    CurrentTrustManager(List<X509Certificate> authorities, Supplier<Revocations> revocations) {
        this.revocations = revocations;
        this.authorities = authorities;
        current = trusting(authorities);
    }

    List<X509Certificate> authorities() {
        return authorities;
    }

    void trust(List<X509Certificate> next) {
        current = trusting(next);
        authorities = next;
    }

    private static X509ExtendedTrustManager trusting(List<X509Certificate> authorities) {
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

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        current.checkClientTrusted(chain, authType, engine);
        requireNotRevoked(chain);
        withholdTicket(engine.getHandshakeSession());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        current.checkServerTrusted(chain, authType, engine);
        requireNotRevoked(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        current.checkClientTrusted(chain, authType, socket);
        requireNotRevoked(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        current.checkServerTrusted(chain, authType, socket);
        requireNotRevoked(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current.checkClientTrusted(chain, authType);
        requireNotRevoked(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current.checkServerTrusted(chain, authType);
        requireNotRevoked(chain);
    }

    /**
     * A session ticket contains the certificate, and Java clients use tickets regardless of their lifetime. With one, they
     * would never present a renewed certificate.
     */
    private static void withholdTicket(SSLSession session) {
        if (session.getProtocol().equals("TLSv1.2")) {
            // the handshake has announced a ticket already; for a session with a value, Java sends an empty one
            session.putValue("paxoskv.no-ticket", true);
        } else {
            session.invalidate();
        }
    }

    private void requireNotRevoked(X509Certificate[] chain) throws CertificateException {
        if (revocations.get().includeAny(List.of(chain))) {
            throw new CertificateException("the certificate of " + chain[0].getSubjectX500Principal() + " is revoked");
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current.getAcceptedIssuers();
    }
}
