package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.SnapshotHandle;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fills stores, and converts their snapshots to etcd's format and back. */
public final class Exports {
    /** A negative id comes last in etcd. */
    public static final List<Long> LEASES = List.of(7L, -3L, 1L << 40);

    public static final int KEYS = 60;

    /** So small that a test has many runs to merge. */
    private static final int RUN_BYTES = 20_000;

    private Exports() {}

    public static byte[] key(int number) {
        return ("key-" + number).getBytes(UTF_8);
    }

    /** Grants leases and a role, and changes keys. Some values need several pages, and some revisions have many changes. */
    public static void fill(LocalKeyValueService store, long seed, int changes) {
        LEASES.forEach(id -> write(store, new Operation.GrantLease(id, 3_000 + Math.floorMod(id, 100))));
        write(store, new Operation.AddRole("reader"));
        write(store, new Operation.GrantPermission("reader", new Permission(Access.READ, key(1), key(2))));
        write(store, new Operation.GrantPermission("reader", new Permission(Access.WRITE, key(3), new byte[0])));
        Random random = new Random(seed);
        for (int i = 0; i < changes; i++) {
            write(store, change(random));
        }
    }

    private static Operation change(Random random) {
        int number = random.nextInt(KEYS);
        int kind = random.nextInt(20);
        if (kind == 0) {
            return new Operation.DeleteRange(key(number), key(number * 10 + 5), false);
        }
        if (kind < 4) {
            return Operation.DeleteRange.of(key(number));
        }
        byte[] value = new byte[random.nextInt(kind < 7 ? 10_000 : 1_500)];
        random.nextBytes(value);
        long lease = random.nextBoolean() ? 0 : LEASES.get(random.nextInt(LEASES.size()));
        return new Operation.Put(key(number), value, lease, false, false, false);
    }

    public static void write(LocalKeyValueService store, Operation operation) {
        assertThat(store.write(operation).join()).isNotInstanceOf(Reply.Failure.class);
    }

    /** Returns the snapshot file of a store. */
    public static byte[] snapshot(LocalKeyValueService store) {
        try (SnapshotHandle handle = store.snapshot().join()) {
            return bytes(handle);
        }
    }

    /** Returns the snapshot file of a state machine. */
    public static byte[] snapshot(StateMachine machine) {
        CapturedState state = machine.capture();
        Genesis genesis = new LocalKeyValueService().status().genesis().orElseThrow();
        try (CapturedFrames frames =
                new CapturedFrames(state, SnapshotHeader.of(state, genesis, new TreeMap<>(), Limits.DEFAULT, 1, 0))) {
            return bytes(frames);
        }
    }

    private static byte[] bytes(FrameSource source) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SnapshotStream stream = new SnapshotStream(source);
        for (Rope part = stream.next(); part != null; part = stream.next()) {
            file.writeBytes(part.toArray());
        }
        return file.toByteArray();
    }

    /** Converts a snapshot into a file of etcd. */
    public static EtcdExport.Result export(byte[] snapshot, Path to, @Nullable String rootPassword) throws IOException {
        try (EtcdExport export = new EtcdExport(Objects.requireNonNull(to.getParent()), RUN_BYTES);
                OutputStream out = Files.newOutputStream(to)) {
            SnapshotFile.read(new ByteArrayInputStream(snapshot), export);
            return export.writeTo(out, rootPassword);
        }
    }

    /** Returns a state machine with the content of a file of etcd. */
    public static StateMachine imported(Path file) throws IOException {
        MemoryStateStore store = new MemoryStateStore();
        try (EtcdSnapshot snapshot = EtcdSnapshot.open(file)) {
            snapshot.readInto(store.sink(), Limits.DEFAULT, 1);
        }
        return new StateMachine(store, Limits.DEFAULT);
    }
}
