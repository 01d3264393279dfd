package dev.paxoskv.node.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts in the written directories. Stubs record the commands that need root, systemd or a cluster. */
class SetupScriptsTest {
    private static final String BACKUP = "BACKUP_LOCATION='my backups' BACKUP_KEEP=%s prod/backup/paxoskv-backup";

    @TempDir
    Path directory;

    @BeforeEach
    void createFiles() {
        setup("cluster", file("prod").toString(), "n1=n1.example.org", "n2=n2.example.org");
        succeeds("""
                mkdir -p bin paxoskv-1-jre/bin 'my backups'
                stub() { printf '#!/bin/sh\\n%s\\n' "$2" > "bin/$1"; chmod +x "bin/$1"; }
                for name in chown useradd systemctl; do stub $name "echo $name \\"\\$*\\" >> calls"; done
                stub id '[ "$1" = -u ] && echo 0'
                stub paxoskv '[ -z "${OUTAGE:-}" ] && touch "$3"'
                touch paxoskv-1-jre/bin/paxoskv
                tar -czf release.tar.gz paxoskv-1-jre
                """);
    }

    @Test
    void installsAServer() throws IOException {
        assertThat(shell("prod/servers/n1/install").errors()).contains("name the tarball");

        succeeds("prod/servers/n1/install release.tar.gz");

        assertThat(file("root/opt/paxoskv/bin/paxoskv")).exists();
        assertThat(names("root/etc/paxoskv"))
                .containsExactly("ca.pem", "node-key.pem", "node.env", "node.pem", "root-password");
        for (String secret : List.of("node-key.pem", "root-password")) {
            assertThat(Files.getPosixFilePermissions(file("root/etc/paxoskv/" + secret)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(file("calls")).content().contains("chown paxoskv root/etc/paxoskv/" + secret);
        }
        assertThat(file("calls")).content().contains("useradd").endsWith("systemctl enable --now paxoskv\n");
    }

    @Test
    void aSecondRunReplacesOnlyTheCertificate() {
        succeeds("prod/servers/n1/install release.tar.gz; echo mine >> root/etc/paxoskv/node.env");
        setup("renew", file("prod").toString());

        assertThat(shell("prod/servers/n1/install typo.tar.gz").errors()).contains("typo.tar.gz does not exist");
        assertThat(succeeds("prod/servers/n1/install release.tar.gz"))
                .contains("kept root/etc/paxoskv/node.env", "replaced the certificate");
        assertThat(succeeds("prod/servers/n1/install")).doesNotContain("replaced");

        assertThat(file("root/etc/paxoskv/node.env")).content().endsWith("mine\n");
        assertThat(file("root/etc/paxoskv/node.pem")).hasSameTextualContentAs(file("prod/servers/n1/node.pem"));
    }

    @Test
    void refusesTheDirectoryOfAnotherServerButNotThatOfTheBackups() {
        succeeds("prod/servers/n1/install release.tar.gz");

        CommandLineRun other = shell("prod/servers/n2/install");
        succeeds("prod/backup/install");

        assertThat(other.exitCode()).isOne();
        assertThat(other.errors()).contains("set up from another directory");
        assertThat(file("root/etc/paxoskv/node.pem")).hasSameTextualContentAs(file("prod/servers/n1/node.pem"));
        assertThat(file("root/usr/local/bin/paxoskv-backup")).isExecutable();
        assertThat(file("calls")).content().contains("systemctl enable --now paxoskv-backup.timer");
    }

    @Test
    void aBackupDeletesTheOldestBackupsAndNoOtherFile() throws IOException {
        backups("20010101T013000Z.age", "20010102T013000Z.age", "20010103T013000Z.age.part", "mine.age");

        succeeds(BACKUP.formatted(2));

        assertThat(names("my backups")).hasSize(3).contains("paxoskv-20010102T013000Z.age", "paxoskv-mine.age");
        assertThat(names("my backups")).noneMatch(name -> name.contains("20010101") || name.endsWith(".part"));
    }

    @Test
    void theNewBackupStaysIfTheClockIsBehind() throws IOException {
        backups("29990101T013000Z.age");

        succeeds(BACKUP.formatted(1));

        assertThat(names("my backups")).singleElement().isNotEqualTo("paxoskv-29990101T013000Z.age");
    }

    @Test
    void aFailedBackupDeletesNothing() throws IOException {
        backups("20010101T013000Z.age", "20010102T013000Z.age");

        assertThat(shell("OUTAGE=yes " + BACKUP.formatted(1)).exitCode()).isOne();

        assertThat(names("my backups")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "7d", "010"})
    void anInvalidNumberOfBackupsDeletesNothing(String keep) throws IOException {
        backups("20010101T013000Z.age");

        assertThat(shell(BACKUP.formatted(keep)).errors()).contains("invalid BACKUP_KEEP");

        assertThat(names("my backups")).containsExactly("paxoskv-20010101T013000Z.age");
    }

    private void backups(String... endings) throws IOException {
        for (String ending : endings) {
            Files.createFile(file("my backups/paxoskv-" + ending));
        }
    }

    private static void setup(String... arguments) {
        CommandLineRun run = CommandLineRun.of(
                Stream.concat(Stream.of("setup"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.errors()).isZero();
    }

    private CommandLineRun shell(String script) {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(directory.toFile());
        builder.environment().put("PATH", file("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("DESTDIR", "root");
        return CommandLineRun.ofProcess(builder, new byte[0]);
    }

    private String succeeds(String script) {
        CommandLineRun run = shell(script);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private List<String> names(String folder) throws IOException {
        try (Stream<Path> files = Files.list(file(folder))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
