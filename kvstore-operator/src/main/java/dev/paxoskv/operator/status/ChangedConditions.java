package dev.paxoskv.operator.status;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.archive.Verification;
import dev.paxoskv.operator.takeover.TakeoverState;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Selects the changed conditions that need an event: those that report a problem, or good news. */
public final class ChangedConditions {

    private ChangedConditions() {}

    /** Returns the changed conditions that need an event. */
    public static List<Condition> of(@Nullable PaxosKVClusterStatus old, PaxosKVClusterStatus now) {
        List<Condition> before = conditions(old);
        return conditions(now).stream()
                .filter(ChangedConditions::needsEvent)
                .filter(condition -> before.stream().noneMatch(known -> isSame(known, condition)))
                .toList();
    }

    private static List<Condition> conditions(@Nullable PaxosKVClusterStatus status) {
        return status == null ? List.of() : Objects.requireNonNullElse(status.conditions(), List.of());
    }

    /** A rejected action already has its own event. */
    private static boolean needsEvent(Condition condition) {
        if (List.of("CertificateProblem", "MembersTooOld", "QuorumOnOneNode", "QuorumInOneZone")
                .contains(condition.getReason())) {
            return true;
        }
        if (condition.getType().equals(ArchiveState.CONDITION)) {
            return ArchiveState.Reason.valueOf(condition.getReason()).isProblem();
        }
        if (condition.getType().equals(TakeoverState.CONDITION)) {
            return isGoodNews(condition)
                    || TakeoverState.Reason.valueOf(condition.getReason()).isProblem();
        }
        String reported = switch (condition.getType()) {
            case "Degraded" -> condition.getReason().equals("ActionRejected") ? "" : "True";
            case "SpecAccepted",
                    "Monitored",
                    "UsersApplied",
                    "ClassesApplied",
                    "LeaderZonesApplied",
                    Verification.CONDITION -> "False";
            case "Ready", StalledCondition.TYPE -> "True";
            default -> "";
        };
        return condition.getStatus().equals(reported);
    }

    private static boolean isSame(Condition known, Condition condition) {
        return known.getType().equals(condition.getType())
                && known.getStatus().equals(condition.getStatus())
                && known.getReason().equals(condition.getReason());
    }

    /** Whether a condition that needs an event says that all members are ready, or that they have taken over from etcd. */
    static boolean isGoodNews(Condition condition) {
        return condition.getType().equals("Ready")
                || (condition.getType().equals(TakeoverState.CONDITION)
                        && TakeoverState.Reason.valueOf(condition.getReason()).isLive());
    }
}
