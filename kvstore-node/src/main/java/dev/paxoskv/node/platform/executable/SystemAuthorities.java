package dev.paxoskv.node.platform.executable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.Key;
import java.security.KeyStoreSpi;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The CA certificates of the operating system, as a read-only key store. By default, a native executable would forever trust
 * those of the JDK that built it.
 */
final class SystemAuthorities extends KeyStoreSpi {
    static final String TYPE = "PEM-BUNDLE";

    private static final String STORE = "javax.net.ssl.trustStore";
    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*+-----END CERTIFICATE-----");

    /** Those of Debian, Red Hat, SUSE and others. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private final Map<String, Certificate> certificates = new HashMap<>();

    /** Offers this type of key store. */
    static final class Source extends Provider {
        Source() {
            super("PaxosKV", "1", "CA certificates in a PEM file");
            putService(new Service(this, "KeyStore", TYPE, SystemAuthorities.class.getName(), null, null) {
                @Override
                public Object newInstance(@Nullable Object parameter) {
                    return new SystemAuthorities();
                }
            });
        }
    }

    /** Makes them the default of all TLS clients, unless the user has named a trust store. They are read on first use. */
    static void trust(Map<String, String> environment) {
        if (System.getProperty(STORE) == null) {
            Security.addProvider(new Source());
            System.setProperty(STORE, bundle(environment));
            System.setProperty(STORE + "Type", TYPE);
        }
    }

    /** Returns the file, or the JDK's name for an empty store. */
    static String bundle(Map<String, String> environment) {
        String given = environment.getOrDefault("SSL_CERT_FILE", "");
        List<String> candidates = given.isEmpty() ? BUNDLES : List.of(given);
        return candidates.stream()
                .filter(path -> new File(path).isFile() && new File(path).canRead())
                .findFirst()
                .orElse("NONE");
    }

    @Override
    public void engineLoad(@Nullable InputStream file, char @Nullable [] password)
            throws IOException, CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        Matcher block = BLOCK.matcher(file == null ? "" : new String(file.readNBytes(MAX_BYTES), ISO_8859_1));
        while (block.find()) {
            try {
                InputStream one = new ByteArrayInputStream(block.group().getBytes(ISO_8859_1));
                certificates.put("ca-" + certificates.size(), factory.generateCertificate(one));
            } catch (CertificateException _) {
                // one that Java cannot read must not disable the others
            }
        }
    }

    @Override
    public Enumeration<String> engineAliases() {
        return Collections.enumeration(certificates.keySet());
    }

    @Override
    public @Nullable Certificate engineGetCertificate(String alias) {
        return certificates.get(alias);
    }

    @Override
    public boolean engineContainsAlias(String alias) {
        return certificates.containsKey(alias);
    }

    @Override
    public boolean engineIsCertificateEntry(String alias) {
        return certificates.containsKey(alias);
    }

    @Override
    public int engineSize() {
        return certificates.size();
    }

    @Override
    public boolean engineIsKeyEntry(String alias) {
        return false;
    }

    @Override
    public Key engineGetKey(String alias, char[] password) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Certificate[] engineGetCertificateChain(String alias) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Date engineGetCreationDate(String alias) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String engineGetCertificateAlias(Certificate certificate) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void engineSetCertificateEntry(String alias, Certificate certificate) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void engineDeleteEntry(String alias) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void engineStore(OutputStream file, char[] password) {
        throw new UnsupportedOperationException();
    }
}
