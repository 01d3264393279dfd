package dev.paxoskv.node.server.replica.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MailboxTest {
    private final Mailbox<String> mailbox = new Mailbox<>(2);
    private final long inAnHour = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
    private final FutureTask<List<String>> taken = new FutureTask<>(() -> mailbox.takeBy(inAnHour));
    private final Thread owner = Thread.ofPlatform().daemon().unstarted(taken);

    @AfterEach
    void endOwner() {
        mailbox.giveBack(System.nanoTime());
    }

    private void awaitOwner(Thread.State state) {
        while (owner.getState() != state) {
            assertThat(taken).isNotDone();
            Thread.onSpinWait();
        }
    }

    private void borrowFromWaitingOwner() {
        owner.start();
        awaitOwner(Thread.State.TIMED_WAITING);
        mailbox.putQuietly("first");
        assertThat(mailbox.borrow()).containsExactly("first");
    }

    @Test
    void anOwnerAtWorkLendsNothing() {
        List.of("a", "b", "too many").forEach(mailbox::offerQuietly);
        assertThat(mailbox.borrow()).isEmpty();
        assertThat(mailbox.take(0)).containsExactly("a", "b");
    }

    @Test
    void theOwnerSleepsThroughLoans() {
        borrowFromWaitingOwner();
        mailbox.giveBack(inAnHour);
        mailbox.putQuietly("second");
        assertThat(mailbox.borrow()).containsExactly("second");
    }

    @Test
    void theOwnerGetsWhatArrivesDuringALoan() throws Exception {
        borrowFromWaitingOwner();
        mailbox.putQuietly("second");
        assertThat(mailbox.borrow()).isEmpty();
        mailbox.giveBack(inAnHour);
        assertThat(taken.get()).containsExactly("second");
    }

    @Test
    void anEarlierDeadlineWakesTheOwner() throws Exception {
        borrowFromWaitingOwner();
        mailbox.giveBack(inAnHour - 1);
        assertThat(taken.get()).isEmpty();
    }

    @Test
    void anOwnerWhoseWaitEndsStaysUntilTheLoanDoes() throws Exception {
        borrowFromWaitingOwner();
        owner.interrupt();
        awaitOwner(Thread.State.WAITING);
        mailbox.giveBack(inAnHour);
        assertThat(taken.get()).isEmpty();
    }
}
