package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingNamesTest {
    private static final Path LIST =
            Path.of("../kvstore-operator/src/main/resources/dev/paxoskv/operator/dependent/member-settings.txt");

    /** The operator does not give members a setting that its list lacks. */
    @Test
    void theOperatorListsExactlyTheSettingsOfTheNode() throws IOException {
        List<String> listed = Files.readAllLines(LIST).stream()
                .filter(line -> !line.startsWith("#") && line.endsWith(" node"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();

        assertThat(listed).as("the settings in %s", LIST).containsExactlyInAnyOrderElementsOf(SettingNames.ALL);
    }
}
