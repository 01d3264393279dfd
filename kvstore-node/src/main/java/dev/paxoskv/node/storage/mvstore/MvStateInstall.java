package dev.paxoskv.node.storage.mvstore;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.statemachine.DamagedStateException;
import dev.paxoskv.node.statemachine.StateSink;
import dev.paxoskv.node.storage.StateInstall;
import dev.paxoskv.node.storage.versions.VersionSorter;
import java.util.SortedMap;
import java.util.function.IntConsumer;

/** A new state, in the maps of the next generation. */
final class MvStateInstall implements StateInstall {
    private final MvNodeStorage storage;
    private final long generation;
    private final VersionSorter sorter;
    private boolean ended;

    MvStateInstall(MvNodeStorage storage, long generation, VersionSorter sorter) {
        this.storage = storage;
        this.generation = generation;
        this.sorter = sorter;
    }

    @Override
    public StateSink state() {
        requireOpen();
        return sorter;
    }

    @Override
    public void complete(long slot, SortedMap<Long, Configuration> configurations) {
        complete(slot, configurations, _ -> {});
    }

    @Override
    public void complete(long slot, SortedMap<Long, Configuration> configurations, IntConsumer beforeWrite) {
        requireOpen();
        storage.requireCompletable(slot, configurations);
        try {
            storage.writeInstallation(generation, sorter, beforeWrite);
        } catch (RuntimeException stopped) {
            close(); // the sorter has passed on a part of its versions
            throw stopped;
        }
        ended = true;
        try {
            storage.completeInstallation(generation, sorter.indexBytes(), slot, configurations);
        } catch (DamagedStateException unusable) {
            storage.abandonInstallation(generation);
            throw unusable;
        }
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
