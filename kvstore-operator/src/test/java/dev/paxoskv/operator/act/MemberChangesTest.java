package dev.paxoskv.operator.act;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberChangesTest {

    @ParameterizedTest
    @CsvSource({
        "not_caught_up, OUTDATED",
        "change_in_progress, OUTDATED",
        "epoch_mismatch, OUTDATED",
        "feature_level, REJECTED"
    })
    void onlyLastingRejectionsAreReported(String code, Outcome.Result result) {
        Outcome outcome = MemberChanges.outcome(Reply.rejected(code + ": why"));
        assertThat(outcome.result()).isEqualTo(result);
        assertThat(outcome.text()).startsWith(code + ": why");
    }
}
