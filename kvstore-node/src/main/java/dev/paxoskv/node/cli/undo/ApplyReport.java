package dev.paxoskv.node.cli.undo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.data.kubernetes.ChangedLines;
import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.shell.ShellWord;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.tools.undo.RecordedWrites;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Difference.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Prints the plan and the result of {@code apply}, in the form of a {@link RevertReport}. */
final class ApplyReport implements PlanReport {
    private final RevertReport lines;
    private final ClusterKeys client;
    private final String connection;
    private final @Nullable String prefix;

    /**
     * @param connection the options that a printed command needs to reach the same cluster
     * @param prefix null if only the file of the plan is known
     */
    ApplyReport(RevertReport lines, ClusterKeys client, String connection, @Nullable String prefix) {
        this.lines = lines;
        this.client = client;
        this.connection = connection;
        this.prefix = prefix;
    }

    /** The name of an action from the view of a file, which is not an older state. */
    static String nameOf(Action action) {
        return switch (action) {
            case RESTORE -> "create";
            case RESET -> "change";
            case SKIP -> "leased";
            case DELETE, KEEP, ERASED -> action.text();
        };
    }

    /** @param columns what the text shows of the origin */
    void key(Action action, Difference difference, String columns, boolean withValues) {
        ObjectNode json = RevertReport.document("key").put("action", nameOf(action));
        OutputJson.putBytes(json, "key", difference.key());
        OriginColumns.addTo(json, difference.origin());
        String text = nameOf(action) + "\t" + OneLine.of(difference.key()) + columns;
        if (withValues && action.writes()) {
            KeyValue current = difference.after();
            KeyValue wanted = difference.before();
            if (current != null) {
                OutputJson.putBytes(json, "old_value", current.value());
            }
            if (wanted != null) {
                OutputJson.putBytes(json, "value", wanted.value());
            }
            text += lines.isData() ? "" : changedLines(linesOf(current), linesOf(wanted));
        }
        lines.print(text, json);
    }

    private static String changedLines(String current, String wanted) {
        return ChangedLines.between(current, wanted)
                .lines()
                .filter(line -> !line.startsWith("@@ -1,1 +1,1 "))
                .map(line -> "\n    " + line)
                .collect(Collectors.joining());
    }

    /** A line end at the end of a value shows as an empty line, so that different values have different lines. */
    private static String linesOf(@Nullable KeyValue entry) {
        if (entry == null) {
            return "";
        }
        Bytes value = Bytes.of(entry.value());
        if (!value.isText()) {
            CRC32C checksum = new CRC32C();
            checksum.update(entry.value());
            return "\\binary: %d bytes, CRC-32C %08x\n".formatted(value.size(), checksum.getValue());
        }
        return Stream.of(value.text().split("\n", -1))
                .map(line -> Visible.stored(line) + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public String command() {
        return "apply";
    }

    @Override
    public String resumption(Path file) {
        return "paxoskv apply --resume " + ShellWord.of(file) + connection;
    }

    @Override
    public Batches.Store store(ClusterKeys cluster, PlanFile plan) {
        return new RecordedWrites(cluster, plan);
    }

    @Override
    public void left(byte[] key, Batches.Reason reason) {
        lines.left(key, reason);
    }

    @Override
    public void finished(PlanFile plan) throws IOException {
        PlanFile.Progress end = plan.progress();
        result(end.done() - end.left(), end.left(), rollback(plan));
    }

    @Override
    public void interrupted(PlanFile plan) throws IOException {
        for (String command : rollback(plan)) {
            lines.console().err().println("to roll back the confirmed writes, run: " + command);
        }
    }

    /** Reports a plan that was one transaction. */
    void finished(long written, long revision) {
        result(written, 0, List.of(rollback(Objects.requireNonNull(prefix), new RevisionRange(revision, revision))));
    }

    private void result(long written, long left, List<String> rollback) {
        ObjectNode json =
                RevertReport.document("result").put("applied", written).put("left", left);
        rollback.forEach(json.putArray("rollback")::add);
        lines.printResult(
                "applied " + written + " keys" + (left == 0 ? "" : ", left " + left + " alone")
                        + rollback.stream()
                                .map(command -> "\nto roll back, run: " + command)
                                .collect(Collectors.joining()),
                json);
    }

    private List<String> rollback(PlanFile plan) throws IOException {
        String keys = prefix != null ? prefix : plan.commonPrefix();
        return RecordedWrites.ranges(client, keys, plan.revisions()).stream()
                .map(range -> rollback(keys, range))
                .toList();
    }

    private String rollback(String keys, RevisionRange range) {
        return "paxoskv revert --undo " + range.text()
                + (keys.isEmpty() ? "" : RepeatedOptions.option("--prefix", keys)) + connection;
    }
}
