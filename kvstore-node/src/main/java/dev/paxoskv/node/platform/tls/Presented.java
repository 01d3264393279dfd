package dev.paxoskv.node.platform.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;

/**
 * The certificates of the other side of a connection. Java verifies them only when a session begins. A caller can resume
 * the session later, so they are verified again here.
 *
 * @param chain empty if it has presented none
 * @param isValid whether they were valid when this was created
 */
record Presented(List<X509Certificate> chain, boolean isValid) {
    static final Presented NOTHING = new Presented(List.of(), false);

    static Presented in(SSLSession session, X509TrustManager trust) {
        X509Certificate[] chain;
        try {
            chain = Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
        } catch (SSLPeerUnverifiedException none) {
            return NOTHING;
        }
        try {
            trust.checkClientTrusted(chain, "UNKNOWN");
            return new Presented(List.of(chain), true);
        } catch (CertificateException invalid) {
            return new Presented(List.of(chain), false);
        }
    }
}
