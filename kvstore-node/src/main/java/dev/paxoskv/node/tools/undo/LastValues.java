package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.undo.Selection;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Collects the last value of each selected key from the changes of a backup, whether or not it was deleted afterwards. */
final class LastValues implements ChangeLog.Reader {
    private final Selection keys;
    private final ValueFile values;
    private final Consumer<String> warnings;
    private long knownUpTo;
    private boolean afterGap;

    LastValues(Selection keys, ValueFile values, Consumer<String> warnings) {
        this.keys = keys;
        this.values = values;
        this.warnings = warnings;
    }

    /** The last revision that the backup has shown. */
    long knownUpTo() {
        return knownUpTo;
    }

    @Override
    public boolean changed(ChangeLog.Change change) {
        if (!change.version().isTombstone()) {
            add(change.key(), change.version());
        }
        return true;
    }

    @Override
    public void replacing(ChangeLog.Change change, Supplier<Optional<Version>> previous) {
        if (afterGap && change.version().isTombstone()) { // the gap may hide its last write
            previous.get().ifPresent(version -> add(change.key(), version));
        }
    }

    private void add(byte[] key, Version version) {
        if (!keys.oneKey() || Arrays.equals(key, keys.prefix())) {
            values.add(KeyValue.of(key, version));
        }
    }

    @Override
    public void reached(long revision) {
        knownUpTo = revision;
    }

    @Override
    public void skipped(Gap gap) {
        afterGap = true;
        warnings.accept("the archive has a gap " + gap.text()
                + "; a key that was written and deleted there gets an older value, or stays missing");
    }
}
