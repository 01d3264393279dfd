package dev.paxoskv.node.platform.executable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageBuilderTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"25", "25.0.2", "25.0.3.0-Final", "25.0.0-dev817b6075e28"})
    void acceptsEachUpdateOfItsRelease(String version) {
        assertThatCode(new ImageBuilder(version, home)::requireSupported).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"25.1", "25.1.3", "25.10.0", "26.0.0", "24.2.1.0-Final", "unknown"})
    void rejectsOtherReleases(String version) {
        assertThatThrownBy(new ImageBuilder(version, home)::requireSupported)
                .hasMessageEndingWith("25.0, but this is " + version);
    }

    @Test
    void noticesHaveEachLicenseOnce() throws IOException {
        Path base = Files.createDirectories(home.resolve("legal/java.base"));
        Files.createSymbolicLink(base.resolve("link"), Files.writeString(base.resolve("zlib.md"), "terms of zlib"));
        Files.writeString(home.resolve("THIRD_PARTY_LICENSE.txt"), "terms of the builder");
        Files.writeString(home.resolve("README.md"), "no terms");

        new ImageBuilder("25.0.2", home).writeNotices(home.resolve("out"));

        assertThat(Files.readString(home.resolve("out")))
                .containsOnlyOnce("terms of zlib")
                .contains("terms of the builder")
                .doesNotContain("no terms");
    }
}
