package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.statemachine.ReadView;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the undo history needs of its member.
 *
 * @param state the newest state; null while it is damaged or not loaded
 * @param released lets compaction free the changes up to a revision
 * @param configuration the newest one that the member knows
 * @param millis the wall clock
 */
public record Surroundings(
        MemberId self,
        Supplier<@Nullable ReadView> state,
        LongConsumer released,
        Supplier<Configuration> configuration,
        PeerReports peers,
        LongSupplier millis,
        LongSupplier nanoTime,
        LongSupplier random) {
    /** The other members, including learners. */
    List<Member> others() {
        return configuration.get().members().stream()
                .filter(member -> !member.id().equals(self))
                .toList();
    }
}
