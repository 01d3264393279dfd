package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.LogService;
import java.util.concurrent.CompletableFuture;

/** This node's applied log, for administrators who copy it. It has deleted values too. */
public final class LogPages {

    /** The maximum size of the entries of a page. */
    public static final int MAX_BYTES = 4 << 20;

    /** A reader asks every second, which would crowd out the other entries of the audit log. */
    private static final long AUDIT_MILLIS = 60_000;

    private final Access access;
    private final LogService log;
    private String auditedUser = "";
    private long auditedMillis;

    LogPages(Access access, LogService log) {
        this.access = access;
        this.log = log;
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
        return access.readLong(request, consistency, view -> {
            view.authorization().requireAdministrator();
            if (fromSlot != 0 && isAuditDue(request.principal().user(), now)) {
                request.audit().administers("read the log");
            }
            if (keepSlot != 0) {
                log.keepLog(keepSlot);
            }
            long completeUntil = consistency == Consistency.LINEARIZABLE ? now : 0;
            return log.readLog(fromSlot, (int) Math.min(maxBytes, MAX_BYTES), completeUntil)
                    .encode();
        });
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
