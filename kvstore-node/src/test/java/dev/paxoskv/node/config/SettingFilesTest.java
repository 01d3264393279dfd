package dev.paxoskv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingFilesTest {
    private final SmallRyeConfigBuilder sources = new SmallRyeConfigBuilder();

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
    void warnsOfVariablesThatOnlyOtherProgramsWouldRead() throws IOException {
        Files.writeString(
                directory.resolve(".env"),
                "export PAXOSKV_DATA=d\nM=D:\\\nPAXOSKV_NAME=a\nPAXOSKV_ID=1\nexport PAXOSKV_INDEX=0\n");
        List<String> warnings = new ArrayList<>();
        SettingFiles.checkVariables(directory, Map.of("PAXOSKV_INDEX", "0"), new Flaws.Collector(warnings::add));
        assertThat(warnings).map(line -> line.split(" ", 2)[0]).containsExactly("PAXOSKV_DATA", "PAXOSKV_NAME");
    }

    @Test
    void leavesOutOnlyTheMalformedFileOfAnotherProgram() throws IOException {
        Files.writeString(directory.resolve(".env"), "MEDIA=D:\\uploads");
        SettingFiles.guard(sources.addDefaultSources(), directory);
        assertThat(sources.isAddDefaultSources()).isFalse();
        assertThat(sources.build().getPropertyNames()).contains("PATH", "user.dir", "quarkus.log.console.filter");
    }

    @Test
    void aSettingThatIsLostAfterACarriageReturnIsAFlaw() throws IOException {
        Path file = Files.writeString(directory.resolve("a b+.properties"), "# node\rpaxoskv.name=a\rpaxoskv.data=d\r");
        sources.withSources(new PropertiesConfigSource(file.toUri().toURL()));
        assertThat(NodeConfig.read(sources, Map.of(), _ -> {}).flaws().problems())
                .singleElement()
                .asString()
                .contains("paxoskv.data", "Unix line ends");
    }
}
