package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.message.Envelope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The manual's table of feature levels agrees with the code. */
class FeatureLevelTableTest {
    private static final Path PAGE = Path.of("../src-docs/operations/upgrade.md");

    @Test
    void hasOneRowForEachLevel() throws IOException {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("| level | adds |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList();

        assertThat(rows).hasSameSizeAs(FeatureLevel.values()).hasSize(Envelope.PROTOCOL_VERSION);
        for (FeatureLevel level : FeatureLevel.values()) {
            assertThat(rows.get(level.number() - 1))
                    .startsWith("| " + level.number() + " |")
                    .contains(subject(level));
        }
    }

    private static String subject(FeatureLevel level) {
        return switch (level) {
            case BASE -> "transactions";
            case MEMBERSHIP -> "changes of the members";
            case EXAMINED_KEYS -> "keys that a request examines";
            case LEASES -> "leases";
            case AUTH -> "users and roles";
            case QUOTA -> "quotas";
            case SMALL_REPLIES -> "stored replies";
            case COMMAND_COST -> "older revisions";
            case LEASE_TIME -> "lease times";
            case EXAMINED_BYTES -> "stored values";
            case STAMPS -> "times of revisions";
            case CLASSES -> "classes";
            case RESERVATIONS -> "added before they start";
            case LARGE_REQUESTS -> "large requests";
            case FOLLOW -> "following an etcd";
            case MIGRATION -> "cut-over";
            case CLIENT_SESSIONS -> "exactly-once writes";
        };
    }
}
