package dev.paxoskv.client.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong with a cluster, and what to do about it.
 *
 * @param severity {@code critical} if the cluster cannot serve or nodes have conflicting data, else {@code warning}
 * @param memberId null if it concerns the whole cluster
 */
public record Alarm(String code, String severity, @Nullable String memberId, String problem, String action) {
    public static Alarm critical(String code, String problem, String action) {
        return new Alarm(code, "critical", null, problem, action);
    }

    public static Alarm warning(String code, String problem, String action) {
        return new Alarm(code, "warning", null, problem, action);
    }

    public boolean stopsTheCluster() {
        return isCritical() && memberId == null;
    }

    public boolean isCritical() {
        return severity.equals("critical");
    }
}
