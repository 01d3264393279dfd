package dev.paxoskv.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.location.ArchiveLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every later version must replay the archives in {@code src/test/resources/archives} exactly. Never change them; add one for
 * each feature level.
 */
class ReleasedArchiveTest {
    @Test
    void replaysTheArchiveOfLevel11(@TempDir Path work) throws IOException {
        try (ArchiveStore store =
                new ArchiveLocation.InDirectory(Path.of("src/test/resources/archives/level-11")).open()) {
            Archive archive = Archiving.open(store);
            Verification verified = archive.verify(work);

            assertThat(verified.problems()).isEmpty();
            assertThat(verified.snapshots()).isEqualTo(2);
            assertThat(verified.hashes()).isGreaterThan(2);
            try (Replay state = archive.latest(work)) {
                assertThat(Objects.requireNonNull(state.view().get("last".getBytes(UTF_8)))
                                .value())
                        .asString(UTF_8)
                        .isEqualTo("write");
                assertThat(state.view().quotas()).hasSize(1);
            }
        }
    }
}
