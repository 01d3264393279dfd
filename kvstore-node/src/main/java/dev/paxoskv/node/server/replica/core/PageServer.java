package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.paxos.Effect.ServePage;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.message.Message.ChosenPage;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.thread.Mailbox;
import dev.paxoskv.node.server.replica.thread.Worker;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Reads pages of the log for lagging members, on a separate thread, because a read may wait for the disk.
 *
 * <p>A page is read after all writes that the core requested before it. Until they are complete, the log may have a value of
 * an older ballot at a chosen slot. That value must not be sent as the chosen one.
 */
public final class PageServer implements Worker.Task {
    /** Members retry, so the queue can be short. */
    private static final int CAPACITY = 64;

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final LogReader log;
    private final DiskWriter disk;
    private final BiConsumer<MemberId, ChosenPage> sender;
    private final CoreLoop core;
    private final Mailbox<ServePage> mailbox = new Mailbox<>(CAPACITY);

    /**
     * Creates a page server.
     *
     * @param log the log
     * @param disk the writes that a read must wait for
     * @param sender sends a page to a member
     * @param core repairs damaged entries
     */
    public PageServer(LogReader log, DiskWriter disk, BiConsumer<MemberId, ChosenPage> sender, CoreLoop core) {
        this.log = log;
        this.disk = disk;
        this.sender = sender;
        this.core = core;
    }

    /** Responds to a request, or drops it if the queue is full. */
    public void serve(ServePage page) {
        mailbox.offer(page);
    }

    @Override
    public boolean polls() {
        return false;
    }

    @Override
    public void wake() {
        mailbox.wake();
    }

    @Override
    public void runOnce(long waitNanos) {
        List<ServePage> requests = mailbox.take(waitNanos);
        if (requests.isEmpty() || !disk.awaitBarrier(PATIENCE)) {
            return; // the member retries
        }
        for (ServePage page : requests) {
            List<AcceptedEntry> entries = page.from() < log.firstSlot()
                    ? List.of()
                    : log.read(page.from(), page.maxBytes(), page.chosenUpTo());
            for (ChosenPage part : page.pages(entries, log.firstSlot() - 1)) {
                sender.accept(page.to(), part);
            }
        }
        log.damaged().ifPresent(slot -> core.report(new Input.Damaged(slot)));
    }
}
