package dev.paxoskv.operator.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The CA of a company, which issues whatever a test requests. */
public final class OtherIssuer {

    final Instant now = Instant.now();
    final Authority authority;

    /** Creates a CA with this common name. */
    public OtherIssuer(String name) {
        authority = Authority.create(name, now);
    }

    /** Creates a CA that expires after this time. */
    public OtherIssuer(String name, Duration left) {
        authority = Authority.create(name, now.plus(left).minus(Duration.ofDays(3650)));
    }

    /**
     * Issues a certificate that is valid from an hour ago until tomorrow.
     *
     * @param usages the bits of {@link KeyUsage}; 0 for a certificate without this extension
     * @param purposes empty for a certificate without this extension
     */
    Credentials issue(List<String> hosts, int usages, List<KeyPurposeId> purposes) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair keys = generator.generateKeyPair();
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    authority.certificate(),
                    BigInteger.TEN,
                    Date.from(now.minus(Duration.ofHours(1))),
                    Date.from(now.plus(Duration.ofDays(1))),
                    new X500Principal("CN=member"),
                    keys.getPublic());
            GeneralName[] names = hosts.stream()
                    .map(host -> new GeneralName(GeneralName.dNSName, host))
                    .toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
            if (usages != 0) {
                builder.addExtension(Extension.keyUsage, true, new KeyUsage(usages));
            }
            if (!purposes.isEmpty()) {
                builder.addExtension(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
            }
            return new Credentials(
                    Pem.of(new JcaX509CertificateConverter().getCertificate(builder.build(signer()))),
                    Pem.of(keys.getPrivate()),
                    certificate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The data of a Secret for members with these hosts. */
    public Map<String, String> secret(String hosts) {
        return issue(List.of(hosts), 0, List.of()).data();
    }

    /** The data of a Secret with which a user logs in. */
    public Map<String, String> login(String user) {
        return authority.issue(user, List.of("client.example.org"), now).data();
    }

    /**
     * Issues a revocation list that is valid until tomorrow, as PEM.
     *
     * @param serial the revoked certificate; those of {@link #issue} have the number 10
     */
    public String revocationList(int serial) {
        try {
            X509v2CRLBuilder builder = new JcaX509v2CRLBuilder(authority.certificate(), Date.from(now))
                    .setNextUpdate(Date.from(now.plus(Duration.ofDays(1))))
                    .addCRLEntry(BigInteger.valueOf(serial), Date.from(now), CRLReason.keyCompromise);
            return Pem.of(new JcaX509CRLConverter().getCRL(builder.build(signer())));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The certificate of this CA, as PEM. */
    public String certificate() {
        return Pem.of(authority.certificate());
    }

    private ContentSigner signer() throws OperatorCreationException {
        return new JcaContentSignerBuilder("SHA256withECDSA").build(authority.key());
    }
}
