package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.PointArguments;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.KeyGoal;
import dev.paxoskv.node.tools.undo.kubernetes.NamespaceOrCrd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv revert}: writes a plan to a file, shows it, asks, and executes it. */
@Command(
        name = "revert",
        customSynopsis = {
            "paxoskv revert [OPTION...] (KEY | --prefix=TEXT | --all) (--to=POINT | --snapshot=FILE)",
            "       paxoskv revert [OPTION...] --undo=REVISIONS [KEY | --prefix=TEXT]",
            "       paxoskv revert [OPTION...] --author=USER --since=POINT [KEY | --prefix=TEXT]",
            "       paxoskv revert [OPTION...] (--namespace=NAME | --crd=PLURAL.GROUP)",
            "       paxoskv revert [OPTION...] --resume=FILE"
        },
        description = "Restore keys to an earlier state, or undo some revisions or the writes of a user.",
        footer = """
                The command shows its plan and asks for confirmation. It exits with 1 if you do not confirm. It \
                exits with 4 if it has not undone everything, and has then reverted the other keys. That is the case \
                for keys that the plan lists as 'keep', 'skip' or 'erased', for Kubernetes objects that cannot return, if \
                changes that the plan needs are unknown, and for keys that changed after the plan was made, or are too \
                large for a conditional write. A dry run exits with 4 if its plan is incomplete.

                --times and --authors add when and by whom each key was changed last. With an archive or a snapshot, that \
                costs one request per key, so a terminal then shows it only for the first 20 keys.

                With -o json or -o yaml, the command prints its whole plan and its result as a sequence of \
                documents. The field 'type' says what each one is:

                - 'key' is a key of the plan. It has 'action', and 'key' or 'key_base64'. It has the \
                'time' and the 'author' of the key's last change if those are known.
                - 'resource' is a Kubernetes resource. It has 'resource', and the numbers 'restore', 'keep', 'skip' \
                and 'lost'.
                - 'loss' and 'warning' have a 'message' about Kubernetes objects.
                - 'plan' has the 'revision' to which the keys go back, and the number of keys for each action.
                - 'left' is a key that was not reverted. It has 'key' or 'key_base64', and the 'reason', which is \
                'changed' or 'too_large'.
                - 'result' has the numbers 'reverted' and 'left'. It is missing in a dry run, and if there was \
                nothing to write.

                Examples:
                  paxoskv revert --undo 42   # only this revision; keep later writes
                  paxoskv revert --undo 42..57
                  paxoskv revert --author deploy --since -12h   # keep the writes of others
                  paxoskv revert app/mode --to 41
                  paxoskv revert --prefix app/ --to 41 --only-deleted
                  paxoskv revert --prefix app/ --to -2m --dry-run   # only show the plan
                  paxoskv revert --prefix app/ --to 10:42 --archive s3://backups/archive
                  paxoskv revert --prefix app/ --only-deleted --snapshot backup.snapshot
                  paxoskv revert --namespace shop   # undo kubectl delete namespace
                  paxoskv revert --resume /tmp/paxoskv-revert-1.plan
                """)
public final class RevertCommand extends ClientCommand {

    @Mixin
    private SelectionOptions keys = new SelectionOptions();

    @Mixin
    private KubernetesOptions kubernetes = new KubernetesOptions();

    @Option(
            names = {"--to", "--since"},
            paramLabel = "POINT",
            converter = PointArguments.Converter.class,
            description = "The state to go back to: " + PointArguments.FORMS + ".")
    private @Nullable PointInTime to;

    @Mixin
    private SourceOptions sources = new SourceOptions();

    @Mixin
    private OriginColumns origins = new OriginColumns();

    @Mixin
    private Output output = new Output();

    @Option(names = "--dry-run", description = "Show the whole plan, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(
            names = "--atomic",
            description = "Never revert only some of the selected keys: revert all in one transaction, or change"
                    + " nothing and exit with 4.")
    private boolean atomic;

    @Option(
            names = "--include-leased",
            description = "Also revert keys that had or have a lease. They are written without one, and never expire.")
    private boolean includeLeased;

    @Option(names = "--resume", paramLabel = "FILE", description = "Continue the plan of an interrupted revert.")
    private @Nullable Path resume;

    public RevertCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NamespaceOrCrd target = kubernetes.target();
        checkOptions(target != null);
        Duration pause = kubernetes.pause(target != null || resume != null);
        RevertReport report = new RevertReport(console, output, dryRun);
        try (ClusterKeys client = new ClusterKeys(endpoints.connect(), console.err()::println)) {
            PlanExecution execution = new PlanExecution(console, client, report, pause);
            if (resume != null) {
                return execution.run(resume);
            }
            if (target == null) {
                return revertKeys(client, report, execution);
            }
            try (DraftFile draft = new DraftFile(sources.workDirectory(), "revert")) {
                Planned plan = new KubernetesPlan(console, client, report, sources, target, to).into(draft.path());
                return isToExecute(plan) ? execution.start(draft.keep()) : ExitCode.OK;
            }
        } catch (IOException e) {
            throw unusable(e);
        } catch (UncheckedIOException e) {
            throw unusable(Objects.requireNonNull(e.getCause()));
        }
    }

    private void checkOptions(boolean ofKubernetes) {
        boolean ofKeys = keys.isGiven() || includeLeased || atomic;
        if (resume != null && (ofKeys || ofKubernetes || to != null || sources.isGiven() || dryRun)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--resume continues a plan: omit the keys, the point, --archive, --dry-run, --atomic and --include-leased");
        }
        if (ofKubernetes && (ofKeys || origins.areShown(false))) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--namespace and --crd select their keys: omit KEY, --prefix, --all, --undo, --author, --only-deleted, --atomic,"
                            + " --include-leased, --times and --authors");
        }
        if (resume == null && !ofKubernetes && !keys.namesKeys()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "give a KEY, --prefix, --undo or --author; use --all for all keys, and --namespace or --crd for Kubernetes");
        }
        if (keys.hasEmptyPrefix()) {
            throw new CommandFailure(ExitCode.USAGE, "the prefix must not be empty; to revert all keys, give --all");
        }
    }

    private CommandFailure unusable(IOException failure) {
        return resume == null
                ? CommandFailure.of(LocationException.ofWorkDirectory(sources.workDirectory(), failure))
                : new CommandFailure(ExitCode.ERROR, "cannot use the file of the plan: " + Causes.of(failure));
    }

    private int revertKeys(ClusterKeys client, RevertReport report, PlanExecution execution) throws IOException {
        KeyGoal goal = keys.goal("--to", to, sources);
        KeyPlan plan = new KeyPlan(console, client, report, origins, includeLeased, atomic);
        try (DraftFile draft = new DraftFile(sources.workDirectory(), "revert")) {
            if (!isToExecute(plan.into(draft.path(), sources, goal))) {
                return ExitCode.OK;
            }
            return atomic ? plan.executeAtomically() : execution.start(draft.keep());
        }
    }

    /** Returns false for a dry run, and if there is nothing to write. */
    private boolean isToExecute(Planned plan) throws IOException {
        boolean writes = !dryRun && plan.writes() > 0;
        if (writes && !yes) {
            Confirmation.require(console, "Revert " + plan.writes() + " keys?");
        }
        if (!writes && !plan.isComplete()) {
            throw Planned.incomplete();
        }
        return writes;
    }
}
