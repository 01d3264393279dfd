package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Writes more data than the heap of this process can hold, and deletes it with one command. Arguments: the data directory,
 * the number of keys, and the size of each value in bytes.
 */
final class RangeDeleter {
    private static final long SESSION = 1;
    private static final byte[] ALL = {0};

    private final NodeStorage storage;
    private final StateMachine machine;
    private long slot;

    private RangeDeleter(NodeStorage storage) {
        this.storage = storage;
        this.machine = new StateMachine(storage.state(), Limits.DEFAULT);
    }

    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0]);
        int keys = Integer.parseInt(arguments[1]);
        try (NodeStorage storage = open(directory)) {
            new RangeDeleter(storage).run(keys, Integer.parseInt(arguments[2]));
        }
        try (NodeStorage storage = open(directory)) {
            KilledWriter.printLine("left " + storage.state().size());
        }
    }

    private static NodeStorage open(Path directory) {
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 4, StorageListener.NONE);
        return new MvStoreEngine().open(directory, options);
    }

    private void run(int keys, int valueBytes) {
        apply(new Operation.OpenSession(1, 1));
        for (int key = 0; key < keys; key++) {
            apply(Put.of(("key-" + key).getBytes(StandardCharsets.US_ASCII), new byte[valueBytes]));
        }
        Outcome deleted = apply(new DeleteRange("key-".getBytes(StandardCharsets.US_ASCII), ALL, false));
        if (deleted instanceof Outcome.Applied(Reply.DeleteReply reply, boolean repeated)) {
            KilledWriter.printLine("deleted " + reply.deleted());
        }
        checkpoint();
    }

    private Outcome apply(Operation operation) {
        Outcome outcome = machine.apply(SESSION, slot, slot, operation);
        machine.finishSlot(++slot);
        if (storage.wantsCheckpoint()) {
            checkpoint();
        }
        return outcome;
    }

    private void checkpoint() {
        machine.saveMeta();
        storage.checkpoint(slot).join();
    }
}
