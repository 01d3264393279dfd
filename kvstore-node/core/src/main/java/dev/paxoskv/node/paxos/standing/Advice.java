package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;

/** Tells administrators why a node is out, and what to do. Any directory may have the only copy of a write, so none is deleted. */
public final class Advice {
    private static final String REJOIN = "move its directory aside, start it with an empty data directory (with"
            + " --join, or --initial-cluster-state=existing), and add it with 'paxoskv member add' (with --voter for a voter)";
    private static final String WITHOUT_QUORUM =
            " Only if 'paxoskv diagnose' with the endpoints of all members finds no quorum,"
                    + " stop them, and run 'paxoskv recover' on the one whose data you want to keep";
    private static final String READMIT =
            " To keep this node's cluster instead, stop the nodes of the other one for good,"
                    + " stop this node, and run 'paxoskv readmit --force' on its directory";

    private static final String UNDER_OPERATOR =
            ". Under the Kubernetes operator, do what 'kubectl describe pkv' says instead";

    private Advice() {}

    /** States a rollback for the logs of other members, where commands for that member would mislead. */
    public static String factOfRollback(MemberId member) {
        return "the data directory of member " + member
                + " was rolled back: it lacks data that the member had on disk, so it must not vote";
    }

    /** The same for wrong keys or values. */
    public static String factOfWrongContent(MemberId member, long revision) {
        return "the data of member " + member + " differs from that of a majority at revision " + revision;
    }

    /** The same for a removal. */
    public static String factOfRemoval(MemberId member) {
        return "member " + member + " was removed from the cluster; its data is kept";
    }

    static String rolledBack(MemberId member) {
        return factOfRollback(member) + ". Start the node with"
                + " its newest directory. If that is lost, or the node has served on this one, " + replace(member)
                + ". After all disks were restored from snapshots, that is the member with the newest data, and with the"
                + " option --keep-members the others then join it by themselves"
                + UNDER_OPERATOR;
    }

    /** For a node at another address than its member. To remove that member would hit the original. */
    static String filesOfCopyMissing(String file) {
        return file
                + " was deleted, moved or overwritten while this node ran. The other members do not find this node at"
                + " its member's address, so stop it if it is a copy. Otherwise it may have the last copy of the data:"
                + " before you stop it, run 'paxoskv snapshot save FILE --rescue' with this node as the endpoint";
    }

    static String filesMissing(MemberId member, String file) {
        return file
                + " was deleted, moved or overwritten while this node ran, so it has stopped voting. This process may"
                + " have the last copy of the data: before you stop it, run 'paxoskv snapshot save FILE --rescue' with"
                + " this node as the endpoint. If the files were only moved, move them back and restart the node."
                + " Otherwise, if the other members serve, run 'paxoskv member remove " + member + "', stop the node, "
                + REJOIN
                + ". If a majority has lost its files, restore the snapshot with the highest revision" + UNDER_OPERATOR;
    }

    /** Tells the other members why a replaced one rejects them. */
    public static String withholdsVotes(MemberId member) {
        return "member " + member
                + " has stopped voting, because another cluster has replaced this one. Its log names that cluster";
    }

    /** Explains a removal to the removed member. */
    public static String removed(MemberId member) {
        return factOfRemoval(member) + ". To use its machine again, stop the node, " + REJOIN;
    }

    /** Explains a difference without taking a side. */
    public static String difference(MemberId member, Collection<MemberId> others) {
        return "the data of member " + member + " differs from that of " + names(others)
                + ". Keep the data directories, because each may have the only copy of a write";
    }

    static String unconfirmed(MemberId member, Collection<MemberId> others, long slot) {
        return difference(member, others) + ". No majority has confirmed this node's data at log index " + slot
                + ". It may be right, so start all members. Only if others then serve and this node"
                + " is still excluded, " + replace(member) + UNDER_OPERATOR;
    }

    static String tied(MemberId member, Collection<MemberId> others) {
        return difference(member, others) + ". No majority has confirmed the keys and values of either side. Start the"
                + " members that are down, and then restart the excluded ones, which read their data again. If still no"
                + " member serves, stop all, and run 'paxoskv recover --keep-members' on the one whose data is right"
                + UNDER_OPERATOR;
    }

    static String wrongContent(MemberId member, long revision) {
        return factOfWrongContent(member, revision)
                + ". Check the memory and the disk of its machine, and restart the node, which then reads its data again."
                + " If it is still excluded, " + replace(member) + UNDER_OPERATOR;
    }

