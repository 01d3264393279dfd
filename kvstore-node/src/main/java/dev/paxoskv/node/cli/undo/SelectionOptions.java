package dev.paxoskv.node.cli.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.PrefixOption;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.tools.undo.KeyGoal;
import dev.paxoskv.node.undo.Selection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments with which {@code diff} and {@code revert} select keys. The key has no option, because {@code --key} belongs to TLS. */
@SuppressWarnings("unused") // picocli sets the fields
final class SelectionOptions {
    @Parameters(arity = "0..1", paramLabel = "KEY", description = "Select only this key.")
    private @Nullable String key;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Select the keys with this prefix.")
    private @Nullable String prefix;

    @Option(names = "--all", description = "Select all keys.")
    private boolean all;

    @Option(
            names = "--only-deleted",
            description = "Select only keys that were deleted after POINT and are still missing, with their last"
                    + " values.")
    private boolean onlyDeleted;

    @Option(
            names = "--undo",
            paramLabel = "REVISION",
            description = "Select only the changes of this revision, instead of all changes after POINT. Later writes"
                    + " are kept.")
    private @Nullable Long undo;

    /** Whether the arguments say which keys are meant. */
    boolean namesKeys() {
        return key != null || prefix != null || undo != null || all;
    }

    /** Whether the prefix selects all keys although the user has not said so, as with a variable that is not set. */
    boolean hasEmptyPrefix() {
        return "".equals(PrefixOption.prefix(key, prefix)) && !all;
    }

    boolean isGiven() {
        return namesKeys() || onlyDeleted;
    }

    private Selection selection() {
        String single = PrefixOption.key(key, prefix);
        String below = PrefixOption.prefix(key, prefix);
        if (single != null && (below != null || single.isEmpty())) {
            throw new CommandFailure(ExitCode.USAGE, "give either a KEY that is not empty, or --prefix");
        }
        String start = single != null ? single : Objects.requireNonNullElse(below, "");
        if (all && !start.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "--all selects all keys: omit KEY and --prefix");
        }
        return new Selection(start.getBytes(UTF_8), single != null, onlyDeleted, undo != null);
    }

    /**
     * Returns the goal for these keys.
     *
     * @param point the value of the command's own option
     */
    KeyGoal goal(String option, @Nullable PointInTime point, SourceOptions sources) {
        Selection keys = selection();
        if (undo == null && (point != null || sources.suppliesPoint())) {
            return onlyDeleted ? new KeyGoal.Undelete(keys, point) : new KeyGoal.BackTo(keys, point);
        }
        if (undo == null || point != null) {
            throw new CommandFailure(ExitCode.USAGE, "give either " + option + " POINT or --undo REVISION");
        }
        if (undo < 2) {
            throw new CommandFailure(
                    ExitCode.USAGE, "invalid --undo " + undo + ": the first revision with a change is 2");
        }
        return new KeyGoal.UndoRevision(keys, undo);
    }
}
