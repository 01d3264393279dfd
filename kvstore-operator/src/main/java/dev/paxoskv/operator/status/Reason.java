package dev.paxoskv.operator.status;

import dev.paxoskv.operator.plan.Action;

/** The reasons of {@link Problem problems}. Programs depend on the names, so they never change. */
enum Reason {
    ActionRejected,
    CatchingUp,
    CertificateExpired,
    CertificateProblem,
    ClaimDeleted,
    ClassesNotApplied,
    CopiedClaim,
    DiskLost,
    ForeignClaim,
    JobNotStarted,
    MemberDown,
    MemberExcluded,
    MembersUnreachable,
    NodeUnreachable,
    ObjectRejected,
    OldVolumes,
    PodMissing,
    QuorumLost,
    RecoveryFailed,
    RestoreFailed,
    RestoreRejected,
    RolloutStalled,
    SplitBrain,
    StorageClassStalled,
    UsersNotApplied,
    VolumeFull,
    VolumesUnreadable;

    static Reason of(Action.Trouble trouble) {
        return switch (trouble) {
            case SPLIT_BRAIN -> SplitBrain;
            case DISK_LOST -> DiskLost;
            case RECOVERY_FAILED -> RecoveryFailed;
            case VOLUMES_UNREADABLE -> VolumesUnreadable;
            case OLD_VOLUMES, KEPT_VOLUMES -> OldVolumes;
            case NODE_UNREACHABLE -> NodeUnreachable;
            case RESTORE_REJECTED -> RestoreRejected;
            case RESTORE_FAILED -> RestoreFailed;
            case STORAGE_CLASS, VOLUMES_NOT_RETAINED -> StorageClassStalled;
            case COPIED_CLAIM -> CopiedClaim;
            case FOREIGN_CLAIM -> ForeignClaim;
        };
    }
}
