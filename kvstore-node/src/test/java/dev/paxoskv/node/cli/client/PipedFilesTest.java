package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.node.main.Pipes;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PipedFilesTest {
    @TempDir
    private Path directory;

    @Test
    void onePipeServesAsCertificateAndKeyOfEachConnection() throws Exception {
        TestCertificates user = TestCertificates.USER;
        String both = Files.readString(user.certificate()) + Files.readString(user.key());
        Path pipe = Pipes.create(directory.resolve("pipe"), both.getBytes(UTF_8));
        for (int i = 0; i < 2; i++) {
            assertThat(Pem.certificates(pipe)).isEqualTo(Pem.certificates(user.certificate()));
            assertThat(ClientTls.read(pipe, pipe, pipe, _ -> {}).context()).isNotNull();
            assertThat(TextReader.readString(pipe, both.length())).isEqualToNormalizingNewlines(both);
        }
    }
}
