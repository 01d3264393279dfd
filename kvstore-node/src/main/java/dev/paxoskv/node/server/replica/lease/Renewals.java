package dev.paxoskv.node.server.replica.lease;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.replica.OwnWrites;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of this node's clients. All renewals that arrive within 10 ms share a command, so the number of commands in
 * the log does not depend on the number of leases.
 *
 * <p>A client usually gets its response from the log. If the log is slow, it gets it as soon as a majority has confirmed the
 * leader, and this node and a quorum of the voters remember the renewal. Each of them makes sure that the log gets it. A client
 * waits for a slow log only if no quorum remembers the renewal, or if the lease is about to expire: it may already have expired
 * in the log.
 *
 * <p>Thread-safe.
 */
final class Renewals {
    private static final int MAX_WAITING = MemoryPlan.ofProcess().scaled(200_000);
    static final int MAX_BATCH = 20_000;

    /** The maximum number of commands that are not in the log yet. */
    private static final int MAX_COMMANDS = 8;

    private static final long PAUSE_MILLIS = 10;
    private static final long PAUSE_AFTER_FAILURE_MILLIS = 500;

    /** After this time the log counts as slow. A response without it takes more messages than the command itself. */
    private static final long PATIENCE_MILLIS = 50;

    /** A lease with more time left than this can be renewed in the log before it expires. */
    private static final long SAFE_SECONDS = 5;

    private final ReplicatedStore service;
    private final RenewalBackup otherMember;
    private final RememberedRenewals remembered;
    private final ToLongFunction<Lease> remaining;
    private final Timer timer;
    private final Map<Long, CompletableFuture<Long>> waiting = new LinkedHashMap<>();
    private int commands;

    /** Whether a command was sent less than the pause ago. */
    private boolean pausing;

    /**
     * No renewals yet.
     *
     * @param otherMember asks the rest of a quorum to remember renewals too
     * @param remaining the seconds until a lease expires
     * @param timer runs the pauses between two commands
     */
    Renewals(ReplicatedStore service, RenewalBackup otherMember, ToLongFunction<Lease> remaining, Timer timer) {
        this.service = service;
        this.otherMember = otherMember;
        this.remaining = remaining;
        this.timer = timer;
        remembered = new RememberedRenewals(service, timer);
    }

    /** Remembers renewals of another member's clients. Returns false if there are too many. */
    boolean remember(List<Long> leases, long renewalsBefore) {
        return remembered.add(leases, renewalsBefore);
    }

