package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.platform.input.ConfigException;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingFilesTest {
    private static final String STORE = "paxoskv.mv";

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
    void readsTheFilesThatWindowsSaves(String encoding) throws IOException {
        Files.createDirectory(directory.resolve("config"));
        Charset charset = Charset.forName(encoding);
        Files.writeString(directory.resolve(".env"), "\ufeffPAXOSKV_NAME=a\r\nPAXOSKV_AUDIT_FILE=log\r\n", charset);
        Files.writeString(
                directory.resolve("config/application.properties"),
                "\ufeffpaxoskv.compaction.retention=2h\r\npaxoskv.name=b\r\n",
                charset);

        NodeConfig config = read();

        assertThat(config.name()).isEqualTo("a");
        assertThat(config.auditFile()).contains(Path.of("log"));
        assertThat(config.retention()).hasHours(2);
        SettingFiles.withDotEnv(directory, Map.of(), problems);
        problems.requireNone();
    }

    @Test
    void rejectsASettingThatIsHiddenInAFileWithInvalidBytes() throws IOException {
        Path file = Files.writeString(directory.resolve(".env"), "\ufeffPAXOSKV_TLS_CLIENT_CERT_AUTH=true\n#");
        Files.write(file, new byte[] {(byte) 0xF6}, StandardOpenOption.APPEND);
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
    void readsLinesThatEndWithACarriageReturnAlone() throws IOException {
        Files.createDirectory(directory.resolve("config"));
        Files.writeString(
                directory.resolve("config/application.properties"),
                "# größe\rpaxoskv.name=a\rpaxoskv.compaction.retention=2h\r",
                StandardCharsets.ISO_8859_1);
        NodeConfig config = read();
        assertThat(config.name()).isEqualTo("a");
        assertThat(config.retention()).hasHours(2);
    }

    @ParameterizedTest
    @CsvSource({"data/single", "default.etcd"})
    void findsDataThatANodeHasStoredWithoutItsSetting(String usual) throws IOException {
        assertThat(PathSettings.dataElsewhere(directory, "volume")).isEmpty();
        Files.createDirectories(directory.resolve(usual).resolve(STORE));
        assertThat(PathSettings.dataElsewhere(directory, "volume")).contains(directory.resolve(usual));
        Files.createDirectories(directory.resolve("volume").resolve(STORE));
        assertThat(PathSettings.dataElsewhere(directory, "volume")).isEmpty();
    }

    private NodeConfig read() {
        SettingFiles.guard(sources, directory);
        return NodeConfig.read(sources, Map.of(), _ -> {});
    }
}
