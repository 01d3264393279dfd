package dev.paxoskv.node.server.runtime;

import com.google.common.hash.Hashing;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.node.platform.tls.NodeTls;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Describes the certificates of a node for its status. */
final class LoadedCertificates {
    /** A file can be the bundle of an operating system, and each report travels between the members. */
    private static final int MOST_FOR_A_USE = 16;

    private LoadedCertificates() {}

    static List<MemberStatus.Certificate> of(NodeTls tls) {
        return tls.loaded().entrySet().stream()
                .flatMap(use -> use.getValue().stream()
                        .sorted(Comparator.comparing(X509Certificate::getNotBefore)
                                .reversed())
                        .limit(MOST_FOR_A_USE)
                        .map(certificate -> describe(use.getKey(), certificate)))
                .toList();
    }

    private static MemberStatus.Certificate describe(NodeTls.Use use, X509Certificate certificate) {
        try {
            return new MemberStatus.Certificate(
                    use.name().toLowerCase(Locale.ROOT),
                    certificate.getSubjectX500Principal().getName(),
                    certificate.getIssuerX500Principal().getName(),
                    Hashing.sha256().hashBytes(certificate.getEncoded()).toString(),
                    certificate.getNotAfter().toInstant().toString());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a loaded certificate has no encoding", e);
        }
    }
}
