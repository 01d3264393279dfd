package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares answers about users, roles, logins and permissions with those of etcd; see {@link AuthScript}. */
class AuthComparisonTest {

    @TempDir
    Path directory;

    @Test
    void answersEqualThoseOfEtcd() throws IOException, InterruptedException {
        try (LocalEtcd local = new LocalEtcd(0)) {
            assertThat(AuthScript.run(local.port)).isEqualTo(AuthScript.recorded());
        }
    }

    @Test
    @Tag("full")
    void etcdStillGivesTheRecordedAnswers() throws IOException, InterruptedException {
        Optional<Path> binary = EtcdProcess.binary();
        assumeTrue(binary.isPresent(), "etcd is not installed");
        try (EtcdProcess etcd = new EtcdProcess(binary.orElseThrow(), directory);
                EtcdConnection connection = new EtcdConnection(etcd.port)) {
            connection.status();
            assertThat(AuthScript.run(etcd.port)).isEqualTo(AuthScript.recorded());
        }
    }
}
