package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;

/** Shows the progress with a snapshot of etcd in bytes, because it does not begin with its number of versions. */
final class ByteProgress {
    private final ProgressBar bar;
    private long done;

    ByteProgress(ProgressBar bar) {
        this.bar = bar;
    }

    private void advance(long bytes) {
        done += bytes;
        bar.show(done);
    }

    /** Counts the keys and values that a sink receives, which are less than their pages. */
    StateSink of(StateSink sink) {
        return new StateSink() {
            @Override
            public void expectRevisionOrder(long compactRevision) {
                sink.expectRevisionOrder(compactRevision);
            }

            @Override
            public void add(byte[] key, Version version) {
                sink.add(key, version);
                advance((long) key.length + version.value().length);
            }

            @Override
            public void putMeta(String name, byte[] value) {
                sink.putMeta(name, value);
            }
        };
    }
}
