package dev.paxoskv.node.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EntryApplierTest {
    private static final long SESSION = 20;
    private static final Member FIRST = member(1);
    private static final Member SECOND = member(2);
    private static final Genesis GENESIS =
            new Genesis(new ClusterId(7), 64, new Configuration(1, List.of(FIRST, SECOND)));

    private final List<Operation> operations = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<Configuration> valid = new ArrayList<>();
    private final EntryApplier applier = new EntryApplier(
            new StateMachine(new MemoryStateStore(), Limits.DEFAULT),
            GENESIS,
            new TreeMap<>(),
            command -> operations.get(Operations.payload(command)[0]));
    private long slot;

    private static Member member(long id) {
        return new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "h:" + id, "h:1" + id, "h:2" + id);
    }

    private void apply(Entry entry) {
        applier.apply(++slot, entry, new EntryApplier.Listener() {
            @Override
            public void applied(Command command, Operation operation, Outcome outcome) {
                outcomes.add(outcome);
            }

            @Override
            public void reconfigured(Configuration configuration) {
                valid.add(configuration);
            }
        });
    }

    private Outcome run(Operation operation) {
        byte[] index = {(byte) operations.size()};
        operations.add(operation);
        apply(Entry.Batch.of(List.of(new Command(SESSION, slot, slot, index))));
        return outcomes.getLast();
    }

    private static Configuration without(long epoch, Member kept, Member removed) {
        return new Configuration(epoch, List.of(kept), List.of(removed.id()), Configuration.BASE_LEVEL);
    }

    @Test
    void onlyTheFirstConfigurationOfAnEpochEndsSessions() {
        Operation put = Operation.Put.of("key".getBytes(UTF_8), new byte[1]);
        Configuration first = without(2, SECOND, FIRST);
        run(new Operation.OpenSession(SECOND.id().value(), 1));
        apply(new Entry.Reconfiguration(first));
        apply(new Entry.Reconfiguration(without(2, FIRST, SECOND)));

        assertThat(run(put)).isInstanceOf(Outcome.Applied.class);
        assertThat(valid).containsExactly(first);
        assertThat(applier.configurations()).isEqualTo(Map.of(2L, first));

        apply(new Entry.Reconfiguration(without(3, member(3), SECOND)));
        assertThat(run(put)).isEqualTo(new Outcome.Rejected(Outcome.Reason.UNKNOWN_SESSION));
    }
}
