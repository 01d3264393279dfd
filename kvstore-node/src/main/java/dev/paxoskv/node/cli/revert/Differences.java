package dev.paxoskv.node.cli.revert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.ArchiveException;
import dev.paxoskv.node.archive.DamagedFileException;
import dev.paxoskv.node.archive.Replay;
import dev.paxoskv.node.cli.client.PointArguments;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.revert.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.input.Times;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.revert.Selection;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Compares the selected keys at a point with the current ones, in key order. */
final class Differences {
    /** A value can have more than a MiB. */
    private static final int KEYS_AT_ONCE = 16;

    private final Console console;
    private final ClusterKeys client;
    private final Selection selection;
    private final PointInTime point;
    private final Consumer<Difference> receiver;

    private long revision;
    private String description = "";
    private boolean begun;

    Differences(
            Console console,
            ClusterKeys client,
            Selection selection,
            PointInTime point,
            Consumer<Difference> receiver) {
        this.console = console;
        this.client = client;
        this.selection = selection;
        this.point = point;
        this.receiver = receiver;
    }

    PointInTime point() {
        return point;
    }

    /** The revision of the point; 0 until it is known. */
    long revision() {
        return revision;
    }

    /** Names the chosen state with its time and age. */
    String description() {
        return description;
    }

    /** Whether the receiver has got a difference, so that no other source can start again. */
    boolean hasBegun() {
        return begun;
    }

    /** Reads the older state from the cluster, or throws a {@link NoHistoryException}. */
    void fromCluster() {
        revision = client.revisionAt(point);
        OptionalLong written = client.timeOf(selection.oneRevision() ? revision + 1 : revision);
        if (selection.oneRevision()) {
            client.changesOf(revision + 1, selection, this::pass);
        } else {
            compare(client.keys(selection, revision), this::pass);
        }
        finish(written);
    }

    /** Reads the older state from an archive, or throws an {@link ArchiveException}. */
    void fromArchive(Archive archive, Path work) throws IOException {
        console.err().println("reading the archive of cluster " + archive.cluster());
        Clock clock = Clock.systemUTC();
        ArchivedRevision undone = null;
        if (selection.oneRevision() && point instanceof PointInTime.Revision(long before)) {
            undone = changesOf(before + 1, archive, clock, work);
        }
        try (Replay state = archive.keysAt(point, clock, work)) {
            revision = state.view().revision();
            compare(keys(state.view()), undone == null ? this::pass : undone.filter(this::pass));
            finish(undone == null ? state.view().times().timeOf(revision) : undone.millis());
        }
    }

    /** Damage after the revision hides only later changes, like a gap. */
    private ArchivedRevision changesOf(long undone, Archive archive, Clock clock, Path work) throws IOException {
        ArchivedRevision changes = new ArchivedRevision(undone, this::warn);
        try {
            archive.changes(selection.prefix(), Optional.of(point), Optional.empty(), clock, work, changes);
        } catch (DamagedFileException damage) {
            if (changes.isEmpty()) {
                throw damage;
            }
            warn(damage.getMessage() + "; a key that was written and deleted again from there on is restored");
        }
        if (changes.isEmpty()) {
            throw new ArchiveException("the archive has no change of " + selected() + " at revision " + undone
                    + "; 'paxoskv archive log' lists the changes");
        }
        return changes;
    }

    private void compare(Iterator<KeyValue> older, Consumer<Difference> next) {
        Iterator<KeyValue> current = client.keys(selection, null);
        if (!older.hasNext() && !current.hasNext()) {
            warn("neither that state nor the current one has " + selected() + "; check the spelling and the point"
                    + (selection.oneKey() ? ", or use --prefix" : ""));
        }
        Difference.between(older, current, next);
    }

    private void pass(Difference difference) {
        if (selection.admits(difference)) {
            begun = true;
            receiver.accept(difference);
        }
    }

    private void finish(OptionalLong written) {
        String when =
                written.isPresent() ? "written at " + Times.withAge(written.getAsLong()) : "whose time is unknown";
        if (selection.oneRevision()) {
            description = "the state before revision " + (revision + 1) + ", " + when;
            if (!begun) {
                warn("revision " + (revision + 1) + " has no selected change of " + selected()
                        + ", or is already undone");
            }
        } else {
            description = PointArguments.describe(point, revision)
                    + (point instanceof PointInTime.Revision ? ", " + when : "");
        }
    }

    private String selected() {
        String name = '"' + new String(selection.prefix(), UTF_8) + '"';
        return selection.oneKey()
                ? "the key " + name
                : selection.prefix().length == 0 ? "a key" : "a key with the prefix " + name;
    }

    private void warn(String text) {
        console.err().println("warning: " + text);
    }

    private Iterator<KeyValue> keys(ReadView state) {
        return new PagedKeys<>(selection.start(), start -> {
            RangeReply page =
                    (RangeReply) state.page(Range.of(start, selection.end()).withLimit(KEYS_AT_ONCE));
            List<KeyValue> keys = page.kvs();
            return new PagedKeys.Page<>(
                    keys, page.more() ? Keys.successor(keys.getLast().key()) : null);
        });
    }
}
