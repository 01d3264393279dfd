package dev.paxoskv.node.cli.undo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.shell.ShellWord;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Difference.Action;
import dev.paxoskv.node.undo.Origin;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Prints the plan and the result of {@code revert}. A plan can have millions of keys, so JSON and YAML have one document for
 * each line of the text, with its {@code type}.
 */
record RevertReport(Console console, Output output, boolean isDryRun) implements PlanReport {
    /** The lines of a list that are shown before the question. */
    static final int SHOWN_LINES = 20;

    boolean isData() {
        return !output.isText() && !output.isRaw();
    }

    /** Whether lists are complete. */
    boolean showsAll() {
        return isDryRun || isData();
    }

    /** @param columns what the text shows of the origin */
    void key(Action action, byte[] key, Origin origin, String columns) {
        ObjectNode json = document("key").put("action", action.text());
        OutputJson.putBytes(json, "key", key);
        print(action.text() + "\t" + OneLine.of(key) + columns, OriginColumns.addTo(json, origin));
    }

    /** Ends a list of this length. */
    void omitted(long lines) {
        if (!showsAll() && lines > SHOWN_LINES) {
            console.out().println("... and " + (lines - SHOWN_LINES) + " more; --dry-run shows all");
        }
    }

    void notes(String type, String label, List<String> notes) {
        notes.stream()
                .limit(showsAll() ? notes.size() : SHOWN_LINES)
                .forEach(note ->
                        print(label + ": " + Visible.line(note), document(type).put("message", note)));
        omitted(notes.size());
    }

    /** Ends the plan. */
    void summary(String text, long revision, Map<String, Long> counts) {
        ObjectNode json = document("plan").put("revision", Long.toString(revision));
        counts.forEach(json::put);
        print(text, json);
        console.out().flush();
    }

    @Override
    public String command() {
        return "revert";
    }

    @Override
    public String resumption(Path file) {
        return "paxoskv revert --resume " + ShellWord.of(file);
    }

    @Override
    public void finished(PlanFile plan) {
        result(plan.progress().done() - plan.progress().left(), plan.progress().left());
    }

    @Override
    public void left(byte[] key, Batches.Reason reason) {
        String why = switch (reason) {
            case CHANGED -> "changed after the plan";
            case TOO_LARGE -> "too large for a conditional write";
            case ERASED -> "its old value is erased";
        };
        ObjectNode json = document("left");
        OutputJson.putBytes(json, "key", key);
        print(
                "left\t" + OneLine.of(key) + "\t" + why,
                json.put("reason", reason.name().toLowerCase(Locale.ROOT)));
    }

    void result(long reverted, long left) {
        printResult(
                "reverted " + reverted + " keys" + (left == 0 ? "" : ", left " + left + " alone"),
                document("result").put("reverted", reverted).put("left", left));
    }

    /** If the output has failed, the user must still learn what was written, and how to take it back. */
    void printResult(String text, ObjectNode json) {
        print(text, json);
        if (console.out().checkError()) {
            console.err().println(text);
        }
    }

    static ObjectNode document(String type) {
        return OutputJson.object().put("type", type);
    }

    void print(String line, ObjectNode json) {
        output.print(console, line, line, () -> json);
        if (isDryRun) {
            console.requireOutput();
        }
    }
}
