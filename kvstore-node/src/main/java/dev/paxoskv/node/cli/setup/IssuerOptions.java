package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cli.setup.Names.usage;

import dev.paxoskv.node.cli.common.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of all commands that issue certificates. */
final class IssuerOptions {
    private static final int MOST_DAYS = 3650;

    @Option(
            names = "--ca-key",
            paramLabel = "FILE",
            description = "The private key of the CA (PEM), if it is not 'ca-key.pem' in DIRECTORY. It is not copied.")
    private @Nullable Path key;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "How long the certificates are valid, at most 3650 (default: 365).")
    private int days = 365;

    /** Returns the CA for a new cluster: the one with this certificate, or a new one. */
    Issuer forNewCluster(String name, @Nullable Path certificate, Console console) {
        if (certificate == null && key == null) {
            return Issuer.create(name, days());
        }
        if (certificate == null || key == null) {
            throw usage("an existing CA needs both --ca-cert and --ca-key");
        }
        return Issuer.read(certificate, key, days(), console).alone();
    }

    Issuer of(ClusterDirectory directory, Console console) {
        if (!Files.exists(directory.authority())) {
            throw usage(directory.authority() + " does not exist; name the directory that 'paxoskv setup cluster' has"
                    + " written");
        }
        if (key == null && !Files.exists(directory.authorityKey())) {
            throw usage(directory.authorityKey() + " does not exist; name the directory that 'paxoskv setup cluster'"
                    + " has written, or the key of the CA with --ca-key");
        }
        return Issuer.read(directory.authority(), key != null ? key : directory.authorityKey(), days(), console);
    }

    private int days() {
        if (days < 1 || days > MOST_DAYS) {
            throw usage("--days must be from 1 to " + MOST_DAYS + " (got " + days + ")");
        }
        return days;
    }
}
