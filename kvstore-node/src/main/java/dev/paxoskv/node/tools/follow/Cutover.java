package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.FollowException.conflict;
import static dev.paxoskv.node.tools.follow.FollowException.with;

import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Moves the right to accept writes from etcd to the cluster. Only the cluster has state, so each command can die at any step, be
 * repeated, and race with others. Three rules keep the stores from both accepting writes:
 *
 * <ol>
 *   <li>Each attempt has its own fence in etcd. A late removal of an earlier fence leaves it in place.
 *   <li>An attempt goes live only after it has seen its fence, and has copied everything before it.
 *   <li>A fence is removed only after the cluster has committed the abort of its attempt.
 * </ol>
 *
 * <p>{@link Promotion} has the steps after the switch. Each request to a store can fail, and may still take effect at any later time.
 */
public record Cutover(NewStore cluster, OldStore etcd, Consumer<String> progress) {
    /** The following cluster. All requests are linearizable. */
    public interface NewStore {
        Stage stage();

        /** Changes the stage if it is the expected one. Returns the stage afterwards in both cases. */
        Stage change(Stage expected, Stage next);

        /** Records evidence, unless its attempt is over or the feature level is too low. Returns the stage afterwards. */
        Stage remember(CutoverEvidence.Builder evidence);
    }

    /** etcd, which changes no key and no lease while it has any fence. All requests are linearizable. */
    public interface OldStore {
        void fence(long attempt);

        void unfence(long attempt);

        /** Returns the attempts that have a fence. */
        List<Long> fences();

        long revision();

        /** Tries to give each lease its whole TTL. */
        void renewLeases();

        default boolean isFenced(Stage copied) {
            return fences().contains(copied.attempt()) && revision() == copied.finalRevision();
        }
    }

    /** The work between the changes of the stage. */
    public interface Steps {
        /** Fails if a cut-over should not begin. */
        void check(Stage following);

        /** Runs the work, and fails if it would keep the clients waiting for too long, or if a signal arrives. */
        Stage inTime(Supplier<Stage> work);

        /** Copies the rest of the fenced etcd while the cluster is in this stage, and returns the last revision. */
        long copyRest(Stage sealed);

        /** Fails if something has changed that the fence does not stop. */
        void recheck();

        void switchClients(Stage copied);
    }

    /** Begins a cut-over, or continues the one that has begun. Returns the live stage. */
    public Stage run(Steps steps, Promotion.Evidence evidence) {
        Promotion promotion = new Promotion(cluster, evidence, progress);
        Stage stage = cluster.stage();
        if (stage.isLive()) {
            return promotion.promote(stage);
        }
        if (stage.isFollowing()) {
            steps.check(stage);
            evidence.recordSurvey(stage);
            progress.accept("if this command dies, etcd may reject writes until you repeat it, or run"
                    + " 'paxoskv follow abort' with the same options for the connections");
            stage = advance(stage, stage.sealed());
            progress.accept("sealed the cluster for attempt " + stage.attempt());
        }
        Stage copied = stage.isCopied() ? resume(stage, steps, promotion) : copyOrAbort(stage, steps);
        if (!stage.isCopied()) {
            evidence.monitorFence(copied);
        }
        try {
            steps.switchClients(copied);
        } catch (FollowException | StoreFailure failure) {
            var _ = promotion.confirmsFence(copied); // etcd may be stopped before the next command can ask
            throw with(failure, Promotion.FINISH_OR_ABORT);
        }
        progress.accept("switched the clients");
        return promotion.promote(copied);
    }

    /** etcd need not answer, because an earlier switch may have stopped it. The promotion asks for the evidence. */
    private static Stage resume(Stage copied, Steps steps, Promotion promotion) {
        if (promotion.confirmsFence(copied)) {
            try {
                steps.recheck();
            } catch (FollowException | StoreFailure failure) {
                boolean changed = failure instanceof FollowException found && found.kind() == Kind.CONFLICT;
                throw with(failure, changed ? Promotion.GO_BACK : Promotion.FINISH_OR_ABORT);
            }
        }
        return copied;
    }

    private Stage copyOrAbort(Stage sealed, Steps steps) {
        try {
            Stage copied = steps.inTime(() -> fenceAndCopy(sealed, steps));
            advance(sealed, copied);
            progress.accept("copied everything up to revision " + copied.finalRevision());
            return copied;
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, giveUp(sealed));
        }
    }

    private Stage fenceAndCopy(Stage sealed, Steps steps) {
        etcd.fence(sealed.attempt());
        progress.accept("fenced etcd");
        Stage copied = sealed.copiedUpTo(steps.copyRest(sealed));
        if (!etcd.isFenced(copied)) {
            throw conflict(Promotion.disarmed(copied));
        }
        steps.recheck();
        return copied;
    }

    /** Never aborts an attempt with a recorded revision, because another command may be moving the clients. Returns the outcome. */
    private String giveUp(Stage sealed) {
        try {
            Stage now = cluster.change(sealed, sealed.aborted());
            if (!now.hasAborted(sealed.attempt())) {
                return "The copy is complete nevertheless. Repeat this command to finish the cut-over";
            }
            removeFences(now);
            return "Attempt " + sealed.attempt() + " is aborted, and its fence is removed from etcd";
        } catch (FollowException | StoreFailure failure) {
            return "The abort failed too: " + failure.getMessage()
                    + "\netcd may reject writes until you repeat this command, or run 'paxoskv follow abort'";
        }
    }

    /** Ends the current attempt, if there is one, and lets etcd accept writes. Returns the stage that it found. */
    public Stage abort() {
        Stage found = cluster.stage();
        if (!found.isLive()) {
            var _ = etcd.fences(); // without etcd, an abort would only take away the option to promote
        }
        Stage now = found.phase() == FollowPhase.SEALED ? cluster.change(found, found.aborted()) : found;
        if (now.isLive()) {
            throw conflict("the cluster is live, so etcd must stay fenced. The way back is 'paxoskv snapshot export'");
        }
        if (!now.isFollowing()) {
            throw conflict("a running cut-over has made a step meanwhile, and nothing was aborted. Repeat the command");
        }
        try {
            if (etcd.fences().contains(now.attempt())) {
                renewLeases();
            }
            removeFences(now);
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, "The cluster follows again, but etcd may reject writes until you repeat this command");
        }
        return found;
    }

    /** Includes earlier attempts, whose fence may have arrived after their abort. */
    private void removeFences(Stage committed) {
        etcd.fences().stream().filter(committed::hasAborted).forEach(etcd::unfence);
    }

    /** Clients that the switch had moved could renew nothing, and etcd ends overdue leases as soon as its fence is gone. */
    private void renewLeases() {
        try {
            etcd.renewLeases();
        } catch (FollowException | StoreFailure failure) {
            progress.accept("warning: cannot renew etcd's leases by a change of its leader: " + failure.getMessage());
        }
    }

    private Stage advance(Stage expected, Stage next) {
        if (!cluster.change(expected, next).equals(next)) {
            throw overtaken();
        }
        return next;
    }

    static FollowException overtaken() {
        return conflict("another command has changed the state of the cut-over; see 'paxoskv follow status'");
    }
}
