package dev.paxoskv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingFilesTest {
    private final SmallRyeConfigBuilder sources = new SmallRyeConfigBuilder();
    private final SettingProblems problems = new SettingProblems(_ -> {});

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({".env,PAXOSKV_DATA", "config/application.properties,paxoskv.data"})
    void namesAMalformedFileWithSettings(String name, String key) throws IOException {
        Files.createDirectory(directory.resolve("config"));
        Path file = Files.writeString(directory.resolve(name), key + "=D:\\uploads");
        assertThatThrownBy(() -> SettingFiles.guard(sources, directory))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void rejectsSettingsThatOnlyOtherProgramsWouldRead() throws IOException {
        Files.writeString(
                directory.resolve(".env"),
                "export PAXOSKV_DATA=d\nM=D:\\\nPAXOSKV_NAME=a\nPAXOSKV_ID=1\nexport PAXOSKV_INDEX=0\n");
        SettingFiles.withDotEnv(directory, Map.of("PAXOSKV_INDEX", "0"), problems);
        assertThatThrownBy(problems::requireNone)
                .hasMessageContainingAll("PAXOSKV_DATA", "PAXOSKV_NAME", "first move its data")
                .hasMessageNotContainingAny("PAXOSKV_ID", "PAXOSKV_INDEX");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void rejectsASettingThatTheEncodingHides(String encoding) throws IOException {
        Files.writeString(
                directory.resolve(".env"),
                Character.toString(0xFEFF) + "PAXOSKV_TLS_CLIENT_CERT_AUTH=true\n",
                Charset.forName(encoding));
        SettingFiles.withDotEnv(directory, Map.of(), problems);
        assertThatThrownBy(problems::requireNone).hasMessageContaining("cannot read PAXOSKV_TLS_CLIENT_CERT_AUTH");
    }

    @Test
    void passesOtherVariablesOnToTheCheckOfNames() throws IOException {
        Files.writeString(directory.resolve(".env"), "export PAXOSKV_ENDPOINTS=a:1\nPAXOSKV_DAAT=d\nPAXOSKV_ID=1\n");
        assertThat(SettingFiles.withDotEnv(directory, Map.of("PAXOSKV_ID", "2"), problems))
                .isEqualTo(Map.of("PAXOSKV_ENDPOINTS", "a:1", "PAXOSKV_DAAT", "d", "PAXOSKV_ID", "2"));
        problems.requireNone();
    }

    @Test
    void leavesOutOnlyTheMalformedFileOfAnotherProgram() throws IOException {
        Files.writeString(directory.resolve(".env"), "MEDIA=D:\\uploads");
        SettingFiles.guard(sources.addDefaultSources(), directory);
        assertThat(sources.isAddDefaultSources()).isFalse();
        assertThat(sources.build().getPropertyNames()).contains("PATH", "user.dir", "quarkus.log.console.filter");
    }

    @Test
    void rejectsASettingThatIsLostAfterACarriageReturn() throws IOException {
        Path file = Files.writeString(directory.resolve("a b+.properties"), "# node\rpaxoskv.name=a\rpaxoskv.data=d\r");
        sources.withSources(new PropertiesConfigSource(file.toUri().toURL()));
        assertThatThrownBy(() -> NodeConfig.read(sources, Map.of(), _ -> {}))
                .hasMessageContainingAll("paxoskv.data", "Unix line ends");
    }
}
