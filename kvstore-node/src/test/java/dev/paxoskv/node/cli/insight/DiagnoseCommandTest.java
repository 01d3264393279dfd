package dev.paxoskv.node.cli.insight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.TimelineReport;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.client.OutputJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines that {@code diagnose} prints. */
class DiagnoseCommandTest {
    @ParameterizedTest
    @CsvSource({
        "9, shop/, --prefix shop/ --undo 9",
        "9, '', --undo 9",
        "5, shop/, --prefix shop/ --to 4 --only-deleted",
        "5, a; b/, --prefix PREFIX --to 4 --only-deleted"
    })
    void aDeletionHasItsUndoAlsoAfterManyOtherEvents(String first, String prefix, String arguments) {
        ObjectNode timeline = OutputJson.object();
        ArrayNode events = timeline.putArray("events");
        for (int i = 0; i < 20; i++) {
            events.addObject().put("time", "2026-03-01T10:43:00Z");
        }
        events.addObject()
                .put("time", "2026-03-01T10:42:00Z")
                .putObject("deletion")
                .put("first_revision", first)
                .put("revision", "9")
                .put("prefix", prefix);

        assertThat(DiagnoseCommand.lines(
                        Wire.read(timeline, TimelineReport.class).events()))
                .hasSize(13)
                .contains("    To undo: paxoskv revert " + arguments);
    }

    @Test
    void saysWhetherAnArchiverHasReported() {
        ObjectNode status = OutputJson.object();
        ArrayNode members = status.putArray("members");
        members.addObject();
        members.addObject().putObject("status");
        assertThat(DiagnoseCommand.archive(Wire.read(status, StatusReport.class)))
                .contains("no reachable member knows an archiver");

        members.addObject().putObject("status").putObject("archiver").put("seen_millis_ago", "90000");
        members.addObject().putObject("status").putObject("archiver").put("seen_millis_ago", "2000");
        assertThat(DiagnoseCommand.archive(Wire.read(status, StatusReport.class)))
                .endsWith("reported 2 s ago");
    }
}
