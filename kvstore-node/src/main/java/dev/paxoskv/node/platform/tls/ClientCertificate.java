package dev.paxoskv.node.platform.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The certificate of an open connection, which can be revoked or expire long after the handshake. Thread-safe. */
public final class ClientCertificate {
    private final TlsIdentity identity;
    private final SSLSession session;
    private final List<X509Certificate> chain;

    private final long expiry;

    private ClientCertificate(TlsIdentity identity, SSLSession session, List<X509Certificate> chain) {
        this.identity = identity;
        this.session = session;
        this.chain = chain;

        long now = System.currentTimeMillis();
        // a client may send an expired CA certificate that the handshake did not need
        expiry = chain.stream()
                .mapToLong(each -> each.getNotAfter().toInstant().toEpochMilli())
                .filter(end -> end >= now)
                .reduce(chain.getFirst().getNotAfter().toInstant().toEpochMilli(), Math::min);
    }

    static @Nullable ClientCertificate in(SSLSession session, TlsIdentity identity) {
        try {
            List<X509Certificate> chain = Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
            return new ClientCertificate(identity, session, chain);
        } catch (SSLPeerUnverifiedException none) {
            return null;
        }
    }

    /** Returns why the certificate gives no more access, and then keeps the client from resuming its session; else null. */
    public @Nullable String lapse() {
        boolean revoked = identity.isRevoked(chain);
        if (!revoked && System.currentTimeMillis() <= expiry) {
            return null;
        }
        session.invalidate();
        return "the client certificate " + (revoked ? "is revoked" : "has expired") + "; connect with a new one";
    }
}
