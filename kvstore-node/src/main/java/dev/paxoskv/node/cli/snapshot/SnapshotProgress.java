package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the progress of reading a snapshot as a {@link ProgressBar}, and passes on the content. Used by one thread. */
public final class SnapshotProgress implements SnapshotSink {
    private final Console console;
    private final SnapshotSink sink;
    private long total;
    private long entries;
    private @Nullable ProgressBar bar;

    /**
     * Starts a progress report.
     *
     * @param console where to report
     * @param sink receives the content
     */
    public SnapshotProgress(Console console, SnapshotSink sink) {
        this.console = console;
        this.sink = sink;
    }

    @Override
    public void begin(SnapshotHeader header) {
        sink.begin(header);
        total = header.liveEntries() + header.historyEntries();
        bar = new ProgressBar(console, "versions", total);
    }

    @Override
    public void versions(List<BorrowedVersion> versions) {
        sink.versions(versions);
        step(versions.size());
    }

    @Override
    public void sessions(byte[] part) {
        sink.sessions(part);
    }

    @Override
    public void authors(byte[] part) {
        sink.authors(part);
    }

    private void step(int more) {
        entries += more;
        if (bar != null && more > 0) {
            bar.show(entries);
            if (entries >= total) {
                bar.close();
            }
        }
    }
}
