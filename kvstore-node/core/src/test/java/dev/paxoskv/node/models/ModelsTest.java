package dev.paxoskv.node.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Searches all states of each model, and shows that the search fails without each rule (see internals/models.md). */
@Tag("full")
class ModelsTest {
    private static final int DEPTH = 200_000;

    private static final Map<String, List<String>> BOUNDS = Map.of(
            "copies", List.of("STARTS=5"),
            "marks", List.of("RECORDS=3 PROCESSES=3", "RECORDS=2 PROCESSES=4"),
            "digests", List.of("MEMBERS=3 SLOTS=3", "MEMBERS=5 SLOTS=1"),
            "clusters", List.of("MEMBERS=4 ROUNDS=3"),
            "anchors", List.of("SLOTS=15"),
            "window", List.of("BALLOTS=4 SLOTS=2 ALPHA=2", "BALLOTS=3 SLOTS=3 ALPHA=2", "BALLOTS=2 SLOTS=5 ALPHA=2"),
            "settling", List.of("MEMBERS=4 SLOTS=5 ALPHA=2"));

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsSpin() {
        assumeTrue(Spin.isInstalled(), "spin or gcc is not installed");
    }

    static Stream<Arguments> searches() {
        return BOUNDS.keySet().stream()
                .sorted()
                .flatMap(model -> bounds(model).stream().map(each -> Arguments.of(model, each)));
    }

    @ParameterizedTest
    @MethodSource("searches")
    void propertiesHoldInAllStates(String model, String bounds) throws Exception {
        assertCompleteWithoutError(new Spin(directory).search(model, bounds, DEPTH));
    }

    @Test
    void truncatedSearchFails() throws Exception {
        String report = new Spin(directory).search("copies", bounds("copies").getFirst(), 5);
        assertThatThrownBy(() -> assertCompleteWithoutError(report)).hasMessageContaining("depth limit reached");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        copies,   id_suffices,             copy_stays_out
        copies,   address_suffices,        copy_stays_out
        copies,   origin_ignored,          copy_stays_out
        copies,   move_while_occupied,     copy_stays_out
        copies,   marks_before_check,      original_is_not_blamed
        copies,   move_stays,              original_returns
        marks,    length_only,             rollback_is_found
        marks,    writer_only,             rollback_is_found
        marks,    last_mark_only,          rollback_is_found
        marks,    not_passed_on,           rollback_is_found
        marks,    unsaved_writer_named,    intact_member_stays
        marks,    verdict_not_saved,       exclusion_lasts
        digests,  not_compared_later,      difference_is_known
        digests,  newest_digest_waits,     difference_is_known
        digests,  any_agreement_ends_it,   difference_is_known
        digests,  difference_not_saved,    difference_is_known
        digests,  difference_not_offered,  conflict_is_not_served
        digests,  needs_majority_against,  conflict_is_not_served
        digests,  any_agreement_confirms,  conflict_is_not_served
        digests,  agreement_outlives_peer, conflict_is_not_served
        digests,  digest_outlives_peer,    conflict_is_not_served
        digests,  majority_ignored,        majority_serves
        digests,  disputed_sends_snapshot, copy_is_no_witness
        digests,  unconfirmed_is_outvoted, healthy_majority_keeps_clients
        anchors,  turn_not_offered,        fork_is_found
        anchors,  newest_rung_only,        fork_is_found
        anchors,  not_rounded_up,          fork_is_found
        clusters, dialed_address_suffices, majority_serves
        clusters, quorum_ignored,          majority_serves
        clusters, saved_verdict_wins,      new_cluster_serves
        clusters, claim_never_lapses,      new_cluster_serves
        clusters, laggard_is_believed,     new_cluster_serves
        clusters, replacement_gives_way,   new_cluster_serves
        clusters, one_witness,             new_cluster_serves
        clusters, id_is_identity,          one_store
        clusters, declaration_ignored,     one_store
        clusters, every_claim_lapses,      exclusion_lasts
        clusters, removal_ends_proof,      exclusion_lasts
        window,   stop_sign,               one_entry_per_slot
        window,   beyond_window,           one_entry_per_slot
        window,   old_majority,            one_entry_per_slot
        window,   late_promise_ignored,    one_entry_per_slot
        window,   no_void_epochs,          one_change_per_epoch
        settling, settled_when_in_force,   survivors_can_continue
        settling, one_holder,              survivors_can_continue
        settling, window_not_counted,      survivors_can_continue
        settling, overlapping_changes,     survivors_can_continue
        """)
    void findsPlantedDefect(String model, String defect, String property) throws Exception {
        String report = "";
        for (String bounds : bounds(model)) {
            report = new Spin(directory).search(model, bounds + " DEFECT=" + defect, DEPTH);
            if (!report.contains("errors: 0")) {
                break;
            }
        }
        assertThat(report).contains("assertion violated " + property + " ");
    }

    private static List<String> bounds(String model) {
        return Objects.requireNonNull(BOUNDS.get(model));
    }

    /** Spin also reports no errors when it has run out of memory. */
    private static void assertCompleteWithoutError(String report) {
        assertThat(report)
                .contains("Full statespace search", "errors: 0")
                .doesNotContain("Search not completed", "too small", "out of memory", "MEMLIM");
    }
}
