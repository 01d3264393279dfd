package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.paxos.standing.Verdict.Trust;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.watch.Item;
import dev.paxoskv.node.server.watch.WatchOutbox;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.Operation;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ConsequencesTest {
    private final EmbeddedChannel clock = new EmbeddedChannel();
    private final StartupGate gate = new StartupGate();
    private final Watches watches =
            new Watches(() -> gate.read(ReplicatedStore.Consistency.STALE).join());
    private final List<Integer> exits = new ArrayList<>();
    private final List<MemberId> differences = new ArrayList<>();
    private int dismissals;
    private final Consequences consequences =
            new Consequences(gate, watches, () -> dismissals++, differences::add, exits::add, clock.eventLoop());

    @BeforeEach
    void freeze() {
        clock.freezeTime();
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void eachCauseEndsStreamsAndRejectsRequests(Cause cause) {
        WatchOutbox<Void> stream = watches.open(() -> {});
        consequences.accept(out(cause, false));
        assertThatThrownBy(() -> gate.confirmed().join()).hasMessageContaining("why; nothing was done");
        assertThat(gate.status().detail()).isEqualTo("why");
        pass(60);
        assertThat(stream.take()).isInstanceOf(Item.End.class);
        assertThat(dismissals).isPositive();
        assertThat(exits).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"REMOVED, 0", "WIPED, 1", "ROLLED_BACK, 1"})
    void aFinalExclusionEndsTheProcess(Cause cause, int code) {
        consequences.accept(out(cause, true));
        pass(60);
        assertThat(exits).containsExactly(code);
    }

    @Test
    void theAnswerOfAMemberThatLagsEndsNoProcess() {
        consequences.accept(out(Cause.WIPED, true));
        pass(1);
        consequences.accept(Verdict.IN);
        dismissals = 0;
        pass(60);
        assertThat(exits).isEmpty();
        assertThat(dismissals).isZero();
    }

    @Test
    void aDifferenceIsCountedOnceAndIsAnAlarm() {
        List<MemberId> other = List.of(new MemberId(2));
        consequences.accept(new Verdict(new Exclusion(Cause.DIVERGED, "why", false), other));
        assertThat(gate.status().isCorrupt()).isTrue();
        consequences.accept(new Verdict(null, other));
        pass(1);
        assertThat(differences).isEqualTo(other);
        assertThat(gate.status().corruptMembers()).isEqualTo(other);
        assertThat(gate.status().isCorrupt()).isFalse();
    }

    @Test
    void aNodeThatIsConfirmedInTimeKeepsItsClients() {
        WatchOutbox<Void> stream = watches.open(() -> {});
        CompletableFuture<?> request = heldRequest();
        pass(2);
        assertThat(request).isNotDone();
        assertThat(gate.status().verdict()).isEqualTo(Verdict.IN);

        consequences.accept(new Verdict(null, List.of(new MemberId(2))));
        pass(60);
        assertThat(request.exceptionNow()).as("it has passed the verdict").hasMessageContaining(StartupGate.STARTING);
        assertThat(stream.take()).isNull();
        assertThat(dismissals).isZero();
        assertThat(gate.exclusion()).isNull();
    }

    @Test
    void aNodeThatIsNotConfirmedGoesOutAtTheFirstDeadline() {
        WatchOutbox<Void> stream = watches.open(() -> {});
        CompletableFuture<?> request = heldRequest();
        pass(2);
        consequences.accept(diverged(Trust.UNCONFIRMED, "newer"));
        pass(1);
        pass(0);
        assertThat(request.exceptionNow()).hasMessageContaining("newer; nothing was done");
        assertThat(stream.take()).isInstanceOf(Item.End.class);

        consequences.accept(diverged(Trust.UNCONFIRMED, "newest"));
        assertThat(gate.confirmed().exceptionNow()).hasMessageContaining("newest");
    }

    @Test
    void eachHoldHasItsOwnDeadline() {
        var _ = heldRequest();
        pass(2);
        CompletableFuture<?> request = heldRequest();
        pass(2);
        pass(0);
        assertThat(request).isNotDone();
    }

    @Test
    void anOutvotedNodeGoesOutAtOnce() {
        CompletableFuture<?> request = heldRequest();
        consequences.accept(diverged(Trust.OUTVOTED, "outvoted"));
        pass(0);
        assertThat(request.exceptionNow()).hasMessageContaining("outvoted");
        assertThat(dismissals).isPositive();
    }

    @Test
    void aNodeThatStartsUnconfirmedTakesNoClients() {
        consequences.accept(diverged(Trust.UNCONFIRMED, "why"));
        assertThat(gate.confirmed().exceptionNow()).hasMessageContaining("why");
    }

    @Test
    void aStopRejectsHeldRequests() {
        Consequences stopping = new Consequences(
                gate,
                watches,
                () -> {},
                _ -> {},
                _ -> {},
                new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy()));
        stopping.accept(Verdict.IN);
        stopping.accept(diverged(Trust.UNCONFIRMED, "why"));
        CompletableFuture<?> request = gate.confirmed();
        stopping.close();
        assertThat(request)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("why");
    }

    @Test
    void otherStoredDataIsAnAlarmAndHoldsNothing() {
        List<MemberId> other = List.of(new MemberId(2));
        consequences.accept(Verdict.IN);
        consequences.accept(new Verdict(null, List.of(), false, Trust.UNCONFIRMED, other));
        assertThat(gate.hold()).isNull();
        pass(60);
        assertThat(differences).isEqualTo(other);
        assertThat(dismissals).isZero();
    }

    private CompletableFuture<?> heldRequest() {
        consequences.accept(Verdict.IN);
        consequences.accept(diverged(Trust.UNCONFIRMED, "why"));
        return gate.write(Operation.Put.of(new byte[1], new byte[0]));
    }

    private static Verdict diverged(Trust trust, String text) {
        return new Verdict(
                new Exclusion(Cause.DIVERGED, text, false), List.of(new MemberId(2)), false, trust, List.of());
    }

    private static Verdict out(Cause cause, boolean isFinal) {
        return new Verdict(new Exclusion(cause, "why", isFinal), List.of());
    }

    private void pass(int seconds) {
        clock.runPendingTasks();
        clock.advanceTimeBy(seconds, TimeUnit.SECONDS);
        clock.runPendingTasks();
    }
}
