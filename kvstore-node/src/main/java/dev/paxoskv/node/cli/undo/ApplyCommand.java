package dev.paxoskv.node.cli.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.desired.DesiredKeys;
import dev.paxoskv.node.tools.rest.BulkWrites;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.Goal;
import dev.paxoskv.node.tools.undo.KeyGoal;
import dev.paxoskv.node.tools.undo.PlanFile;
import dev.paxoskv.node.tools.undo.Planning;
import dev.paxoskv.node.tools.undo.Rehearsal;
import dev.paxoskv.node.tools.undo.Sources;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Difference.Action;
import dev.paxoskv.node.undo.Selection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code paxoskv apply}: plans and executes like {@code revert}, with a file in place of an older state. */
@Command(
        name = "apply",
        customSynopsis = {
            "paxoskv apply [OPTION...] FILE (--prefix=TEXT | --all)",
            "       paxoskv apply [OPTION...] --resume=FILE"
        },
        description = "Make the keys of a prefix equal to a file or a directory.",
        footer = """
                FILE is YAML, JSON, Java properties, an export, or a directory with one file for each key. Nested \
                names are joined with '/', and each value is stored as it was typed. The command shows its plan, checks \
                your permissions, asks for confirmation, writes only what differs, and prints the command that rolls it \
                back.

                Each line of the plan has one of these actions and a key:

                - 'create', 'change' or 'delete' is a write.
                - 'keep' is a key that FILE lacks. It stays because --prune is missing, or because it has a lease. \
                The text shows the first 20 of these.
                - 'leased' is a key of FILE that has a lease in the cluster. The command then changes nothing.

                The command exits with 4 if --check finds drift, if a key is 'leased', or if a key changed after the \
                plan. An atomic plan has then changed nothing, and a larger one has written the other keys. It exits with \
                1 if FILE is invalid, or if you do not confirm.

                With -o json or -o yaml, the command prints a sequence of documents. The field 'type' says what each \
                one is:

                - 'key' has 'action', and 'key' or 'key_base64'. It can have 'time' and 'author', and with --values \
                also 'old_value' and 'value'.
                - 'plan' has the 'revision' that was compared, and the number of keys for each action.
                - 'left' is a key that changed after the plan, as for 'paxoskv revert'.
                - 'result' has the numbers 'applied' and 'left', and the list of commands 'rollback'. It is missing if \
                nothing was written.

                Examples:
                  paxoskv apply flags.yaml --prefix flags/
                  paxoskv apply flags.yaml --prefix flags/ --prune --yes
                  paxoskv apply flags.yaml --prefix flags/ --prune --check
                  paxoskv apply config/ --prefix app/ --dry-run --values
                  paxoskv apply --resume /tmp/paxoskv-apply-1.plan
                """)
public final class ApplyCommand extends ClientCommand {
    private static final List<Action> ACTIONS =
            List.of(Action.RESTORE, Action.RESET, Action.DELETE, Action.KEEP, Action.SKIP);

