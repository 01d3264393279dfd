package dev.paxoskv.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import dev.paxoskv.operator.archive.ArchiveState.Reason;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the operator judges the reports of an archiver. */
class ArchiveStateTest {

    private static final Instant NOW = Instant.parse("2026-01-31T10:41:30Z");

    private static ArchiveState state(String clusterId, int age, int gaps, @Nullable String error) {
        ArchiverStatus report =
                Answers.archive(clusterId, Instant.EPOCH, NOW.minusSeconds(age), gaps, 1000 - age, error);
        return ArchiveState.of(report, "s3://safe", "c1", null, NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "c1,   1, 0,              , UpToDate,         s3://safe",
        "c1, 120, 0,              , UpToDate,         up to date",
        "c1,   1, 2, access denied, UpToDateWithErrors, access denied",
        "c1,   1, 2,              , UpToDateWithGaps, archive status",
        "c1, 121, 0,              , ArchiveBehind,    more than 2 minutes",
        "c1, 121, 2, access denied, ArchiveBehind,    access denied",
        "c0,   1, 0,              , ArchiveBehind,    earlier cluster c0"
    })
    void judgesLatestRestorablePoint(
            String clusterId, int age, int gaps, @Nullable String error, Reason reason, String text) {
        ArchiveState state = state(clusterId, age, gaps, error);
        assertThat(state.reason()).isEqualTo(reason);
        assertThat(state.text()).contains(text);
        assertThat(Objects.requireNonNull(state.window()).clusterId()).isEqualTo(clusterId);
    }

    @Test
    void keepsKnownWindowUntilArchiverHasOne() {
        ArchiveStatus known = state("c1", 1, 0, null).window();
        ArchiveState starting = ArchiveState.of(Answers.emptyArchive(null), "s3://safe", "c1", known, NOW);
        assertThat(starting.reason()).isEqualTo(Reason.ArchiverStarting);
        assertThat(starting.window()).isEqualTo(known);
        ArchiveState failing =
                ArchiveState.of(Answers.emptyArchive("no bucket" + "!".repeat(9000)), "s3://safe", "c1", known, NOW);
        assertThat(failing.reason()).isEqualTo(Reason.ArchiveBehind);
        assertThat(failing.text()).contains("no bucket").hasSizeLessThan(1000);
        assertThat(failing.window()).isEqualTo(known);
    }

    @Test
    void progressChangesStatusOnceAMinute() {
        assertThat(withoutProgress(1, 0))
                .isEqualTo(withoutProgress(30, 0))
                .isNotEqualTo(withoutProgress(31, 0))
                .isNotEqualTo(withoutProgress(1, 1));
    }

    private static ArchiveStatus withoutProgress(int age, int gaps) {
        return ArchiveState.withoutProgress(
                Objects.requireNonNull(state("c1", age, gaps, null).window()));
    }
}
