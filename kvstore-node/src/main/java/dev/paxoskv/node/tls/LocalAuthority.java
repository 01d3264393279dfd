package dev.paxoskv.node.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A certificate authority for clusters on this machine. It issues certificates with the JDK's keytool, as PEM files. Closing
 * it deletes its own key. Used by one thread.
 */
public final class LocalAuthority implements AutoCloseable {
    private static final String PASSWORD_VARIABLE = "PAXOSKV_KEYTOOL_PASSWORD";
    private static final String AUTHORITY = "ca";
    private static final int AUTHORITY_DAYS = 3650;

    private final Path directory;
    private final Path store;
    private final String password = UUID.randomUUID().toString();
    private int issued;

    /**
     * The subject of a certificate.
     *
     * @param commonName the name of a node or a user
     * @param hosts the host names and IP addresses of a node; none for a user
     * @param firstDay the first valid day: 0 for today, -1 for yesterday
     * @param days the number of valid days
     */
    public record Subject(String commonName, List<String> hosts, int firstDay, int days) {

        private String extensions() {
            return hosts.isEmpty() ? "eku=clientAuth" : "eku=serverAuth,clientAuth";
        }

        private String names() {
            return String.join(
                    ",",
                    hosts.stream()
                            .map(host -> (host.matches("[0-9.]+|.*:.*") ? "ip:" : "dns:") + host)
                            .toList());
        }
    }

    /**
     * Creates an authority with a new key.
     *
     * @throws IOException if keytool fails
     */
    public LocalAuthority(String name) throws IOException {
        directory = Files.createTempDirectory("paxoskv-ca");
        store = directory.resolve("keys.p12");
        generate(
                AUTHORITY,
                name,
                0,
                AUTHORITY_DAYS,
                List.of("-ext", "bc:c=ca:true", "-ext", "ku:c=keyCertSign,cRLSign"));
    }

    /** Writes the CA certificate. */
    public void writeCertificate(Path file) throws IOException {
        Files.writeString(file, pem("CERTIFICATE", entry(AUTHORITY).certificate()));
    }

    /**
     * Issues a certificate with a new key.
     *
     * @param certificate the file for the certificate
     * @param key the file for the private key, which only its owner can read
     */
    public void issue(Subject subject, Path certificate, Path key) throws IOException {
        String alias = "issued" + issued++;
        List<String> options = new ArrayList<>(List.of("-signer", AUTHORITY, "-ext", subject.extensions()));
        if (!subject.hosts().isEmpty()) {
            options.addAll(List.of("-ext", "san=" + subject.names()));
        }
        generate(alias, subject.commonName(), subject.firstDay(), subject.days(), options);
        Entry entry = entry(alias);
        Files.writeString(certificate, pem("CERTIFICATE", entry.certificate()));
        Files.deleteIfExists(key);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, pem("PRIVATE KEY", entry.key()));
    }

    private void generate(String alias, String name, int firstDay, int days, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                alias,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-dname",
                "CN=" + name,
                "-startdate",
                (firstDay < 0 ? "" : "+") + firstDay + "d",
                "-validity",
                Integer.toString(days),
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass:env",
                PASSWORD_VARIABLE));
        command.addAll(options);
        ProcessBuilder keytool = new ProcessBuilder(command).redirectErrorStream(true);
        keytool.environment().put(PASSWORD_VARIABLE, password);
        run(keytool);
    }

    private static void run(ProcessBuilder keytool) throws IOException {
        Process process = keytool.start();
        process.getOutputStream().close();
        try {
            // its few lines of output fit into the pipe
            if (!process.waitFor(5, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IOException("keytool did not end within 5 minutes");
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.exitValue() != 0) {
                throw new IOException("keytool failed: " + output.strip());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running keytool", stopped);
        }
    }

    /** Reads a key or certificate that keytool wrote. */
    private Entry entry(String alias) throws IOException {
        try (InputStream in = Files.newInputStream(store)) {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(in, password.toCharArray());
            return new Entry(
                    keys.getCertificate(alias).getEncoded(),
                    keys.getKey(alias, password.toCharArray()).getEncoded());
        } catch (GeneralSecurityException unreadable) {
            throw new IOException("cannot read the output of keytool", unreadable);
        }
    }

    private record Entry(byte[] certificate, byte[] key) {}

    private static String pem(String label, byte[] der) {
        byte[] text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encode(der);
        return "-----BEGIN " + label + "-----\n" + new String(text, StandardCharsets.US_ASCII) + "\n-----END " + label
                + "-----\n";
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(store);
        Files.deleteIfExists(directory);
    }
}
