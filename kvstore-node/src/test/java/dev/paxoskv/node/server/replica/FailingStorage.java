package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.statemachine.store.StateSink;
import java.util.List;
import java.util.SortedMap;

/** A storage whose disk can become full. */
final class FailingStorage extends StorageAround {
    private volatile boolean failing;
    private volatile boolean failsInstalling;

    FailingStorage(NodeStorage delegate) {
        super(delegate);
    }

    void fail() {
        failing = true;
    }

    void failInstalling() {
        failsInstalling = true;
    }

    @Override
    public void append(List<LogRecord> batch) {
        if (failing) {
            throw new StorageException("journal: no space left on device");
        }
        super.append(batch);
    }

    @Override
    public StateInstall install() {
        return failsInstalling ? new FailingInstall(super.install()) : super.install();
    }

    /** Fails with a full disk when the installation completes. */
    private final class FailingInstall implements StateInstall {
        private final StateInstall begun;

        FailingInstall(StateInstall begun) {
            this.begun = begun;
        }

        @Override
        public StateSink state() {
            return begun.state();
        }

        @Override
        public void complete(long slot, SortedMap<Long, Configuration> configurations) {
            failing = true;
            throw new StorageException("store: no space left on device");
        }

        @Override
        public void close() {}
    }
}
