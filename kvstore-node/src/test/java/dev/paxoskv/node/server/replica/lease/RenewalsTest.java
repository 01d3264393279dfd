package dev.paxoskv.node.server.replica.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RenewalsTest {
    private static final int MAX_COMMANDS = 8;

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final ManualTimer timer = new ManualTimer();
    private boolean isRemembered = true;
    private final List<CompletableFuture<Reply>> lost = new ArrayList<>();
    private final List<Long> remembered = new ArrayList<>();
    private final RenewalBackup otherMember = (leases, _) -> {
        remembered.addAll(leases);
        return CompletableFuture.completedFuture(isRemembered);
    };
    private final Renewals renewals = new Renewals(store, otherMember, Lease::ttl, timer);

    @BeforeEach
    void grant() {
        store.write(new GrantLease(7, 60)).join();
        store.write(new GrantLease(8, 5)).join();
    }

    @AfterEach
    void stop() {
        store.watches().close();
    }

    @Test
    void aFastLogNeedsNoOtherMember() {
        store.holdAnswers();
        CompletableFuture<Long> renewal = renewals.renew(7);
        assertThat(renewal).isNotDone();

        store.answer();
        assertThat(renewal).isCompletedWithValue(60L);
        timer.endPauses();

        assertThat(remembered).isEmpty();
    }

    @Test
    void answersWhileTheLogIsStuck() {
        store.holdAnswers();
        for (int i = 0; i < MAX_COMMANDS; i++) {
            CompletableFuture<Long> renewal = renewals.renew(7);
            timer.endPauses();
            assertThat(renewal).isCompletedWithValue(60L);
        }
        assertThat(remembered).hasSize(MAX_COMMANDS).containsOnly(7L);
        CompletableFuture<Long> next = renewals.renew(7);
        timer.endPauses();
        assertThat(store.heldAnswers())
                .as("the commands of clients, and one repetition")
                .isEqualTo(MAX_COMMANDS + 1);
        assertThat(next).isNotDone();
        store.answer();
        timer.endPauses();
        assertThat(next).isCompletedWithValue(60L);
    }

    @Test
    void aFenceAlsoStopsTheRenewalsThatWaitForASlowLog() {
        Renewals slow = new Renewals(new LosingWrites(), otherMember, Lease::ttl, timer);
        CompletableFuture<Long> before = slow.renew(7);
        store.featureLevel(FeatureLevel.MIGRATION.number());
        store.write(new SetFence(1, true)).join();
        slow.remember(List.of(7L), store.applied().leases().renewals());
        timer.endPauses();
        assertThat(before).isNotDone();

        assertThat(slow.renew(7).exceptionNow()).hasMessage(ErrorCode.FENCED.message());
        assertThat(lost).hasSize(1);
        lost.getFirst().complete(new Reply.Failure(ErrorCode.FENCED, 1));
        assertThat(before.exceptionNow()).hasMessage(ErrorCode.FENCED.message());
    }

    @Test
    void leaseThatIsAboutToExpireWaitsForTheLog() {
        store.holdAnswers();
        CompletableFuture<Long> renewal = renewals.renew(8);
        timer.endPauses();
        assertThat(renewal).isNotDone();
        store.answer();
        assertThat(renewal).isCompletedWithValue(5L);
    }

    @Test
    void waitsForTheLogIfNoOtherMemberRemembersTheRenewal() {
        isRemembered = false;
        store.holdAnswers();

        CompletableFuture<Long> renewal = renewals.renew(7);
        timer.endPauses();
        assertThat(renewal).isNotDone();
        store.answer();
        assertThat(renewal).isCompletedWithValue(60L);
    }

    @Test
    void renewsAgainIfAnAnsweredRenewalIsNotInTheLog() {
        Renewals unlucky = new Renewals(new LosingWrites(), otherMember, Lease::ttl, timer);
        CompletableFuture<Long> renewal = unlucky.renew(7);
        timer.endPauses();
        assertThat(renewal).isCompletedWithValue(60L);
        assertThat(lost).hasSize(1);
        lost.getFirst().completeExceptionally(new RequestException(Kind.UNKNOWN, "the leader has failed"));
        timer.endPauses();
        timer.endPauses();
        assertThat(lost).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aRepetitionIsNotRememberedAndIsSentAgainOnlyIfItFails() {
        new Renewals(new LosingWrites(), otherMember, Lease::ttl, timer).remember(List.of(7L), 2);
        for (int i = 0; i < 5; i++) {
            timer.endPauses();
        }
        assertThat(remembered).isEmpty();
        assertThat(lost).hasSize(1);
        lost.getFirst().completeExceptionally(new RequestException(Kind.UNKNOWN, "the leader has failed"));
        timer.endPauses();
        assertThat(lost).hasSize(2);
    }

    @Test
    void withoutALeaderARenewalFailsWithoutEffect() {
        Renewals cutOff = new Renewals(new LosingWrites(), otherMember, Lease::ttl, timer);
        store.failWith(Kind.NO_LEADER);

        assertThat(cutOff.renew(7)).isCompletedExceptionally();
        assertThat(lost).isEmpty();
    }

    @Test
    void renewalsShareACommandAndFailedOnesAreReported() {
        store.failWith(Kind.OVERLOADED);
        assertThat(renewals.renew(7)).isCompletedExceptionally();
        store.reset();
        grant();
        CompletableFuture<Long> first = renewals.renew(7);
        CompletableFuture<Long> second = renewals.renew(8);
        timer.endPauses();
        assertThat(store.lastWrite()).isEqualTo(new KeepLeases(List.of(7L, 8L)));
        assertThat(first).isCompletedWithValue(60L);
        assertThat(second).isCompletedWithValue(5L);
    }

    @Test
    void aRenewalIsProposedAgainIfTheStoredRepliesAreFull() {
        CompletableFuture<Long> renewal = new Renewals(new LosingWrites(), otherMember, Lease::ttl, timer).renew(7);
        lost.getFirst().complete(new Reply.Failure(ErrorCode.TOO_MANY_REQUESTS, 1));
        assertThat(renewal).isNotDone();

        lost.get(1).complete(new Reply.LeaseReply(1, List.of(60L)));
        assertThat(renewal).isCompletedWithValue(60L);
    }

    /** The same store, but every write is lost. */
    private final class LosingWrites implements ReplicatedStore {
        @Override
        public CompletableFuture<Reply> write(Operation operation) {
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            lost.add(reply);
            return reply;
        }

        @Override
        public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
            return store.read(consistency, reader);
        }

        @Override
        public AuthState auth() {
            return store.auth();
        }

        @Override
        public NodeStatus status() {
            return store.status();
        }
    }
}
