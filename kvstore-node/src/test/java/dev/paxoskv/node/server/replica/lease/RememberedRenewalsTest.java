package dev.paxoskv.node.server.replica.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RememberedRenewalsTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final ManualTimer timer = new ManualTimer();

    private final RememberedRenewals remembered = new RememberedRenewals(store, timer);

    @BeforeEach
    void grant() {
        store.write(new GrantLease(7, 60)).join();
        store.write(new GrantLease(8, 60)).join();
    }

    @AfterEach
    void stop() {
        store.watches().close();
    }

    private long renewals() {
        return store.read(Consistency.STALE).join().leases().renewals();
    }

    @Test
    void renewsOnlyLeasesWhoseRenewalIsNotInTheLog() {
        assertThat(remembered.add(List.of(7L, 8L, 9L), 2)).isTrue();
        store.write(new KeepLeases(List.of(8L))).join();
        timer.endPauses();
        assertThat(store.lastWrite()).isEqualTo(new KeepLeases(List.of(7L)));
    }

    @Test
    void repeatsTheRenewalUntilItIsInTheLog() {
        remembered.add(List.of(7L), 2);
        store.failWith(Kind.NO_LEADER);
        timer.endPauses();
        store.failWith(null);
        assertThat(renewals()).isEqualTo(2);
        timer.endPauses();
        timer.endPauses();
        assertThat(renewals()).isEqualTo(3);
        assertThat(timer.isIdle()).isTrue();
    }

    @Test
    void anOlderRenewalDoesNotReplaceANewerOne() {
        store.write(new KeepLeases(List.of(7L))).join();
        remembered.add(List.of(7L), 3);
        remembered.add(List.of(7L), 2);
        timer.endPauses();
        assertThat(renewals()).isEqualTo(4);
    }

    @Test
    void rejectsMoreLeasesThanItHasSpaceFor() {
        List<Long> many = LongStream.range(0, 150_000).boxed().toList();
        assertThat(remembered.add(many, 0)).isTrue();
        assertThat(remembered.add(many, 0)).isFalse();
    }
}
