package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.FollowException.conflict;
import static dev.paxoskv.node.tools.follow.FollowException.refuse;
import static dev.paxoskv.node.tools.follow.FollowException.with;

import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a cut-over that cannot be undone, each after its evidence. {@code src-docs/internals/follow.md} gives the reasons.
 *
 * <ol>
 *   <li>The cluster goes live if clients can reach it, and each member of etcd has stopped, or is fenced and has no clients. If all
 *       have stopped, this command must have monitored the fence until then.
 *   <li>It lets copied leases expire once etcd has stopped, because a fenced etcd still renews them.
 * </ol>
 */
public record Promotion(Cutover.NewStore cluster, Evidence evidence, Consumer<String> progress) {
    static final String GO_BACK = "Move the clients back, and run 'paxoskv follow abort'";
    static final String FINISH_OR_ABORT =
            "The cluster stays sealed, so neither store accepts writes. Remove the cause, and repeat this"
                    + " command or run 'paxoskv follow promote'. Or move the clients back, and run 'paxoskv follow abort'";
    private static final String SILENT =
            "silence proves neither that etcd is fenced nor that it has stopped. Stop etcd, or check the options of"
                    + " --source. If you know that these members have stopped, add --assume-stopped,"
                    + " or --stopped-member if another program has their ports";
    private static final String UNMONITORED =
            "etcd stopped while this command did not monitor its fence, so it may have writes"
                    + " that the cluster lacks. Start etcd again. Or add --assume-fenced if nobody has disarmed its alarm:"
                    + " 'etcdutl snapshot status' of each member's database must show no revision above ";

    /** What a command knows about the fence since it first confirmed it. */
    public enum Fence {
        UNKNOWN,
        HELD,
        BROKEN
    }

    /**
     * The members of etcd that have not provably stopped.
     *
     * @param etcd reaches a running member; null if none answers
     * @param running describes those that answer
     * @param silent describes the others
     */
    public record Presence(Cutover.@Nullable OldStore etcd, List<String> running, List<String> silent) {}

    /** What can be observed of etcd and its clients. */
    public interface Evidence {
        /** Lets the cluster remember where later commands must look. */
        void recordSurvey(Stage stage);

        Presence presence();

        /** Keeps checking a fence that etcd has just confirmed, in the background. May be repeated. */
        void monitorFence(Stage copied);

        Fence fence();

        /** Describes the clients of the members that {@link #presence} has last found running. */
        List<String> clientsOfEtcd();

        /** Fails if the running etcd has changed in a way that the fence does not stop. */
        void recheck();

        /** Fails unless the cluster answers at the address of the clients, if that is known. */
        void requireClientAddress();

        /** Repeats a check for a limited time while it fails. */
        boolean eventually(BooleanSupplier check);

        /** Repeats a check for the time in which a service manager would restart etcd. Its first failure counts. */
        void continuously(Runnable check);
    }

    /** Makes the cluster live, and completes the cut-over if etcd has stopped. Returns the live stage. */
    public Stage promote(Stage stage) {
        Stage live = stage.isLive() ? stage : goLive(stage);
        try {
            return live.holdsLeases() ? complete(live) : live;
        } catch (FollowException | StoreFailure failure) {
            progress.accept("not complete: " + failure.getMessage());
            return live;
        }
    }

