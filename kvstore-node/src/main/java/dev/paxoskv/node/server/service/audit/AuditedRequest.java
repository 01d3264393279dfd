package dev.paxoskv.node.server.service.audit;

import org.jspecify.annotations.Nullable;

/**
 * The details of a request for the audit log. Only logins, administrative changes and rejected requests get an entry,
 * when they end. Thread-safe.
 */
public final class AuditedRequest {
    static final String REJECTED = "rejected";
    private static final String LOGIN = "login";
    private static final String ADMINISTRATION = "administration";

    /** For requests without an audit log. */
    public static final AuditedRequest NONE = new AuditedRequest(AuditLog.off(), "", "", "");

    private final AuditLog log;
    private final String api;
    private final String client;
    private final String request;
    private volatile String event = "";
    private volatile String user = "";
    private volatile String change = "";
    private String access = "";
    private String target = "";
    private @Nullable String end;

    /**
     * A request that has just arrived.
     *
     * @param api the interface: {@code rest} or {@code etcd}
     * @param client the address of the client
     * @param request the method and the path, or the name of the RPC
     */
    public AuditedRequest(AuditLog log, String api, String client, String request) {
        this.log = log;
        this.api = api;
        this.client = client;
        this.request = request;
    }

    /** The client says that it is this user, which may be wrong. */
    public void from(String name) {
        if (log.isOn()) {
            user = name;
        }
    }

    /** The client asks for a token for this user. */
    public void logsIn(String name) {
        if (log.isOn()) {
            user = name;
            event = LOGIN;
        }
    }

    /**
     * The request changes the cluster, its users or its quotas, or reads everything. If its client has not waited, that can
     * be after its end.
     */
    public synchronized void administers(String what) {
        if (log.isOn()) {
            change = what;
            event = ADMINISTRATION;
            if (end != null) {
                write(event, end);
            }
        }
    }

    /** Whether the request can get an entry. */
    public boolean isRecorded() {
        return log.isOn();
    }

    /** The user lacks this permission, so the request counts as rejected whatever its status is. */
    public synchronized void lacks(String wantedAccess, String wantedTarget) {
        access = wantedAccess;
        target = wantedTarget;
    }

    /** The user lacks this permission for one part of a stream, which gets an entry of its own. */
    public void partLacks(String wantedAccess, String wantedTarget, String status) {
        log.write(new AuditLog.Line(REJECTED, api, client, user, request, "", wantedAccess, wantedTarget, status));
    }

    /**
     * The request has ended. Later calls have no effect.
     *
     * @param status how, as the client sees it
     * @param rejected whether the client is not permitted to do this
     */
    public synchronized void ended(String status, boolean rejected) {
        if (end != null) {
            return;
        }
        end = status;
        if (rejected || !access.isEmpty()) {
            write(REJECTED, status); // a failed login is rejected too, and anyone can cause one
        } else if (!event.isEmpty()) {
            write(event, status);
        }
    }

    private void write(String kind, String status) {
        log.write(new AuditLog.Line(kind, api, client, user, request, change, access, target, status));
    }
}
