package dev.paxoskv.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.node.tls.TestCertificates;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EpollLibraryTest {
    @Test
    void usesTheVolumeOfTheDataOnlyWithoutATemporaryDirectory(@TempDir Path temporary, @TempDir Path volume) {
        Path data = volume.resolve("new/n1");

        assertThat(EpollLibrary.directory(temporary, data)).contains(temporary);
        assertThat(EpollLibrary.directory(temporary.resolve("missing"), data)).contains(volume);
        assertThat(temporary).isEmptyDirectory();
        assertThat(volume).isEmptyDirectory();
    }
}
