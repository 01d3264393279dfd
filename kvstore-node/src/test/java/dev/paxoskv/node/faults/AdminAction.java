package dev.paxoskv.node.faults;

/** What a careless administrator does to a cluster. {@link Administrator} has the procedures. */
enum AdminAction {
    /** Stops a member, and starts it again. */
    RESTART(Kind.CORRECT),
    /** Kills all members, and starts them again. */
    RESTART_ALL(Kind.CORRECT),
    /** Moves a member to other addresses, as the manual says. */
    MOVE(Kind.CORRECT),
    /** Restores a snapshot at another address, with the name and the list of a member. */
    REHEARSE(Kind.CORRECT),
    /** Recovers a copy of a member as a second cluster, which answers at that member's address during its restart. */
    REUSE_ADDRESS(Kind.CORRECT),
    /** Removes a member, and leaves it running. */
    REMOVE(Kind.SLIP),
    /** Starts a member on an empty directory. */
    WIPE(Kind.SLIP),
    /** Starts a copy of a running member at another address. */
    COPY(Kind.SLIP),
    /** Starts a member on an older copy of its directory. */
    ROLL_BACK(Kind.SLIP),
    /** Starts a member at other addresses, without telling the cluster. */
    MOVE_UNANNOUNCED(Kind.SLIP),
    /** Gives the cluster a wrong address for a member. */
    MISTYPE(Kind.SLIP),
    /** Starts a member on an empty directory, with a list that has only itself. */
    REFOUND(Kind.SPLIT),
    /** Starts the first member on its directory from before the others joined. */
    ROLL_BACK_FOUNDER(Kind.SPLIT),
    /** Restores a snapshot on one member. */
    RESTORE_ONE(Kind.SPLIT),
    /** The same with {@code --replaces}, while the others run. */
    RESTORE_OVER_MAJORITY(Kind.SPLIT),
    /** Restores a snapshot on each member. */
    RESTORE_EACH(Kind.DISASTER),
    /** Lets a rolled-back member form a quorum with members that missed the same writes, before the others return. */
    FORK(Kind.DISASTER),
    /** Recovers one member, and then starts the others on their old directories. */
    RECOVER(Kind.DISASTER),
    /** Restores a snapshot on one member with {@code --replaces}, and then starts the others on their old directories. */
    REPLACE(Kind.DISASTER),
    /** Starts all members on copies of their directories from different moments, the newest one first. */
    ROLL_BACK_ALL(Kind.DISASTER);

    /** The damage that an action may do. */
    enum Kind {
        /** None. */
        CORRECT,
        /** One node is out. */
        SLIP,
        /** One node is out, and the writes are lost that it took on its own before it met the others. */
        SPLIT,
        /** Any node is out, and any write since the start of the action is lost. */
        DISASTER
    }

    private final Kind kind;

    AdminAction(Kind kind) {
        this.kind = kind;
    }

    /** A restore beside members without a quorum replaces their cluster. */
    Kind kind(boolean othersHaveQuorum) {
        return (this == RESTORE_ONE || this == RESTORE_OVER_MAJORITY) && !othersHaveQuorum ? Kind.DISASTER : kind;
    }

    /** Whether this mistake can be made before the previous one is repaired. */
    boolean canFollow(AdminAction previous) {
        return hitsOneNode() && previous.hitsOneNode() && this != ROLL_BACK_FOUNDER;
    }

    private boolean hitsOneNode() {
        return kind == Kind.SLIP || kind == Kind.SPLIT;
    }
}
