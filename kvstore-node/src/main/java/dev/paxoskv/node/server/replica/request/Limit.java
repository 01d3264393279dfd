package dev.paxoskv.node.server.replica.request;

import java.util.Locale;

/** The limits at which a node rejects a request, a stream or a connection. See {@code src-docs/reference/limits.md}. */
public enum Limit {
    CONNECTIONS("the port has too many connections"),
    CALLS("too many requests are open"),
    WAITING_CALLS("too many keepalive streams, locks and elections are open"),
    WATCH_STREAMS("too many watch streams are open"),
    WATCHERS("there are too many watchers"),
    REQUEST_BYTES("the memory for arriving requests is full"),
    UNREAD_BYTES("the memory for answers that clients have not read is full"),
    QUEUE_BYTES("the memory for queued requests is full"),
    NO_PROGRESS("the node has finished no work of this kind for too long"),
    CLASS("a class is over the limit that an administrator has set"),
    LOG_QUEUE("too many requests wait for the log"),
    LOGINS("too many logins are waiting"),
    MAINTENANCE("too many snapshots, hashes, reverts or reports are in progress");

    private final String cause;

    Limit(String cause) {
        this.cause = cause;
    }

    /** Its name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What has happened, as a clause. */
    public String cause() {
        return cause;
    }

    /** The error of a request that this limit has rejected before its execution. */
    public RequestException rejection() {
        return new RequestException(
                this, cause + " (limit " + label() + "), so nothing was done. Retry after a pause, or at another node");
    }
}
