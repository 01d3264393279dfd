package dev.paxoskv.node.cli.undo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.tools.undo.BringBack;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.Goal.Baseline;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.tools.undo.ValueFile;
import dev.paxoskv.node.tools.undo.kubernetes.NamespaceOrCrd;
import dev.paxoskv.node.tools.undo.kubernetes.Refusal;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan;
import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import dev.paxoskv.node.undo.Difference.Action;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plan that brings back a namespace or a CRD.
 *
 * @param to null for the last revision before the deletion
 */
record KubernetesPlan(
        Console console,
        ClusterKeys client,
        RevertReport report,
        SourceOptions sources,
        NamespaceOrCrd target,
        @Nullable PointInTime to) {

    /** The objects that a warning names before the question. */
    private static final int NAMED_OBJECTS = 3;

    /** Shows the plan, and writes it to a file. */
    Planned into(Path file) throws IOException {
        try (ValueFile values = new ValueFile(sources.workDirectory())) {
            BringBack.Result made = sources.plan(
                    console,
                    client,
                    BringBack.of(target, to, client),
                    each -> values.add(Objects.requireNonNull(each.before())),
                    () -> false);
            boolean isComplete = made.baseline().isComplete() && made.plan().isComplete();
            if (!report.isDryRun()) {
                write(made, values, file, isComplete);
            }
            show(made.plan(), made.baseline());
            return new Planned(made.plan().writes(), isComplete);
        } catch (Refusal refusal) {
            throw new CommandFailure(ExitCode.CONFLICT, "nothing was changed, because " + refusal.getMessage());
        }
    }

    private void write(BringBack.Result made, ValueFile values, Path file, boolean isComplete) throws IOException {
        PlanFile.Anchor anchor = new PlanFile.Anchor(
                target.key(),
                values.valueOf(target.key()),
                made.baseline().revision(),
                made.plan().targetStage());
        try (PlanFile.Writer writer = new PlanFile.Writer(file, client.clusterId(), anchor)) {
            List<UndoPlan.Stage> stages = made.plan().stages();
            for (int stage = 0; stage < stages.size(); stage++) {
                for (List<byte[]> group : stages.get(stage).groups()) {
                    writer.add(
                            stage,
                            group.stream()
                                    .map(key -> new Step(key, values.valueOf(key), 0, true))
                                    .toList());
                }
            }
            writer.finish(isComplete);
        }
    }

    private void show(UndoPlan plan, Baseline baseline) {
        if (report.showsAll()) {
            plan.stages().stream()
                    .flatMap(stage -> stage.groups().stream())
                    .flatMap(List::stream)
                    .forEach(key -> report.key(Action.RESTORE, key, Origin.UNKNOWN, ""));
        }
        showCounts(plan);
        report.notes("loss", "cannot return", plan.losses());
        int named = report.showsAll() ? Integer.MAX_VALUE : NAMED_OBJECTS;
        report.notes(
                "warning",
                "warning",
                plan.warnings().stream().map(each -> each.line(named)).toList());
        Map<String, Long> totals = new LinkedHashMap<>();
        Stream.of(Outcome.values()).forEach(outcome -> totals.put(nameOf(outcome), total(plan, outcome)));
        report.summary(
                "back to revision " + baseline.revision() + ": " + total(plan, Outcome.RESTORE) + " to restore, "
                        + total(plan, Outcome.KEEP) + " to keep, " + total(plan, Outcome.SKIP) + " to skip, "
                        + total(plan, Outcome.LOST) + " lost",
                baseline.revision(),
                totals);
        console.err().println("the plan goes back to " + baseline.description());
        if (plan.targetStage() == null) {
            console.err().println(target + " is back already, so the plan has only what follows it");
        }
    }

    private void showCounts(UndoPlan plan) {
        TextTable table = new TextTable(
                Stream.concat(Stream.of("RESOURCE"), Stream.of(Outcome.values()).map(Outcome::name))
                        .toArray(String[]::new));
        plan.counts().forEach((resource, counts) -> {
            ObjectNode json = RevertReport.document("resource").put("resource", resource);
            Stream.of(Outcome.values()).forEach(each -> json.put(nameOf(each), counts.getOrDefault(each, 0L)));
            table.add(json.valueStream().skip(1).map(cell -> cell.asText()).toArray(String[]::new));
            if (report.isData()) {
                report.print("", json);
            }
        });
        if (!report.isData()) {
            report.output().print(console, table, () -> RevertReport.document("resource"));
        }
    }

    private static String nameOf(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }

    private static long total(UndoPlan plan, Outcome outcome) {
        return plan.counts().values().stream()
                .mapToLong(counts -> counts.getOrDefault(outcome, 0L))
                .sum();
    }
}
