package dev.paxoskv.node.server.replica.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseKeeperTest implements Timer {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private Runnable next = () -> {};
    private long now;
    private long due;
    private int wakeUps;

    @BeforeEach
    void start() {
        new LeaseKeeper(store, RenewalBackup.NONE, () -> TimeUnit.MILLISECONDS.toNanos(now), this).start();
    }

    @Test
    void wakesTwiceASecondWithoutLeases() {
        pass(10_000);

        assertThat(wakeUps).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 101, 599, 60_099, 60_101})
    void theFirstLeaseExpiresSoonAfterItsTtl(long idleMillis) {
        pass(idleMillis);
        store.write(new GrantLease(7, 3)).join();

        pass(3000);
        assertThat(store.applied().leases().size()).isOne();
        pass(600);
        assertThat(store.applied().leases().size()).isZero();
    }

    private void pass(long millis) {
        long end = now + millis;
        while (due <= end) {
            now = due;
            wakeUps++;
            next.run();
        }
        now = end;
    }

    @Override
    public void after(long millis, Runnable task) {
        due = now + millis;
        next = task;
    }

    @AfterEach
    @Override
    public void close() {
        store.watches().close();
    }
}
