package dev.paxoskv.node.platform.tls;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;

/**
 * Verifies each connection to the peer port once, so that a resumed session cannot outlive a revocation. After that, the
 * transport asks {@link NodeTls#hasLapsed} with each probe.
 */
final class MemberVerification extends ServerTransportFilter {
    private static final Attributes.Key<String> REJECTION = Attributes.Key.create("paxoskv.rejection");

    private final X509TrustManager trust;

    MemberVerification(X509TrustManager trust) {
        this.trust = trust;
    }

    @Override
    public Attributes transportReady(Attributes connection) {
        SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null || Presented.in(session, trust).isValid()) {
            return connection;
        }
        return connection.toBuilder()
                .set(REJECTION, "the certificate of the resumed TLS session is expired, revoked or not trusted")
                .build();
    }

    /** Returns why a connection is rejected; empty if it is not. */
    static Optional<String> rejectionOf(Attributes connection) {
        return Optional.ofNullable(connection.get(REJECTION));
    }
}
