package dev.paxoskv.node.replica;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.snapshot.SnapshotException;
import dev.paxoskv.node.statemachine.StateSink;
import dev.paxoskv.node.storage.NodeStorage;
import dev.paxoskv.node.storage.StateInstall;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;

/** A small volume that is full during the last step of the first installation. Each version counts as 8 MiB there. */
final class FillingInstalls {
    private final SmallVolume volume;
    private final Path received;
    private final List<String> events = new CopyOnWriteArrayList<>();

    /** @param received the file in which the member collects a snapshot */
    FillingInstalls(NodeStorage storage, Path received) {
        this.received = received;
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

    /** For each last step: whether the received file still used space, and how the step ended. */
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
            return begun.state();
        }

        @Override
        public void complete(long slot, SortedMap<Long, Configuration> configurations) {
            complete(slot, configurations, _ -> {});
        }

        @Override
        public void complete(long slot, SortedMap<Long, Configuration> configurations, IntConsumer beforeWrite) {
            volume.use(events.isEmpty() ? SmallVolume.CAPACITY : 0);
            events.add(Files.exists(received) ? "file exists" : "file deleted");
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
        }
    }
}
