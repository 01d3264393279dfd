package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.model.Bytes;
import org.jspecify.annotations.Nullable;

/** The requests that administer the store: compaction, quotas, classes and backups. */
public final class StoreCalls {
    private static final String ADMIN = "/api/v1/admin";
    public static final Call QUOTAS = Call.get(ADMIN + "/quotas");
    public static final Call CLASSES = Call.get(ADMIN + "/classes");
    public static final Call LOG_STATUS = Call.get(ADMIN + "/log");
    public static final Call RETIRE_ARCHIVER = Call.write("DELETE", ADMIN + "/archiver");

    /** For the port of an archiver. */
    public static final Call ARCHIVER_STATUS = Call.get("/status");

    private StoreCalls() {}

    public static Call compact(long revision) {
        return Call.write("POST", ADMIN + "/compactions").json(new AdminWire.Compaction(revision));
    }

    public static Call setQuota(Bytes prefix, @Nullable Long maxKeys, @Nullable Long maxBytes) {
        return Call.write("PUT", QUOTAS.target())
                .with("prefix", prefix)
                .with("max_keys", maxKeys)
                .with("max_bytes", maxBytes);
    }

    public static Call removeQuota(Bytes prefix) {
        return Call.write("DELETE", QUOTAS.target()).with("prefix", prefix);
    }

    /** Takes an {@link AdminWire.NewClass} or an {@link AdminWire.ClassRule}. */
    public static Call setClass(String name, Record rule) {
        return Call.write("PUT", CLASSES.target() + "/" + Call.escape(name)).json(rule);
    }

    public static Call removeClass(String name) {
        return Call.write("DELETE", CLASSES.target() + "/" + Call.escape(name));
    }

    public static Call snapshot(int maxFormat) {
        return Call.get(ADMIN + "/snapshot").with("max_format", maxFormat);
    }

    public static Call snapshot(int maxFormat, boolean rescue) {
        return snapshot(maxFormat).flag("rescue", rescue);
    }

    public static Call readLog(long from) {
        return LOG_STATUS.with("from", from).with("keep", from);
    }

    public static Call keepLog(long from) {
        return LOG_STATUS.with("consistency", "stale").with("keep", from);
    }

    public static Call reportArchiver(String error) {
        return Call.write("PUT", ADMIN + "/archiver").with("error", error);
    }
}
