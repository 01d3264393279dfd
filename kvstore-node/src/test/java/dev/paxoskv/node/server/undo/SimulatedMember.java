package dev.paxoskv.node.server.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.SimulatedDisk;
import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.StateWriter;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.KeptChanges;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.StateRestorer;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.undo.History;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** A member with the real store and undo history, on disks that lose what was not synced. It applies the log when it is told to. */
@SuppressWarnings("NullAway.Init") // start() sets the parts
final class SimulatedMember {
    private static final BlockSizes SMALL = new BlockSizes(256, 8, 4);

    final MemberId id;
    private final SimulatedCluster cluster;
    SimulatedDisk disk = new SimulatedDisk();
    UndoOptions options;

    /** Whether it runs a release without an undo history. */
    boolean isOld;

    boolean isUp;
    private boolean keepsHistory;
    UndoHistory undo;
    StateMachine machine;
    private KeptChanges kept;
    private HeapStateFile checkpoint = new HeapStateFile();
    private HeapStateFile file;
    private VersionStore store;

    SimulatedMember(MemberId id, SimulatedCluster cluster, UndoOptions options) {
        this.id = id;
        this.cluster = cluster;
        this.options = options;
    }

    void start() {
        isUp = true;
        kept = new KeptChanges(cluster::nanoTime);
        load();
        Surroundings around = new Surroundings(
                id,
                () -> machine.view(),
                kept::release,
                cluster::configuration,
                cluster::ask,
                () -> cluster.millis,
                cluster::nanoTime,
                cluster.random::nextLong);
        if (!isOld) {
            undo = new UndoHistory(disk, new ClusterId(7), options, around, Runnable::run);
        }
        keepsHistory = !isOld;
    }

    private void load() {
        file = checkpoint.copy();
        store = new VersionStore(file, file.heads(), 1 << 16, SMALL, cluster::nanoTime);
        machine = new StateMachine(store, Limits.DEFAULT);
        machine.featureLevel(FeatureLevel.newest().number());
    }

    void losePower() {
        isUp = false;
        disk = disk.afterPowerLoss(cluster.random);
    }

    /** Applies some entries, and frees all that it may. */
    void apply(int most) {
        kept.applyTo(machine);
        for (int i = 0; i < most && machine.appliedSlot() < cluster.log.size(); i++) {
            long slot = machine.appliedSlot();
            SimulatedCluster.Entry entry = cluster.log.get((int) slot);
            long before = machine.revision();
            Outcome outcome = machine.apply(1, slot, slot, entry.operation());
            assertThat(outcome).isInstanceOf(Outcome.Applied.class);
            machine.date(before, entry.millis(), 0);
            machine.finishSlot(slot + 1);
        }
        for (boolean more = true; more; ) {
            more = machine.compactStep(1000);
        }
    }

    void checkpoint() {
        machine.saveMeta();
        store.save();
        checkpoint = file.copy();
    }

    void install(SimulatedMember source) {
        checkpoint = new HeapStateFile();
        StateWriter sink = new StateWriter(checkpoint, checkpoint.heads(), SMALL, new HeapStateFile());
        try (CapturedState state = source.machine.capture()) {
            sink.expectRevisionOrder(state.compactRevision());
            for (VersionCursor each = state.view().scanChanges(0, 0); each.next(); ) {
                if (!each.isCompacted()) {
                    sink.add(each.key(), each.version());
                }
            }
            StateRestorer.complete(sink, state.counters(), state.sessions());
            StateRestorer.addAuthors(sink, state.authors());
        }
        sink.finish(_ -> {});
        load();
    }

    long storedVersions() {
        return store.versionCount();
    }

    boolean step() {
        return keepsHistory && undo.step();
    }

    History history() {
        return undo.history(machine.view(), () -> {});
    }

    /** Whether a file has a text, in one of the compressed parts that begin at any of its bytes. */
    boolean stores(String text) {
        byte[] plain = new byte[1 << 16];
        try (Inflater inflater = new Inflater()) {
            for (String name : disk.list()) {
                byte[] content = disk.content(name);
                for (int at = 0; at < content.length; at++) {
                    if (content[at] == 0x78
                            && inflate(inflater, content, at, plain).contains(text)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static String inflate(Inflater inflater, byte[] content, int at, byte[] plain) {
        inflater.reset();
        inflater.setInput(content, at, content.length - at);
        try {
            return new String(plain, 0, inflater.inflate(plain), UTF_8);
        } catch (DataFormatException _) {
            return "";
        }
    }
}
