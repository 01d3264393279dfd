package dev.paxoskv.node.platform.tls;

import dev.paxoskv.client.internal.tls.Revocations;
import dev.paxoskv.client.internal.tls.TlsContexts;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies certificates with the current CA certificates and revocation lists. Thread-safe. */
final class CurrentTrustManager extends X509ExtendedTrustManager {
    /** Java's clients accept a handshake message of at most 32 KiB, and a request for a certificate lists the CAs. */
    private static final int MOST_BYTES_OF_NAMES = 16 << 10;

    private final int mostBytesOfNames;
    private final Supplier<Revocations> revocations;
    private final TlsPolicy policy;
    private volatile X509ExtendedTrustManager current;
    private volatile List<X509Certificate> authorities;

    /** For a client. */
    CurrentTrustManager(List<X509Certificate> authorities) {
        this(authorities, () -> Revocations.NONE, TlsPolicy.DEFAULT, Integer.MAX_VALUE);
    }

    /** For a node. */
    CurrentTrustManager(List<X509Certificate> authorities, Supplier<Revocations> revocations, TlsPolicy policy) {
        this(authorities, revocations, policy, MOST_BYTES_OF_NAMES);
    }

    private CurrentTrustManager(
            List<X509Certificate> authorities,
            Supplier<Revocations> revocations,
            TlsPolicy policy,
            int mostBytesOfNames) {
        this.mostBytesOfNames = mostBytesOfNames;
        this.policy = policy;
        this.revocations = revocations;
        this.authorities = authorities;
        current = TlsContexts.trusting(authorities);
    }

    List<X509Certificate> authorities() {
        return authorities;
    }

    void trust(List<X509Certificate> next) {
        current = TlsContexts.trusting(next);
        authorities = next;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        current().checkClientTrusted(chain, authType, engine);
        requireAllowed(chain);
        withholdTicket(engine.getHandshakeSession());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        current().checkServerTrusted(chain, authType, engine);
        requireAllowed(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        current().checkClientTrusted(chain, authType, socket);
        requireAllowed(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        current().checkServerTrusted(chain, authType, socket);
        requireAllowed(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current().checkClientTrusted(chain, authType);
        requireAllowed(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current().checkServerTrusted(chain, authType);
        requireAllowed(chain);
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

    private void requireAllowed(X509Certificate[] chain) throws CertificateException {
        chain[0].checkValidity(); // Java omits this for a certificate that is itself in the CA file
        if (revocations.get().includeAny(List.of(chain))) {
            throw new CertificateException("the certificate of " + chain[0].getSubjectX500Principal() + " is revoked");
        }
        if (!policy.allows(chain[0])) {
            throw new CertificateException(
                    "the certificate of " + chain[0].getSubjectX500Principal() + " has none of the allowed names");
        }
    }

    private X509ExtendedTrustManager current() throws CertificateException {
        if (authorities.isEmpty()) {
            throw new CertificateException("this node has no CA certificates");
        }
        return current;
    }

    /** A node names no CA if it has too many. TLS then lets the other side choose any certificate, which is verified as usual. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        X509Certificate[] issuers = current.getAcceptedIssuers();
        long bytes = Stream.of(issuers)
                .mapToLong(
                        issuer -> Short.BYTES + issuer.getSubjectX500Principal().getEncoded().length)
                .sum();
        return bytes > mostBytesOfNames ? new X509Certificate[0] : issuers;
    }
}
