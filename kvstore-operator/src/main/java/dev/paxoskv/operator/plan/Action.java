package dev.paxoskv.operator.plan;

/** The one action of a reconciliation: nothing, or one {@link Change}. */
public sealed interface Action {

    /** The cluster matches its spec. */
    record Idle() implements Action {}

    /** The operator waits for something that it cannot speed up. */
    record Wait(Why why, String text) implements Action {}

    /** The operator waits for the user. The text says what to do. */
    record Stop(Trouble trouble, String text) implements Action {}

    /** Changes something. */
    sealed interface Change extends Action {}

    /** Changes which pods the StatefulSet has. */
    sealed interface PodChange extends Change {

        /** The lowest ordinal of the pods. */
        default int first() {
            return 0;
        }

        /** The number of pods. */
        int replicas();
    }

    /** Creates the StatefulSet. */
    record CreateSet(int replicas) implements PodChange {}

    /** Changes the number of pods, if the StatefulSet has not changed since the observation. */
    record SetReplicas(int replicas, String version) implements PodChange {}

    /** Deletes the StatefulSet but not its pods. The next reconciliation creates it again for other volumes. */
    record RecreateSet(String uid) implements Change {}

    /** Records the member that forms the cluster, if nothing is recorded yet. */
    record RecordBootstrap(String memberId) implements Change {}

    /** Tells the recorded member to form the cluster. */
    record Bootstrap(int ordinal, String clusterId, String memberId) implements Change {}

    /** Creates the claim that a backup is restored to. */
    record CreateClaim(int ordinal) implements Change {}

    /** Records the claim that a backup is restored to, if nothing is recorded yet. */
    record RecordRestore(String claimUid) implements Change {}

    /** Creates the job that restores the backup, suspended. */
    record PrepareRestore(String clusterId) implements Change {}

    /** Starts the restore job, if it has not changed since the observation. */
    record StartRestore(String version) implements Change {}

    /** Marks the claim as restored, and sets its owner. The result is what the job reported, or empty. */
    record FinishRestore(int ordinal, String uid, String version, String clusterId, boolean owned, String result)
            implements Change {}

    /** Records in a claim which member uses it, and in which pod. */
    record MarkClaim(int ordinal, String uid, String version, String memberId, String podUid) implements Change {}

    /** Records in a claim the storage class that the spec had while the claim was in use. */
    record RecordClaimClass(int ordinal, String uid, String version, String storageClass) implements Change {}

    /** Records in a claim the cluster whose data a recovery has found on its volume. */
    record RecordClaimCluster(int ordinal, String uid, String version, String clusterId) implements Change {}

    /** Adds the node of a pod as a learner. */
    record AddLearner(long epoch, int ordinal, String memberId) implements Change {}

    /** Promotes a learner to a voter. */
    record Promote(long epoch, int ordinal, String memberId) implements Change {}

    /**
     * Deletes the pod of a member that is about to be removed, so that its clients move to other members.
     *
     * @param gentle whether to respect the disruption budget
     */
    record StopMember(int ordinal, String uid, boolean gentle) implements Change {}

    /** Removes a member from the configuration. */
    record Remove(long epoch, int ordinal, String memberId, String text) implements Change {}

    /** Transfers the leadership to a member. */
    record TransferLeader(int ordinal, String memberId) implements Change {}

    /**
     * Deletes a pod. The StatefulSet then creates it again.
     *
     * @param gentle whether to respect the disruption budget, because the member works
     */
    record RestartPod(int ordinal, String uid, boolean gentle, String text) implements Change {}

    /** Deletes a claim with its data. */
    record DeleteClaim(int ordinal, String uid, String version, String text) implements Change {}

    /** Requests a larger volume, or less growth than before. */
    record GrowClaim(int ordinal, String uid, long bytes) implements Change {}

    /** Sets whether a claim is deleted with the resource. */
    record SetClaimOwner(int ordinal, String uid, String version, boolean owned) implements Change {}

    /**
     * Removes the request for a recovery from the spec, if the resource has not changed since the observation.
     *
     * @param done whether the recovery is complete; otherwise the request does not apply
     */
    record ClearRecovery(boolean done, String text) implements Change {}

    /** Removes {@code deleteOtherVolumes} from the request, if the resource has not changed since the observation. */
    record ClearVolumeDeletion() implements Change {}

    /** Records that a recovery of the cluster starts. */
    record RecordRecovery(String oldClusterId) implements Change {}

    /** Records the next stage of a recovery. */
    record AdvanceRecovery(Memory.Stage stage, int survivor, String text) implements Change {}

    /** Creates a job that reads the volume of a stopped member. */
    record ReadVolume(int ordinal, String newClusterId) implements Change {}

    /** Creates a job that turns the survivor's volume into a new cluster with one member. */
    record RunRecovery(int survivor, String oldClusterId, String newClusterId) implements Change {}

    /** Deletes the jobs of a recovery with their pods. */
    record DeleteRecoveryJobs(String newClusterId) implements Change {}

    /** Starts only the pod of the survivor, if the StatefulSet has not changed since the observation. */
    record StartSurvivor(int survivor, String version) implements PodChange {

        @Override
        public int first() {
            return survivor;
        }

        @Override
        public int replicas() {
            return 1;
        }
    }

    /** Whether the action changes anything. */
    default boolean mutates() {
        return this instanceof Change;
    }

    /** The reason for waiting. */
    enum Why {
        PAUSED,
        HIBERNATING,
        RECOVERING,
        RESTORING,
        BOOTSTRAPPING,
        NO_QUORUM,
        /** There is a quorum, but the operator cannot reach its members. */
        UNREACHABLE,
        STARTING,
        SETTLING,
        CATCHING_UP,
        ROLLING,
        /** A restarted member was not ready in time. */
        STALLED,
        /** The user must restart the pods of an older template. */
        MANUAL,
        REPLACING,
        SCALING_DOWN,
        FROZEN,
        /** The storage rejected larger volumes. */
        STORAGE_REJECTED,
        /** The storage has not grown all volumes yet. */
        RESIZING,
        /** The next change would break the quorum. */
        UNSAFE
    }

    /** Problems that only a user can fix. */
    enum Trouble {
        SPLIT_BRAIN,
        DISK_LOST,
        RECOVERY_FAILED,
        /** Volumes that may be intact cannot be read. */
        VOLUMES_UNREADABLE,
        /** The survivor of a recovery serves clients. The user must decide about the volumes of the old cluster. */
        OLD_VOLUMES,
        /** The same for the volumes of excluded members, which only the user deletes. */
        KEPT_VOLUMES,
        /** A pod may still run on a node that does not answer. */
        NODE_UNREACHABLE,
        RESTORE_REJECTED,
        RESTORE_FAILED,
        /** The members cannot move to another storage class. */
        STORAGE_CLASS,
        /** A change of the storage class would delete volumes that the policy retains. */
        VOLUMES_NOT_RETAINED,
        /** A claim is a copy from another namespace. */
        COPIED_CLAIM,
        /** A claim of another application has a name that a pod needs. */
        FOREIGN_CLAIM
    }
}
