package dev.paxoskv.node.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The renewal of all certificates of a directory. The keys stay, so that one file changes for each node or client, and no
 * reader finds a certificate beside the wrong key.
 *
 * @param certificates the new certificate for each file
 * @param previous the directory with copies of the old certificates
 */
record Renewal(Map<Path, X509Certificate> certificates, Path previous) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    static Renewal run(ClusterDirectory directory, Issuer issuer) {
        Path previous = directory.path().resolve("previous").resolve(TIME.format(Instant.now()));
        Map<Path, X509Certificate> renewed = new LinkedHashMap<>();
        NewFiles copies = new NewFiles();
        for (Path file : directory.certificates()) {
            renewed.put(file, issuer.renew(file));
            copies.add(previous.resolve(directory.path().relativize(file)), ClusterDirectory.read(file));
        }
        if (renewed.isEmpty()) {
            throw new CommandFailure(ExitCode.ERROR, directory.path() + " has no certificates to renew");
        }
        copies.write();
        renewed.forEach(Renewal::replace);
        return new Renewal(renewed, previous);
    }

    private static void replace(Path file, X509Certificate certificate) {
        try (SnapshotOutput out = SnapshotLocation.of(file).write(false)) {
            var mode = Files.getPosixFilePermissions(file);
            out.restart();
            out.write(LocalAuthority.pem(certificate).getBytes(UTF_8));
            out.complete(null);
            Files.setPosixFilePermissions(file, mode);
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.ERROR, "cannot write " + file + ": " + Causes.of(failure) + "; run the command again");
        }
    }
}
