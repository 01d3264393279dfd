package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.wire.LeaseWire;

/** The requests for client sessions. Opening and renewing fail like reads, because a session that nobody uses expires. */
public final class SessionCalls {
    static final String ENDED = "session_ended";

    private SessionCalls() {}

    public static Call open(long ttlSeconds) {
        return Call.write("POST", "/api/v1/sessions")
                .json(new LeaseWire.Grant(Long.toString(ttlSeconds), ""))
                .readOnly();
    }

    static Call renew(String session) {
        return Call.write("POST", lease(session) + "/keepalive").readOnly();
    }

    public static Call close(String session) {
        return Call.write("DELETE", lease(session)).hedged();
    }

    private static String lease(String session) {
        return "/api/v1/leases/" + Call.escape(session);
    }

    /** Whether a request is a put, a delete or a transaction that must not be executed twice. */
    static boolean covers(Call call) {
        return call.effect() == Call.Effect.WRITE
                && (call.target().startsWith("/api/v1/kv") || call.target().startsWith("/api/v1/txn"));
    }

    /**
     * Numbers a write. A node demands the parameter beside the header.
     *
     * @param mark the lowest sequence number whose result a caller still waits for
     */
    public static Call numbered(Call write, String session, long sequence, long mark) {
        return new Call(write.method(), write.target(), write.body(), write.headers(), Call.Effect.NUMBERED)
                .flag("once", true)
                .header("X-KV-Once", session + "/" + sequence + "/" + mark);
    }

    /** Whether this is the final result of a numbered write. Any other error speaks only of one attempt. */
    static boolean isResult(Answer answer) {
        return answer.isSuccess() || !answer.header("X-KV-Result").isEmpty();
    }
}
