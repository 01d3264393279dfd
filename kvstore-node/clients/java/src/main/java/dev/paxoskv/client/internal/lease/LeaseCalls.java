package dev.paxoskv.client.internal.lease;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.wire.LeaseWire;

/** The requests for leases. */
public final class LeaseCalls {
    private static final String LEASES = "/api/v1/leases";

    private LeaseCalls() {}

    public static Call grant(long seconds) {
        return Call.write("POST", LEASES).json(new LeaseWire.Grant(Long.toString(seconds), ""));
    }

    public static Call list() {
        return Call.get(LEASES);
    }

    public static Call find(String id) {
        return Call.get(path(id));
    }

    public static Call renew(String id) {
        return Call.write("POST", path(id) + "/keepalive").hedged();
    }

    public static Call revoke(String id) {
        return Call.write("DELETE", path(id));
    }

    private static String path(String id) {
        return LEASES + "/" + Call.escape(id);
    }
}
