package dev.paxoskv.node.insight;

import dev.paxoskv.node.paxos.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong with a cluster, and what to do about it.
 *
 * @param severity {@code critical} if the cluster cannot serve, else {@code warning}
 * @param memberId null if it concerns the whole cluster
 */
public record Alarm(String code, String severity, @Nullable String memberId, String problem, String action) {

    static Alarm critical(String code, String problem, String action) {
        return new Alarm(code, "critical", null, problem, action);
    }

    static Alarm warning(String code, String problem, String action) {
        return new Alarm(code, "warning", null, problem, action);
    }

    static Alarm of(Member member, String code, String problem, String action) {
        return new Alarm(code, "warning", member.id().toString(), member.name() + " " + problem, action);
    }

    boolean stopsTheCluster() {
        return severity.equals("critical");
    }
}
