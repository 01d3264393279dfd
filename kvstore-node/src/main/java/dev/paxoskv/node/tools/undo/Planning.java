package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Selection;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What a goal and its sources share while they make one plan. Used by one thread. */
public final class Planning {
    final ClusterKeys cluster;
    final Consumer<String> progress;
    final Path workDirectory;
    private final Consumer<Difference> receiver;

    /** Whether the next line of the plan shows its origin, which costs a request if the source is a backup. */
    final BooleanSupplier wantsOrigin;

    private boolean hasReported;

    public Planning(
            ClusterKeys cluster,
            Consumer<String> progress,
            Path workDirectory,
            Consumer<Difference> receiver,
            BooleanSupplier wantsOrigin) {
        this.wantsOrigin = wantsOrigin;
        this.cluster = cluster;
        this.progress = progress;
        this.workDirectory = workDirectory;
        this.receiver = receiver;
    }

    /** Passes on a line of the plan. The user may see it at once, so no other source can start again afterwards. */
    void report(Difference difference) {
        hasReported = true;
        receiver.accept(difference);
    }

    /** Reports only the differences of the selected kinds. */
    Consumer<Difference> reporting(Selection keys) {
        return each -> {
            if (keys.admits(each)) {
                report(each);
            }
        };
    }

    boolean hasReported() {
        return hasReported;
    }

    /** Passes on the old value of a key that the plan may restore. Another source can still replace it. */
    void remember(KeyValue old) {
        receiver.accept(new Difference(old, null));
    }

    void warn(String text) {
        progress.accept("warning: " + text);
    }
}
