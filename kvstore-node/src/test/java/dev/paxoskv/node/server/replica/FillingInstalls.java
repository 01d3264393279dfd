package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;

/** A small volume that is full during one step of the first installation. In the last step, each version counts as 8 MiB. */
final class FillingInstalls {
    private final SmallVolume volume;
    private final Step full;
    private final List<String> events = new CopyOnWriteArrayList<>();

    enum Step {
        RECEIVING,

        /** The storage sorts the versions, as for a snapshot in key order, and writes them at the end. */
        LAST
    }

    FillingInstalls(NodeStorage storage, Step full) {
        this.full = full;
        this.volume = new SmallVolume(new StorageAround(storage) {
            @Override
            public StateInstall install() {
                return new Install(super.install());
            }
        });
    }

    SmallVolume volume() {
        return volume;
    }

    /** The steps of the installations. */
    List<String> events() {
        return events;
    }

    private final class Install implements StateInstall {
        private final StateInstall begun;

        Install(StateInstall begun) {
            this.begun = begun;
        }

        @Override
        public StateSink state() {
            StateSink sink = begun.state();
            if (full == Step.RECEIVING) {
                volume.use(events.isEmpty() ? SmallVolume.CAPACITY : 0);
                events.add("receiving");
                return sink;
            }
            return new StateSink() {
                @Override
                public void add(byte[] key, Version version) {
                    sink.add(key, version);
                }

                @Override
                public void putMeta(String name, byte[] value) {
                    sink.putMeta(name, value);
                }
            };
        }

        @Override
        public void complete(long slot, SortedMap<Long, Configuration> configurations) {
            complete(slot, configurations, _ -> {});
        }

        @Override
        public void complete(long slot, SortedMap<Long, Configuration> configurations, IntConsumer beforeWrite) {
            volume.use(events.isEmpty() ? SmallVolume.CAPACITY : 0);
            events.add("last step");
            try {
                begun.complete(slot, configurations, _ -> beforeWrite.accept(8 << 20));
                events.add("installed");
            } catch (SnapshotException full) {
                events.add("abandoned");
                throw full;
            } finally {
                volume.use(0);
            }
        }

        @Override
        public void close() {
            begun.close();
            volume.use(0);
        }
    }
}