    private Stage goLive(Stage copied) {
        if (!copied.isCopied()) {
            throw conflict("no cut-over has fenced etcd and copied its last revision. Run 'paxoskv follow cutover'");
        }
        if (copied.disarmed() || !verify(copied)) {
            throw abandon(copied);
        }
        progress.accept("verified that the cluster can take over");
        Stage now;
        try {
            now = cluster.change(copied, copied.live());
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, "The cluster may still be sealed. Run 'paxoskv follow promote' until it succeeds");
        }
        if (!now.isLive()) {
            throw conflict("another command has ended attempt " + copied.attempt() + ". " + GO_BACK);
        }
        progress.accept("live: the cluster accepts writes");
        return now;
    }

    /** Returns false for a broken fence, and fails if evidence is missing. */
    private boolean verify(Stage copied) {
        try {
            return evidence.eventually(() -> verifyOnce(copied))
                    && switch (evidence.fence()) {
                        case HELD -> true;
                        case BROKEN -> false;
                        case UNKNOWN -> throw conflict(UNMONITORED + copied.finalRevision());
                    };
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, FINISH_OR_ABORT);
        }
    }

    /** Checks the fence first, so that no other failure hides a broken one, and last, so that the answer is fresh. */
    private boolean verifyOnce(Stage copied) {
        Presence presence = evidence.presence();
        Cutover.OldStore etcd = presence.etcd();
        if (isBroken(etcd, copied)) {
            return false;
        }
        refuse(SILENT, presence.silent());
        evidence.requireClientAddress();
        if (etcd == null) {
            return true;
        }
        evidence.recheck();
        refuse(
                "clients are left on etcd. Those that discover its members bypass a balancer, and leave only when etcd stops",
                evidence.clientsOfEtcd());
        return etcd.isFenced(copied);
    }

    private boolean isBroken(Cutover.@Nullable OldStore etcd, Stage copied) {
        if (evidence.fence() == Fence.BROKEN || (etcd != null && !etcd.isFenced(copied))) {
            return true;
        }
        if (etcd != null) {
            evidence.monitorFence(copied);
        }
        return false;
    }

    /** Returns whether etcd answers, and has its fence. Fails if the fence is known to be broken. */
    boolean confirmsFence(Stage copied) {
        try {
            if (!copied.disarmed()) {
                Cutover.OldStore etcd = evidence.presence().etcd();
                if (!isBroken(etcd, copied)) {
                    return etcd != null;
                }
            }
        } catch (FollowException | StoreFailure _) {
            return false;
        }
        throw abandon(copied);
    }

    /** Keeps all later commands from promoting the attempt. A cluster that cannot remember the reason aborts it. */
    private FollowException abandon(Stage copied) {
        FollowException failure = conflict(disarmed(copied));
        try {
            Stage now = cluster.remember(about(copied).setDisarmed(true));
            if (now.equals(copied) && !now.disarmed()) {
                cluster.change(copied, copied.aborted());
            }
            return with(failure, GO_BACK);
        } catch (FollowException | StoreFailure unrecorded) {
            return with(failure, "The cluster may not have recorded that: " + unrecorded.getMessage() + "\n" + GO_BACK);
        }
    }

    /** Lets the copied leases expire, and fails unless etcd has stopped. Returns the stage afterwards. */
    public Stage complete(Stage live) {
        requireLive(live);
        evidence.continuously(() -> requireStopped(live));
        progress.accept("warning: if etcd starts again, it renews its old leases, and a lock can have two owners."
                + " Disable its service. Unless paxoskv-switch-haproxy has stopped it, also replace the directory"
                + " 'member' in its data with a plain file");
        return release(live);
    }

    /** The same after an action that takes the running etcd out of service, or fails. */
    public Stage complete(Stage live, Runnable retirement) {
        requireLive(live);
        if (!live.disarmed()) {
            requireNotOpen(evidence.presence(), live);
        }
        retirement.run();
        return release(live);
    }

    private static void requireLive(Stage stage) {
        if (!stage.isLive()) {
            throw conflict("the cluster is not live. Run 'paxoskv follow cutover' first");
        }
    }

    private Stage release(Stage live) {
        if (!live.holdsLeases()) {
            return live;
        }
        Stage now = cluster.remember(about(live).setStopped(true));
        if (now.holdsLeases()) {
            throw Cutover.overtaken();
        }
        progress.accept("completed: etcd has stopped, and each copied lease has its whole TTL");
        return now;
    }

    private void requireStopped(Stage live) {
        Presence presence = evidence.presence();
        requireNotOpen(presence, live);
        refuse("etcd still runs, and can renew leases", presence.running());
        refuse(SILENT, presence.silent());
    }

    private void requireNotOpen(Presence presence, Stage live) {
        Cutover.OldStore etcd = presence.etcd();
        if (etcd != null && isSeenOpen(etcd, live)) {
            cluster.remember(about(live).setDisarmed(true));
            throw conflict(disarmed(live));
        }
    }

    private static boolean isSeenOpen(Cutover.OldStore etcd, Stage live) {
        try {
            return !etcd.isFenced(live);
        } catch (FollowException | StoreFailure _) {
            return false; // the proof of the stop does not rest on this
        }
    }

    private static CutoverEvidence.Builder about(Stage stage) {
        return CutoverEvidence.newBuilder().setAttempt(stage.attempt());
    }

    static String disarmed(Stage stage) {
        return "somebody has disarmed the alarm that fenced etcd at revision " + stage.finalRevision()
                + (stage.isLive()
                        ? ", so etcd may have writes that this cluster lacks. Stop etcd, and keep its data"
                        : ", so this attempt must not be promoted");
    }
}
