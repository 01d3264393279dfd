package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

/** This node's applied log, for administrators who copy it. It has deleted values too. */
public final class LogPages {

    /** The maximum size of the entries of a page. */
    public static final int MAX_BYTES = 4 << 20;

    /** A reader asks every second, which would crowd out the other entries of the audit log. */
    private static final long AUDIT_MILLIS = 60_000;

    private final Access access;
    private final LogService log;
    private final ArchiverContact archiver = new ArchiverContact(System::nanoTime, InstantSource.system());
    private String auditedUser = "";
    private long auditedMillis;

    LogPages(Access access, LogService log) {
        this.access = access;
        this.log = log;
        access.meter().vitals().archiver(archiver::status);
    }

    /**
     * Reads a {@link LogPage} in its binary form.
     *
     * @param fromSlot the first slot; 0 for no entries
     * @param keepSlot the slot from which this node should keep its log; 0 for none
     */
    public CompletableFuture<byte[]> read(
            RequestContext request, long fromSlot, long maxBytes, long keepSlot, Consistency consistency) {
        long now = log.clock().millis();
        return access.readLong(request.withoutClass(), consistency, view -> {
            view.authorization().requireAdministrator();
            if (fromSlot != 0 && isAuditDue(request.principal().user(), now)) {
                request.audit().administers("read the log");
            }
            if (keepSlot != 0) {
                log.keepLog(keepSlot);
                archiver.archived(keepSlot - 1);
            }
            long completeUntil = consistency == Consistency.LINEARIZABLE ? now : 0;
            return log.readLog(fromSlot, (int) Math.min(maxBytes, MAX_BYTES), completeUntil)
                    .encode();
        });
    }

    /** Keeps the last contact of an archiver in a file, so that it outlasts a restart. */
    public void rememberArchiverIn(Path file) {
        archiver.keepIn(file);
    }

    /** When an archiver last reported; the start of 1970 if this member expects none. */
    public Instant archiverSeen() {
        return archiver.status()
                .map(known -> Instant.now().minusMillis(known.seenMillisAgo()))
                .orElse(Instant.EPOCH);
    }

    /** Takes the error of an archiver, for the alarms. Needs no quorum. */
    public CompletableFuture<Void> archiverFails(RequestContext request, String error) {
        return asAdministrator(request, () -> archiver.failed(error));
    }

    /** Forgets the archiver until one makes contact again. Needs no quorum. */
    public CompletableFuture<Void> retireArchiver(RequestContext request) {
        request.audit().administers("retire the archiver");
        return asAdministrator(request, archiver::forget);
    }

    private CompletableFuture<Void> asAdministrator(RequestContext request, Runnable change) {
        return access.readLong(request.withoutClass(), Consistency.STALE, view -> {
                    view.authorization().requireAdministrator();
                    change.run();
                    return true;
                })
                .thenAccept(_ -> {});
    }

    private synchronized boolean isAuditDue(String user, long now) {
        if (user.equals(auditedUser) && Math.abs(now - auditedMillis) < AUDIT_MILLIS) {
            return false;
        }
        auditedUser = user;
        auditedMillis = now;
        return true;
    }
}