    /** Renews a lease. Completes with its TTL in seconds, or 0 if it does not exist. */
    CompletableFuture<Long> renew(long id) {
        CompletableFuture<Long> ttl;
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING && !waiting.containsKey(id)) {
                return CompletableFuture.failedFuture(Failures.overloaded());
            }
            ttl = waiting.computeIfAbsent(id, _ -> new CompletableFuture<>());
        }
        send();
        return ttl;
    }

    /** Sends the next command, if there are renewals for it and it need not wait. */
    private void send() {
        Map<Long, CompletableFuture<Long>> batch = take();
        if (batch.isEmpty()) {
            return;
        }
        timer.after(PAUSE_MILLIS, this::endPause);
        // Without a leader, a read fails with an error that makes clients try another member. A write has an unknown
        // outcome.
        var _ = service.read(Consistency.LINEARIZABLE).whenComplete((view, failure) -> {
            if (view == null) {
                end(batch, null, failure);
            } else if (view.fence() != 0) {
                // clients retry without end, and would only fill the log
                end(batch, new Failure(ErrorCode.FENCED, view.revision()), null);
            } else {
                log(batch);
            }
        });
    }

    private void log(Map<Long, CompletableFuture<Long>> batch) {
        CompletableFuture<Reply> logged = OwnWrites.write(service, new KeepLeases(List.copyOf(batch.keySet())));
        var _ = logged.whenComplete((reply, failure) -> end(batch, reply, failure));
        timer.after(PATIENCE_MILLIS, () -> bypassLog(batch, logged));
    }

    /** Tries to respond to the clients of a command that is still not in the log. If that fails, they wait for the log. */
    private void bypassLog(Map<Long, CompletableFuture<Long>> batch, CompletableFuture<Reply> logged) {
        if (logged.isDone()) {
            return;
        }
        var _ = service.read(Consistency.LINEARIZABLE).thenAccept(view -> {
            LeaseTable leases = view.leases();
            long renewalsBefore = leases.renewals();
            Map<Long, Long> ttls = ttlsOfSafeLeases(batch.keySet(), leases);
            if (!logged.isDone() && view.fence() == 0 && !ttls.isEmpty()) {
                respondEarly(batch, ttls, renewalsBefore);
            }
        });
    }

    /** Returns the leases that can be renewed in the log before they expire, each with its TTL. */
    private Map<Long, Long> ttlsOfSafeLeases(Set<Long> ids, LeaseTable leases) {
        Map<Long, Long> ttls = new HashMap<>();
        for (Long id : ids) {
            Lease lease = leases.find(id);
            if (lease != null && remaining.applyAsLong(lease) > SAFE_SECONDS) {
                ttls.put(id, lease.ttl());
            }
        }
        return ttls;
    }

    /** Responds to the clients of these leases as soon as a quorum remembers the renewals. */
    private void respondEarly(Map<Long, CompletableFuture<Long>> batch, Map<Long, Long> ttls, long renewalsBefore) {
        List<Long> ids = List.copyOf(ttls.keySet());
        var _ = otherMember.remember(ids, renewalsBefore).thenAccept(isRemembered -> {
            if (isRemembered && remember(ids, renewalsBefore)) {
                batch.forEach((id, renewal) -> {
                    Long ttl = ttls.get(id);
                    if (ttl != null) {
                        renewal.complete(ttl);
                    }
                });
            }
        });
    }

    private void endPause() {
        synchronized (this) {
            pausing = false;
        }
        send();
    }

    /** Ends a command: responds to the clients that still wait. */
    private void end(Map<Long, CompletableFuture<Long>> batch, @Nullable Reply reply, @Nullable Throwable failure) {
        respond(batch, reply, failure);
        if (reply instanceof LeaseReply) {
            makeRoom();
        } else {
            timer.after(PAUSE_AFTER_FAILURE_MILLIS, this::makeRoom);
        }
    }

    private void makeRoom() {
        synchronized (this) {
            commands--;
        }
        send();
    }

    private synchronized Map<Long, CompletableFuture<Long>> take() {
        Map<Long, CompletableFuture<Long>> batch = new LinkedHashMap<>();
        if (pausing || commands == MAX_COMMANDS) {
            return batch;
        }
        Iterator<Map.Entry<Long, CompletableFuture<Long>>> each =
                waiting.entrySet().iterator();
        while (each.hasNext() && batch.size() < MAX_BATCH) {
            Map.Entry<Long, CompletableFuture<Long>> next = each.next();
            batch.put(next.getKey(), next.getValue());
            each.remove();
        }
        if (!batch.isEmpty()) {
            pausing = true;
            commands++;
        }
        return batch;
    }

    private static void respond(
            Map<Long, CompletableFuture<Long>> batch, @Nullable Reply reply, @Nullable Throwable failure) {
        if (reply instanceof LeaseReply(long _, List<Long> ttls)) {
            Iterator<Long> ttl = ttls.iterator();
            batch.values().forEach(renewal -> renewal.complete(ttl.next()));
        } else if (reply instanceof Failure(ErrorCode code, long _, Denial _) && code == ErrorCode.LEASES_UNAVAILABLE) {
            batch.values().forEach(renewal -> renewal.complete(0L));
        } else if (reply instanceof Failure(ErrorCode code, long _, Denial _) && code == ErrorCode.FENCED) {
            Throwable fenced = new DeniedException(code);
            batch.values().forEach(renewal -> renewal.completeExceptionally(fenced));
        } else {
            Throwable cause = failure == null ? Failures.overloaded() : failure;
            batch.values().forEach(renewal -> renewal.completeExceptionally(cause));
        }
    }
}