    @Mixin
    private ApplySource source = new ApplySource();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "The prefix of the keys. It gets a '/' at its end, unless it ends with '/', ':' or '.'.")
    private @Nullable String prefix;

    @Option(names = "--all", description = "Use no prefix: FILE has whole keys, and stands for the whole store.")
    private boolean all;

    @Option(names = "--prune", description = "Delete the keys of the prefix that FILE lacks, unless they have a lease.")
    private boolean prune;

    @Option(
            names = "--check",
            description =
                    "Change nothing, show the plan with the author of each key, and exit with 4 if it has a write.")
    private boolean check;

    @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(
            names = "--values",
            negatable = true,
            description = "Show the old and the new values, which can be secrets (default: on a terminal, unless $CI"
                    + " is set).")
    private @Nullable Boolean values;

    @Option(
            names = "--atomic",
            negatable = true,
            description = "Write all keys in one transaction, or none (default: for up to 128 keys and 1.5 MiB). A"
                    + " larger plan needs a cluster with raised limits.")
    private @Nullable Boolean atomic;

    @Option(names = "--resume", paramLabel = "FILE", description = "Continue an interrupted plan.")
    private @Nullable Path resume;

    @Mixin
    private OriginColumns origins = new OriginColumns();

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private Output output = new Output();

    @Spec
    private @Nullable CommandSpec spec;

    public ApplyCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try {
            return resume == null ? apply() : resume(resume);
        } catch (IOException e) {
            throw unusable(e);
        } catch (UncheckedIOException e) {
            throw unusable(Objects.requireNonNull(e.getCause()));
        }
    }

    private int resume(Path file) throws IOException {
        if (source.isGiven() || prefix != null || all || prune || changesNothing() || atomic != null) {
            throw usage("--resume continues a plan: omit FILE and the options that make a plan");
        }
        try (ClusterKeys client = connect()) {
            return new PlanExecution(console, client, report(client, null), Duration.ZERO).run(file);
        }
    }

    private int apply() throws IOException {
        String folder = DesiredKeys.folder(Objects.requireNonNullElse(prefix, ""));
        if (folder.isEmpty() != all) {
            throw usage("give either a --prefix that is not empty, or --all for all keys");
        }
        if (source.isStandardInput() && !yes && !changesNothing()) {
            throw usage("standard input has the keys, so the command cannot ask; add --yes, --dry-run or --check");
        }
        DesiredKeys keys = source.read(console, folder);
        KeyGoal goal = new KeyGoal.Match(Selection.below(folder.getBytes(UTF_8)), keys::iterator, prune);
        try (ClusterKeys client = connect();
                DraftFile draft = new DraftFile(work.path(), "apply")) {
            ApplyReport report = report(client, folder);
            PlanSteps steps = plan(goal, client, report, draft.path());
            if (!isToExecute(steps)) {
                return ExitCode.OK;
            }
            Rehearsal.check(client, draft.path());
            if (!yes) {
                Confirmation.require(console, "Apply " + steps.writes() + " changes?");
            }
            if (isAtomic(steps)) {
                report.finished(steps.writes(), writeAtOnce(steps, client));
                return ExitCode.OK;
            }
            return new PlanExecution(console, client, report, Duration.ZERO).start(draft.keep());
        }
    }

    /** Shows the plan, and writes it to a file. */
    private PlanSteps plan(KeyGoal goal, ClusterKeys client, ApplyReport report, Path file) throws IOException {
        PlanSteps steps =
                new PlanSteps(Objects.equals(atomic, true) ? RequestSize.MOST : RequestSize.DEFAULT, changesNothing());
        RevertReport lines = lines();
        if (check) {
            origins.showAuthorsByDefault();
        }
        Goal.Baseline baseline;
        try (PlanFile.Writer plan = new PlanFile.Writer(file, client.clusterId());
                Console.Batch _ = console.batch()) {
            Consumer<Difference> receiver = each -> {
                Action action = each.action(false);
                steps.add(plan, action, each);
                if (action != Action.KEEP || steps.count(action) <= RevertReport.SHOWN_LINES || lines.isData()) {
                    Difference shown = origins.areShown(false) ? each.madeBy(client.lastChange(each)) : each;
                    report.key(action, shown, origins.of(shown.origin()), showsValues());
                }
            };
            baseline = Sources.plan(
                    goal, new Planning(client, console.err()::println, work.path(), receiver, () -> false));
            plan.finish(true);
        }
        Map<String, Long> counts = new LinkedHashMap<>();
        ACTIONS.forEach(action -> counts.put(ApplyReport.nameOf(action), steps.count(action)));
        lines.summary(
                goal.title(baseline) + ": " + steps.count(Action.RESTORE) + " to create, " + steps.count(Action.RESET)
                        + " to change, " + steps.count(Action.DELETE) + " to delete"
                        + steps.ifAny(Action.KEEP, prune ? " with a lease to keep" : " to keep (see --prune)"),
                baseline.revision(),
                counts);
        return steps;
    }

    /** Says how the plan would be executed, and fails if it cannot be, or is drift. */
    private boolean isToExecute(PlanSteps steps) {
        long leased = steps.count(Action.SKIP);
        if (steps.writes() > 0 && values == null && !showsValues() && output.isText()) {
            console.err().println("the values are hidden, because they can be secrets; --values shows them");
        }
        if (check && steps.writes() + leased > 0) {
            throw new CommandFailure(ExitCode.CONFLICT, "keys that have drifted: " + (steps.writes() + leased));
        }
        if (leased > 0) {
            throw PlanSteps.notAtomic(leased + " keys of the file have a lease in the cluster, which a write would"
                    + " remove; take them out of the file, or delete them first");
        }
        if (Objects.equals(atomic, true) && !steps.fitsTransaction()) {
            throw PlanSteps.notAtomic("the plan exceeds the largest transaction of any cluster; omit --atomic");
        }
        if (dryRun
                && steps.oversized() > 0) { // the rehearsal, which knows the real limit, needs the permission to write
            console.err()
                    .println("warning: values of 1.5 MiB or more: " + steps.oversized()
                            + "; apply fails unless the cluster has a raised max-request-bytes");
        }
        if (steps.writes() > 1) {
            console.err()
                    .println(
                            isAtomic(steps)
                                    ? "the plan is atomic: it is one transaction"
                                    : "warning: the plan is not atomic: it is written in transactions of up to 128 keys"
                                            + " and 1.5 MiB, so clients can see a part of it");
        }
        return steps.writes() > 0 && !changesNothing();
    }

    private long writeAtOnce(PlanSteps steps, ClusterKeys client) {
        try {
            return steps.writeAtOnce(client);
        } catch (UnknownOutcomeException unknown) {
            throw new CommandFailure(
                    ExitCode.UNAVAILABLE,
                    unknown.getMessage() + "\nall changes were written or none; --check shows which. To roll them back,"
                            + " find their revision with 'paxoskv history --prefix', and give it to 'paxoskv revert"
                            + " --undo'");
        } catch (PaxosKvException error) {
            if (BulkWrites.isTooLarge(error.code())) {
                throw PlanSteps.notAtomic("the plan exceeds one transaction of this cluster; use --no-atomic, or raise"
                        + " the settings max-txn-ops and max-request-bytes");
            }
            throw error;
        }
    }

    private boolean isAtomic(PlanSteps steps) {
        return !Objects.equals(atomic, false) && steps.fitsTransaction();
    }

    private boolean changesNothing() {
        return check || dryRun;
    }

    /** Some pipelines give their commands a terminal, and keep its output. */
    private boolean showsValues() {
        return values != null
                ? values
                : output.isWide() || (output.isText() && Output.isOnTerminal() && System.getenv("CI") == null);
    }

    private ClusterKeys connect() {
        return new ClusterKeys(endpoints.connect(), console.err()::println);
    }

    private RevertReport lines() {
        return new RevertReport(console, output, changesNothing());
    }

    private ApplyReport report(ClusterKeys client, @Nullable String folder) {
        ParseResult given = Objects.requireNonNull(spec).commandLine().getParseResult();
        return new ApplyReport(lines(), client, RepeatedOptions.of(given), folder);
    }

    private CommandFailure unusable(IOException failure) {
        return resume == null
                ? CommandFailure.of(LocationException.ofWorkDirectory(work.path(), failure))
                : new CommandFailure(ExitCode.ERROR, "cannot use the file of the plan: " + Causes.of(failure));
    }

    private static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }
}
