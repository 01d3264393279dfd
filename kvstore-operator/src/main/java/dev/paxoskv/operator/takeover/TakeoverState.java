package dev.paxoskv.operator.takeover;

import dev.paxoskv.operator.api.v1alpha1.FollowStatus;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of a takeover, for the status.
 *
 * @param text the message of the condition
 * @param urgent whether writes may be waiting for the operator's next step
 */
public record TakeoverState(
        Reason reason, String text, @Nullable FollowStatus status, boolean urgent) {
    /** The type of the condition. */
    public static final String CONDITION = "TakenOver";

    /** The reasons of the condition. */
    public enum Reason {
        WaitingForMembers,
        Following,
        ReadyForCutover,
        Checking,
        DryRunPassed,
        DryRunFailed,
        StoppingEtcd,
        GoingLive,
        Completing,
        CutoverComplete,
        Aborting,
        CutoverFailed,
        CopyUnusable,
        EtcdNeeded,
        TakeoverBlocked;

        /** Whether only a user can continue. */
        public boolean isProblem() {
            return EnumSet.of(DryRunFailed, CutoverFailed, CopyUnusable, EtcdNeeded, TakeoverBlocked)
                    .contains(this);
        }

        /** Whether the cluster accepts writes. */
        public boolean isLive() {
            return this == Completing || this == CutoverComplete;
        }

        /** Whether the operator waits for no change. */
        public boolean isSettled() {
            return this == ReadyForCutover || this == DryRunPassed || this == CutoverComplete;
        }
    }
}
