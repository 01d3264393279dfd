package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;

/** The paths of REST v1 that commands call without the public API of the client. */
public final class RestPaths {
    public static final String CLUSTER = "/api/v1/cluster";
    public static final String LEADER = CLUSTER + "/leader";
    public static final String MEMBERS = CLUSTER + "/members";

    public static final String ADMIN_STATUS = "/api/v1/admin/status";
    public static final String TXN = "/api/v1/txn";
    public static final String WATCH = "/api/v1/watch";
    public static final String REVISION = "/api/v1/revision";
    public static final String HISTORY = "/api/v1/history";
    public static final String KV = "/api/v1/kv";

    private RestPaths() {}

    /** Returns the path of a key. */
    public static String ofKey(String key) {
        if (key.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the key must not be empty");
        }
        return KV + "/" + Call.escape(key);
    }
}