    static String outvoted(MemberId member, Collection<MemberId> others, long slot) {
        return difference(member, others) + ". A majority contradicts this node's data at log index " + slot
                + ". If this node stays excluded, " + replace(member) + UNDER_OPERATOR;
    }

    static String founded(String address, ClusterId cluster, Member lost) {
        return "this node has founded a second cluster on an empty data directory, and rejects requests: the node at "
                + address + " lists " + lost.name() + " as member " + lost.id() + " of cluster " + cluster
                + ". Start this node with the directory of that member. If that is lost, first stop this node, then run"
                + " 'paxoskv member remove " + lost.id() + "' there if it is still listed, " + REJOIN
                + ". If that node is only outdated or left over, this one serves again when it has caught up or stopped."
                + READMIT;
    }

    static String restored(String address, ClusterId cluster, boolean isSibling) {
        String found = "this node was restored as a second cluster, and rejects requests: the node at " + address
                + " belongs to cluster " + cluster;
        return isSibling
                ? found
                        + ", which was restored too. Each restore creates a cluster of its own, so keep only one node: the"
                        + " one that serves, or else one that clients have written to, or else any."
                        + " Stop all other nodes, move their data directories aside, and start"
                        + " them with empty ones (with --join, or --initial-cluster-state=existing). When all of them run,"
                        + " add each with 'paxoskv member add' (with --voter for a voter)." + READMIT
                : found + ", which serves and expects this node. To join it, first stop this node, then run"
                        + " 'paxoskv member remove' there if it lists this node, " + REJOIN
                        + ". To replace it, stop its members and this node, and run 'paxoskv recover --data-dir DIR --replaces "
                        + cluster + "'." + READMIT;
    }

    static String replaced(String address, ClusterId cluster, boolean isInvited) {
        String joining = isInvited
                ? ". This node joins it by itself when it starts while that one serves. If that cluster does not expect it any more,"
                : ". To join that one,";
        return "this node belongs to a second cluster, and rejects requests: an administrator has replaced its cluster"
                + " with cluster " + cluster + " at " + address + joining + " stop this node, " + REJOIN + "."
                + READMIT;
    }

    static String replacedWhileServing(String address, ClusterId cluster) {
        return "this node belongs to a second cluster, and rejects requests: an administrator has replaced its cluster"
                + " with cluster " + cluster + " at " + address + ". This node's cluster still had a quorum, so it may"
                + " have acknowledged writes that the other one lacks. Its data stays in place until you choose. To give"
                + " up these writes and join that cluster, stop this node, " + REJOIN + "." + READMIT;
    }

    static String predecessorServes(String address, ClusterId cluster) {
        return "this node was meant to replace cluster " + cluster
                + ", but that cluster still serves at "
                + address + ". So this node is a second cluster, and rejects requests. To make it a member of the"
                + " cluster that serves, first stop this node, then run 'paxoskv member remove' there if it lists this"
                + " node, " + REJOIN + ". To replace that cluster all the same, and lose the writes that only it has,"
                + " stop all its members and this node, and run 'paxoskv readmit --force' on this node's directory";
    }

    static String servesInPlaceOfRival(String address, ClusterId cluster) {
        return "this node belongs to a second cluster, and rejects requests: it was readmitted, but cluster " + cluster
                + " serves at " + address + ", an address of the cluster that had excluded it. To join the one that"
                + " serves, stop this node, " + REJOIN + "." + READMIT;
    }

    static String leftOver(String address, ClusterId cluster) {
        return "this node belongs to a second cluster, and rejects requests: it reaches no quorum, and the restored cluster "
                + cluster + " serves at " + address + ". To join that one, stop this node, " + REJOIN
                + ". To keep this node's cluster instead, start a majority of its members";
    }

    /** What to do with a stopped member whose data is unusable, while its cluster serves. */
    public static String replacement(MemberId member) {
        return "Replace this member, which loses no write: run 'paxoskv member remove " + member + "', " + REJOIN;
    }

    /** What to do with a stopped node that gives way to a cluster that serves. */
    public static String rivalServes() {
        return "To keep this node's cluster, first stop all nodes of that one for good. To make this node a member of that"
                + " one, " + REJOIN;
    }

    private static String replace(MemberId member) {
        return "run 'paxoskv member remove " + member + "', stop the node, " + REJOIN + "." + WITHOUT_QUORUM;
    }

    private static String names(Collection<MemberId> members) {
        return String.join(
                " and ", members.stream().map(member -> "member " + member).toList());
    }
}
