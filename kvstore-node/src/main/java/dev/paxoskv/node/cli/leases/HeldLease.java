package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseCalls;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import dev.paxoskv.client.internal.lease.LockWait;
import dev.paxoskv.client.internal.wire.LeaseWire;
import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lease that is renewed in the background. Closing it revokes it, also when a signal stops this process. A program that is
 * started with it ends before the lease does.
 */
final class HeldLease implements AutoCloseable {
    private final EndpointOptions endpoints;
    private final RestClient client;
    private final String id;
    private final Duration ttl;
    private final LeaseRenewal renewal;
    private final Thread atExit = new Thread(this::endAtExit);
    private @Nullable Process program;
    private boolean revoked;

    private HeldLease(EndpointOptions endpoints, LeaseWire.Granted granted, long sent) {
        this.endpoints = endpoints;
        client = endpoints.connect();
        id = granted.id();
        ttl = Duration.ofSeconds(granted.ttl());
        renewal = LeaseRenewal.start(client, id, ttl, sent, _ -> {});
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    static HeldLease grant(EndpointOptions endpoints, long ttl) {
        long sent = System.nanoTime();
        try (RestClient granting = endpoints.connect()) {
            return new HeldLease(endpoints, granting.send(LeaseCalls.grant(ttl), LeaseWire.Granted.class), sent);
        }
    }

    /** Waits until this lease owns a lock. The wait has its own client, because a signal closes that of the lease. */
    LockWire.Acquired acquire(String name, String value) throws InterruptedException {
        try (RestClient waiting = endpoints.connect()) {
            LockWire.Contender contender = new LockWire.Contender(id, value);
            return LockWait.acquire(waiting, name, contender, ChronoUnit.FOREVER.getDuration(), this::requireHeld)
                    .orElseThrow();
        }
    }

    /** Throws if the lease has expired. */
    void requireHeld() {
        renewal.requireValid();
    }

    /** Throws when the lease has expired. */
    void awaitEnd() {
        renewal.awaitExpiry();
    }

    /** Starts a program. It is stopped when the lease expires, and when this process is stopped. */
    synchronized Process start(ProcessBuilder builder) throws IOException {
        if (revoked) {
            throw new CommandFailure(ExitCode.ERROR, "stopped before the program was started");
        }
        Process started = builder.start();
        program = started;
        renewal.onExpiry(started::destroy); // another owner may have the lock now
        return started;
    }

    /** The lease is renewed until the program has ended: without it, another owner could start beside the program. */
    private synchronized void endAtExit() {
        if (program != null) {
            program.destroy();
            program.onExit().join();
        }
        revoke();
    }

    private synchronized void revoke() {
        revoked = true;
        renewal.close();
        boolean interrupted = Thread.interrupted(); // an interrupted thread cannot send
        client.close();
        try (RestClient revoking = endpoints.connect()) { // reads the certificate again, which may have been replaced
            revoking.hurried(ttl.dividedBy(3)).send(LeaseCalls.revoke(id));
        } catch (CommandFailure | PaxosKvException expiresByItself) {
            // the renewal has stopped
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            return; // the hook revokes the lease
        }
        revoke();
    }
}
