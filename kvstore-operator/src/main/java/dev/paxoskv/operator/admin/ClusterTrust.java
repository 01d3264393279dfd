package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.TlsContexts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the certificates of a cluster's members: by its CA certificates, and by the domain of its pods. The operator
 * cannot verify host names, because it connects to the IP addresses of pods, which no certificate contains.
 *
 * @param authorities the trusted CA certificates, as PEM
 * @param domain the part of a pod's host name that follows the name of the pod
 * @param login the certificate with which the operator logs in if the cluster has users; null if there is none
 */
public record ClusterTrust(
        String authorities, String domain, @Nullable ClientCertificate login) {

    /** A text without secrets that changes with the authorities, and with each renewal of the login certificate. */
    public String certificates() {
        return login == null ? authorities : authorities + login.certificate().getSerialNumber();
    }

    /** The TLS context for connections to the members. */
    SSLContext context() throws GeneralSecurityException {
        return TlsContexts.of(new Verifier(this, trustManager()), keyManager());
    }

    /** Sends the login certificate only to members that trust its authority. */
    private @Nullable KeyManager keyManager() throws GeneralSecurityException {
        if (login == null) {
            return null;
        }
        char[] noPassword = {};
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("login", login.key(), noPassword, new Certificate[] {login.certificate()});
            KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(store, noPassword);
            return factory.getKeyManagers()[0];
        } catch (IOException impossible) {
            throw new IllegalStateException("an empty key store needs no input", impossible);
        }
    }

    /**
     * Checks the certificate of a member.
     *
     * @param chain the certificate, followed by those of intermediate authorities
     * @throws GeneralSecurityException if it is not trusted
     */
    public void check(List<X509Certificate> chain) throws GeneralSecurityException {
        new Verifier(this, trustManager()).checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
    }

    private X509TrustManager trustManager() throws GeneralSecurityException {
        Collection<? extends Certificate> trusted = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(authorities.getBytes(StandardCharsets.UTF_8)));
        return TlsContexts.trusting(
                trusted.stream().map(X509Certificate.class::cast).toList());
    }

    private void checkName(X509Certificate certificate) throws CertificateException {
        if (!CertificateHosts.includeAnyBelow(certificate, domain)) {
            throw new CertificateException(
                    "the certificate is not for *." + domain + ": add this to its subject alternative names");
        }
    }

    /** Extends this type because the JDK then does not verify the host name. */
    private static final class Verifier extends X509ExtendedTrustManager {
        private final ClusterTrust trust;
        private final X509TrustManager authorities;

        Verifier(ClusterTrust trust, X509TrustManager authorities) {
            this.trust = trust;
            this.authorities = authorities;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            authorities.checkServerTrusted(chain, authType);
            trust.checkName(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("the operator accepts no clients");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authorities.getAcceptedIssuers();
        }
    }
}
