package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.versions.StateWriter;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.statemachine.store.StateSink;
import java.util.SortedMap;
import java.util.function.IntConsumer;

/** A new state, in the maps of the next generation. */
final class MvStateInstall implements StateInstall {
    private final MvNodeStorage storage;
    private final long generation;
    private final StateWriter writer;
    private boolean ended;

    MvStateInstall(MvNodeStorage storage, long generation, StateWriter writer) {
        this.storage = storage;
        this.generation = generation;
        this.writer = writer;
    }

    @Override
    public StateSink state() {
        requireOpen();
        return writer;
    }

    @Override
    public void complete(long slot, SortedMap<Long, Configuration> configurations) {
        complete(slot, configurations, _ -> {});
        storage.loadIntact();
    }

    @Override
    public void complete(long slot, SortedMap<Long, Configuration> configurations, IntConsumer beforeWrite) {
        requireOpen();
        storage.requireCompletable(slot, configurations);
        try {
            storage.writeInstallation(generation, writer, beforeWrite);
        } catch (RuntimeException stopped) {
            close(); // the writer has passed on a part of its versions
            throw stopped;
        }
        ended = true;
        storage.completeInstallation(generation, writer.indexBytes(), slot, configurations);
    }

    private void requireOpen() {
        if (ended) {
            throw new IllegalStateException("the installation has ended");
        }
    }

    @Override
    public void close() {
        if (!ended) {
            ended = true;
            storage.abandonInstallation(generation);
        }
    }
}
