package dev.paxoskv.node.cli.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.PrefixOption;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.platform.input.Visible;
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
            paramLabel = "REVISIONS",
            description =
                    "Select only the changes of this revision, or of a range such as 42..57, instead of all changes after POINT. Later writes are kept.")
    private @Nullable String undo;

    @Option(
            names = "--author",
            paramLabel = "USER",
            description =
                    "Select only the changes of this user. Those of others are kept, and so is each key that another user wrote last.")
    private @Nullable String author;

    /** Whether the arguments say which keys are meant. */
    boolean namesKeys() {
        return key != null || prefix != null || undo != null || author != null || all;
    }

    /** Whether the prefix selects all keys although the user has not said so, as with a variable that is not set. */
    boolean hasEmptyPrefix() {
        return "".equals(PrefixOption.prefix(key, prefix)) && !all;
    }

    boolean isGiven() {
        return namesKeys() || onlyDeleted;
    }

    private Selection selection(long lastUndone) {
        if ("".equals(author)) {
            throw new CommandFailure(ExitCode.USAGE, "--author needs the name of a user");
        }
        String single = PrefixOption.key(key, prefix);
        String below = PrefixOption.prefix(key, prefix);
        if (single != null && (below != null || single.isEmpty())) {
            throw new CommandFailure(ExitCode.USAGE, "give either a KEY that is not empty, or --prefix");
        }
        String start = single != null ? single : Objects.requireNonNullElse(below, "");
        if (all && !start.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "--all selects all keys: omit KEY and --prefix");
        }
        return new Selection(start.getBytes(UTF_8), single != null, onlyDeleted, lastUndone, author);
    }

    /**
     * Returns the goal for these keys.
     *
     * @param point the value of the command's own option
     */
    KeyGoal goal(String option, @Nullable PointInTime point, SourceOptions sources) {
        Selection keys = selection(Selection.ALL);
        if (undo == null && (point != null || (author == null && sources.suppliesPoint()))) {
            return new KeyGoal.BackTo(keys, point);
        }
        if (undo == null || point != null) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "give either " + (author == null ? option : "--since") + " POINT or --undo REVISION");
        }
        try {
            RevisionRange revisions = RevisionRange.parse(undo);
            return new KeyGoal.UndoRevisions(selection(revisions.last()), revisions);
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(
                    ExitCode.USAGE, "invalid --undo " + Visible.line(undo) + ": " + invalid.getMessage());
        }
    }
}
