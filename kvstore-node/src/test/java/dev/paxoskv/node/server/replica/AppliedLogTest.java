package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reads the logs of members with real threads and files. */
@Timeout(300)
class AppliedLogTest {

    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final Operation PUT = Operation.Put.of(new byte[] {1}, new byte[500]);

    @TempDir
    Path directory;

    private static ReplicaOptions options(ReplicaOptions.Tail tail) {
        ReplicaOptions defaults = ReplicaOptions.defaults();
        return new ReplicaOptions(
                defaults.tuning(), Duration.ofMillis(10), defaults.limits(), PATIENT, 1 << 13, PATIENT, tail, 1 << 16);
    }

    @Test
    void thePagesOfAFollowerReplayToItsHashAndHaveTimes() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(ReplicaOptions.Tail.DEFAULT))) {
            List<Replica> members = cluster.startAll();
            Replica member = members.get(1);
            long revision;
            do {
                revision = members.getFirst().write(PUT).join().revision();
            } while (member.read(Consistency.LINEARIZABLE)
                    .join()
                    .times()
                    .timeOf(revision)
                    .isEmpty());
            StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
            EntryApplier applier = new EntryApplier(
                    machine,
                    member.status().genesis().orElseThrow(),
                    new TreeMap<>(),
                    command -> OperationCodec.decode(command.payload()));

            long slot = 0;
            LogPage page;
            do {
                page = LogPage.decode(member.readLog(slot + 1, 600, 0).encode());
                for (Entry entry : page.entries()) {
                    applier.apply(++slot, entry, EntryApplier.Listener.NONE);
                }
            } while (page.lastSlot() < page.appliedSlot());

            assertThat(page.chainHashes()).containsEntry(slot, machine.chainHash());
            assertThat(machine.revision()).isEqualTo(revision);
            assertThat(member.readLog(Long.MAX_VALUE, 600, 0).entries()).isEmpty();
            byte[] whole = page.encode();
            assertThatThrownBy(() -> LogPage.decode(Arrays.copyOf(whole, whole.length - 1)))
                    .isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void onlyTheMemberThatWasAskedKeepsItsLog() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(new ReplicaOptions.Tail(10, 1 << 10)))) {
            Replica keeping = cluster.start(0);
            keeping.keepLog(1);
            Replica other = cluster.start(1);
            while (cluster.storage(1).log().firstSlot() <= 2 * LogTail.RUN) {
                other.write(PUT).join();
            }

            assertThat(other.readLog(1, 1, 0).isGone()).isTrue();
            assertThat(other.readLog(1, 1, 0).entries()).isEmpty();
            assertThat(keeping.readLog(1, 1, 0).entries()).hasSize(1);
        }
    }
}
