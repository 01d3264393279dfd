package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import dev.paxoskv.client.internal.lease.LockWait;
import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A lease that is renewed in the background. Closing it revokes it, also when a signal stops this process. A job that is
 * started with it ends before the lease does.
 */
final class HeldLease implements AutoCloseable {
    private static final Duration LONGEST_GRACE = Duration.ofSeconds(5);

    private final Console console;
    private final RestClient client;
    private final LeaseRenewal renewal;
    /** Half of the time between the report of a loss and the expiry. */
    private final Duration grace;

    private final Thread atExit = new Thread(this::end);
    private @Nullable Job job;
    private boolean ended;

    private HeldLease(Console console, RestClient client, long ttl) {
        this.console = console;
        this.client = client;
        renewal = LeaseRenewal.hold(client, ttl, client.callLimit());
        grace = Collections.min(List.of(Duration.ofSeconds(ttl).dividedBy(20), LONGEST_GRACE));
    }

    static HeldLease grant(Console console, EndpointOptions endpoints, long ttl) {
        RestClient client = endpoints.connect();
        try {
            HeldLease lease = new HeldLease(console, client, ttl);
            Runtime.getRuntime().addShutdownHook(lease.atExit);
            return lease;
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /**
     * Waits until this lease owns a lock.
     *
     * @param limit null for none
     */
    LockWire.Acquired acquire(String name, String value, @Nullable Duration limit) throws InterruptedException {
        return new LockWait(client, limit == null ? ChronoUnit.FOREVER.getDuration() : limit)
                .acquire(name, value, renewal, this::warn)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.CONFLICT, "the lock " + OneLine.of(name) + " did not become free within --wait"));
    }

    private void warn(String text) {
        console.err().println("warning: " + OneLine.of(text));
    }

    /** Throws if the lease has expired. */
    void requireHeld() {
        renewal.requireValid();
    }

    /** Prints the key of a lock, and holds the lock. Throws when the lease has expired. */
    void announceAndHold(LockWire.Acquired lock, Output output) {
        output.printStored(console, lock.key().text(), lock.key().text(), () -> OutputJson.of(lock));
        console.out().flush();
        if (console.isPipeClosed()) { // the program that waited for the lock is gone
            throw new CommandFailure(
                    ExitCode.ERROR, "gave up " + OneLine.of(lock.key()) + ", because the output was closed");
        }
        renewal.awaitExpiry();
    }

    /** Starts a job. It is stopped when the lock is lost, and when this process is stopped. */
    synchronized Job start(ProcessBuilder builder, boolean awaitsBackground) throws IOException {
        if (ended) {
            throw new CommandFailure(ExitCode.ERROR, "stopped before the program was started");
        }
        requireHeld();
        Job started = new Job(builder, awaitsBackground, this::warn);
        job = started;
        renewal.onExpiry(() -> started.kill(grace));
        return started;
    }

    /** The lease is renewed until the job has ended: without it, another owner could start beside the job. */
    private synchronized void end() {
        if (ended) {
            return;
        }
        ended = true;
        if (job != null) {
            job.stop();
        }
        renewal.revoke(client, LeaseRenewal.REVOKE_TIME);
    }

    @Override
    public void close() {
        end();
        client.close();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // the hook has nothing left to do
        }
    }
}
