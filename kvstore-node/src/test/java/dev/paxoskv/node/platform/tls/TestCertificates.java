package dev.paxoskv.node.platform.tls;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.CurrentKeyManager;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import dev.paxoskv.node.platform.tls.TlsOptions.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Certificates for tests, from two authorities that do not trust each other. They are created once a day for all test JVMs,
 * and again after a change of {@link LocalAuthority}.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists of hosts do not change
public enum TestCertificates {
    /** A node on this machine. */
    NODE("ours", new Subject("node", List.of("127.0.0.1", "localhost"), -1, 10)),
    /** The same node after a renewal, by another authority. */
    RENEWED("theirs", new Subject("node", List.of("127.0.0.1", "localhost"), -1, 10)),
    /** A node on another machine. */
    OTHER_HOST("ours", new Subject("other", List.of("127.0.0.2", "other.example", "*.wild.example"), -1, 10)),
    /** A node at a loopback address of either family, or in a network of the fault check. */
    ALL_HOSTS("ours", new Subject("node", allHosts(), -1, 10)),
    /** A node on this machine whose certificate expired yesterday. */
    EXPIRED("ours", new Subject("late", List.of("127.0.0.1"), -10, 9)),
    /** A user. */
    USER("ours", new Subject("alice", List.of(), -1, 10)),
    /** The user with all permissions. */
    ROOT("ours", new Subject("root", List.of(), -1, 10));

    private static final Path DIRECTORY = shared();

    private final String authority;
    private final Subject subject;

    TestCertificates(String authority, Subject subject) {
        this.authority = authority;
        this.subject = subject;
    }

    private static List<String> allHosts() {
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1", "::1"));
        for (int node = 1; node <= 6; node++) {
            hosts.addAll(List.of("10.0.0." + node, "fd00::" + node));
        }
        return hosts;
    }

    /** Test JVMs that run at the same time wait here until the files are complete. */
    private static Path shared() {
        Path all = Path.of("target", "test-certificates").toAbsolutePath();
        List<String> subjects = Arrays.stream(values())
                .map(each -> each.authority + each.subject)
                .toList();
        try {
            String issuer =
                    Files.readString(Path.of("src/main/java/dev/paxoskv/node/platform/tls/LocalAuthority.java"));
            String version = Integer.toHexString(Objects.hash(issuer, subjects));
            Path directory = all.resolve(LocalDate.now(ZoneOffset.UTC) + "-" + version);
            Files.createDirectories(all);
            try (FileChannel file = FileChannel.open(all.resolve("lock"), CREATE, WRITE);
                    FileLock _ = file.lock()) {
                if (!Files.exists(directory)) {
                    Files.move(create(all), directory);
                }
            }
            return directory;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Creates all files in a new directory. */
    private static Path create(Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent, "unfinished");
        for (String name : List.of("ours", "theirs")) {
            try (LocalAuthority issuer = new LocalAuthority(name)) {
                issuer.writeCertificate(directory.resolve(name + ".pem"));
                for (TestCertificates each : values()) {
                    if (each.authority.equals(name)) {
                        issuer.issue(
                                each.subject, directory.resolve(each + ".pem"), directory.resolve(each + "-key.pem"));
                    }
                }
            }
        }
        return directory;
    }

    /** Returns the file of the certificate. */
    public Path certificate() {
        return DIRECTORY.resolve(this + ".pem");
    }

    /** Returns the file of its private key. */
    public Path key() {
        return DIRECTORY.resolve(this + "-key.pem");
    }

    /** Returns the certificate of the authority that issued it. */
    public Path authority() {
        return DIRECTORY.resolve(authority + ".pem");
    }

    /** Returns these files as flags of a node. */
    public List<String> flags() {
        return List.of("--tls-cert=" + certificate(), "--tls-key=" + key(), "--tls-ca=" + authority());
    }

    /** Returns these files as environment variables of a node. */
    public Map<String, String> variables() {
        return Map.of(
                "PAXOSKV_TLS_CERT_FILE", certificate().toString(),
                "PAXOSKV_TLS_KEY_FILE", key().toString(),
                "PAXOSKV_TLS_CA_FILE", authority().toString());
    }

    /** Returns TLS options that use these files directly. */
    public TlsOptions options() {
        return new TlsOptions(certificate(), key(), authority(), Mode.REQUIRED, false, Duration.ofHours(1));
    }

    /** Returns a client with this certificate, which trusts the authority that issued it. */
    public ClientTls client() {
        return client(List.of(authority()));
    }

    /** Returns a client that presents this certificate, even if it is not valid, and trusts these authorities. */
    public ClientTls client(List<Path> authorities) {
        try {
            List<X509Certificate> chain = Pem.certificates(certificate());
            Credentials credentials =
                    new Credentials(chain, Pem.key(key(), chain.getFirst().getPublicKey()));
            List<X509Certificate> trusted = new ArrayList<>();
            for (Path authority : authorities) {
                trusted.addAll(Pem.certificates(authority));
            }
            return new ClientTls(new CurrentTrustManager(trusted), new CurrentKeyManager(credentials));
        } catch (TlsException unusable) {
            throw new IllegalStateException(unusable);
        }
    }

    /** Returns the TLS of a node with these files, even if the certificate is not that of a node. */
    public NodeTls node() {
        return new NodeTls(identity(options()), false);
    }

    /** Reads valid files. */
    public static TlsIdentity identity(TlsOptions options) {
        try {
            return new TlsIdentity(options);
        } catch (TlsException unusable) {
            throw new IllegalStateException(unusable);
        }
    }

    /** Copies the files into a directory, and returns TLS options that use the copies. */
    public TlsOptions installIn(Path directory) {
        return new TlsOptions(
                install(certificate(), directory.resolve("node.pem")),
                install(key(), directory.resolve("key.pem")),
                install(authority(), directory.resolve("ca.pem")),
                Mode.REQUIRED,
                false,
                Duration.ofMillis(20));
    }

    private static Path install(Path from, Path to) {
        try {
            return Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
