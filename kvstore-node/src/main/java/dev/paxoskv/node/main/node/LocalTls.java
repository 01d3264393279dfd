package dev.paxoskv.node.main.node;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import dev.paxoskv.node.shell.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * The certificates of a local cluster: one for all nodes, because all run on this machine, and one for the user root.
 *
 * @param directory the directory of the PEM files
 */
record LocalTls(Path directory) {
    private static final int DAYS = 3650;
    private static final Subject NODES =
            new Subject("paxoskv-local", List.of("localhost", "127.0.0.1", "::1"), 0, DAYS);
    private static final Subject ROOT = new Subject("root", List.of(), 0, DAYS);

    /** Returns whether the files exist. */
    boolean exists() {
        return Files.exists(rootKey());
    }

    /** Creates all files. */
    void create() throws IOException {
        PrivateFiles.createDirectories(directory);
        try (LocalAuthority authority = new LocalAuthority("PaxosKV local cluster")) {
            authority.writeCertificate(authority());
            authority.issue(NODES, certificate(), key());
            authority.issue(ROOT, rootCertificate(), rootKey());
        }
    }

    private Path authority() {
        return directory.resolve("ca.pem");
    }

    private Path certificate() {
        return directory.resolve("node.pem");
    }

    private Path key() {
        return directory.resolve("node-key.pem");
    }

    private Path rootCertificate() {
        return directory.resolve("root.pem");
    }

    private Path rootKey() {
        return directory.resolve("root-key.pem");
    }

    List<String> nodeOptions() {
        return List.of(
                "--tls-cert",
                certificate().toString(),
                "--tls-key",
                key().toString(),
                "--tls-ca",
                authority().toString());
    }

    /** The options with which curl, paxoskv and etcdctl verify the nodes, and log in as root. */
    String clientOptions() {
        return "--cacert " + ShellWord.of(authority()) + " --cert " + ShellWord.of(rootCertificate()) + " --key "
                + ShellWord.of(rootKey());
    }

    /** Verifies the nodes, and logs in as root. */
    SSLContext clientContext() throws IOException {
        return ClientTls.read(authority(), rootCertificate(), rootKey()).context();
    }
}
