package dev.paxoskv.node.tools.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

    /** It starts at level 11, before the first class. */
    @Test
    void replaysTheArchiveOfLevel12(@TempDir Path work) throws IOException {
        try (ArchiveStore store =
                new ArchiveLocation.InDirectory(Path.of("src/test/resources/archives/level-12")).open()) {
            Archive archive = Archiving.open(store);

            assertThat(archive.verify(work).problems()).isEmpty();
            try (Replay state = archive.latest(work)) {
                assertThat(state.view().classes().all())
                        .hasSize(5)
                        .contains(new RequestClass("team", List.of(), List.of("dev"), List.of(), 10, 2, 0));
            }
        }
    }

    /** It starts at level 11. A reserved member raises it to 13, and a transaction of 200 puts to 14. */
    @Test
    void replaysTheArchiveOfLevels13And14(@TempDir Path work) throws IOException {
        try (ArchiveStore store =
                new ArchiveLocation.InDirectory(Path.of("src/test/resources/archives/level-14")).open()) {
            Archive archive = Archiving.open(store);
            Verification verified = archive.verify(work);

            assertThat(verified.problems()).isEmpty();
            assertThat(verified.hashes()).isEqualTo(7);
            try (Replay state = archive.latest(work)) {
                assertThat(state.view().revision()).isEqualTo(5);
                assertThat(Objects.requireNonNull(state.view().get("many/200".getBytes(UTF_8)))
                                .value())
                        .asString(UTF_8)
                        .isEqualTo("200");
            }
        }
    }
}
