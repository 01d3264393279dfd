package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeValuesTest {
    private static final int BYTES = 5 << 20;

    @Test
    void aSmallHeapRefusesLargeValuesAndLeavesThemIntact(@TempDir Path directory) throws Exception {
        use(directory.resolve("log"), LargeValuesTest::accept);
        use(directory.resolve("state"), storage -> {
            storage.state().put(new byte[1], Workload.version(1, new byte[BYTES]));
            storage.checkpoint(0).join();
        });

        assertThat(BoundsTest.runWithSmallHeap(LargeValuesTest.class, directory.toString()))
                .contains("log: The heap is too small", "state: The heap is too small", "new: The heap is too small");

        use(
                directory.resolve("log"),
                storage -> assertThat(storage.journalEnd()).isGreaterThan(BYTES));
        use(
                directory.resolve("state"),
                storage -> assertThat(storage.state().size()).isEqualTo(1));
        use(
                directory.resolve("new"),
                storage -> assertThat(storage.journalEnd()).isLessThan(BYTES));
    }

    /** The process with the small heap. */
    public static void main(String[] arguments) {
        for (String name : List.of("log", "state", "new")) {
            try {
                use(Path.of(arguments[0], name), name.equals("new") ? LargeValuesTest::accept : _ -> {});
            } catch (StorageException refused) {
                KilledWriter.printLine(name + ": " + refused.getMessage());
            }
        }
    }

    private static void use(Path directory, Consumer<NodeStorage> action) {
        try (NodeStorage storage = new MvStoreEngine().open(directory, StorageOptions.defaults())) {
            storage.form(Workload.GENESIS);
            action.accept(storage);
        }
    }

    private static void accept(NodeStorage storage) {
        Entry entry = Entry.Batch.of(List.of(new Command(1, 1, 1, new byte[BYTES])));
        storage.append(List.of(new LogRecord.Accepted(new AcceptedEntry(1, new Ballot(1, new MemberId(7)), entry))));
    }
}
