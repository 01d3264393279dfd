package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateDamage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageSpace;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** A storage that forwards all calls to another one. Tests override some of them. */
public class StorageAround implements NodeStorage {
    private final NodeStorage delegate;

    public StorageAround(NodeStorage delegate) {
        this.delegate = delegate;
    }

    @Override
    public MemberId member() {
        return delegate.member();
    }

    @Override
    public Optional<Genesis> genesis() {
        return delegate.genesis();
    }

    @Override
    public void form(Genesis genesis, MemberId as) {
        delegate.form(genesis, as);
    }

    @Override
    public Optional<String> missingFile() {
        return delegate.missingFile();
    }

    @Override
    public Recovered recovered() {
        return delegate.recovered();
    }

    @Override
    public void append(List<LogRecord> batch) {
        delegate.append(batch);
    }

    @Override
    public LogReader log() {
        return delegate.log();
    }

    @Override
    public StorageSpace space() {
        return delegate.space();
    }

    @Override
    public long journalEnd() {
        return delegate.journalEnd();
    }

    @Override
    public long journaledBytes() {
        return delegate.journaledBytes();
    }

    @Override
    public boolean wantsCheckpoint() {
        return delegate.wantsCheckpoint();
    }

    @Override
    public boolean isCheckpointRunning() {
        return delegate.isCheckpointRunning();
    }

    @Override
    public void releaseBuffers() {
        delegate.releaseBuffers();
    }

    @Override
    public StateStore state() {
        return delegate.state();
    }

    @Override
    public boolean isLoaded() {
        return delegate.isLoaded();
    }

    @Override
    public void load(BooleanSupplier stopped) {
        delegate.load(stopped);
    }

    @Override
    public CompletableFuture<Void> checkpoint(long appliedSlot) {
        return delegate.checkpoint(appliedSlot);
    }

    @Override
    public CompletableFuture<Void> checkpointLog() {
        return delegate.checkpointLog();
    }

    @Override
    public Optional<StateDamage> stateDamage() {
        return delegate.stateDamage();
    }

    @Override
    public void scrub(IntConsumer onRead) {
        delegate.scrub(onRead);
    }

    @Override
    public long lastScrub() {
        return delegate.lastScrub();
    }

    @Override
    public void scrubbed(long millis) {
        delegate.scrubbed(millis);
    }

    @Override
    public byte[] revisionAges() {
        return delegate.revisionAges();
    }

    @Override
    public void saveRevisionAges(byte[] ages) {
        delegate.saveRevisionAges(ages);
    }

    @Override
    public void truncate(long upToSlot) {
        delegate.truncate(upToSlot);
    }

    @Override
    public StateInstall install() {
        return delegate.install();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
