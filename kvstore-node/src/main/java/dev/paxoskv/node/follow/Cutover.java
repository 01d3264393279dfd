package dev.paxoskv.node.follow;

import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.node.etcdclient.StoreFailure;
import dev.paxoskv.node.follow.FollowException.Kind;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Moves the right to accept writes from etcd to the cluster. It remembers nothing, so each command can die at any step, be
 * repeated, and race with others. Three rules keep the stores from both accepting writes:
 *
 * <ol>
 *   <li>Each attempt has its own fence in etcd. A late removal of an earlier fence leaves it in place.
 *   <li>An attempt goes live only after it has seen its fence, and has copied everything before it.
 *   <li>A fence is removed only after the cluster has committed the abort of its attempt.
 * </ol>
 *
 * <p>Each request to a store can fail, and may still take effect at any later time.
 */
public record Cutover(NewStore cluster, OldStore etcd, Consumer<String> progress) {
    private static final String GO_BACK = "Move the clients back, and run 'paxoskv follow abort'";
    private static final String FINISH_OR_ABORT =
            "The cluster stays sealed. Repeat this command, or disconnect all clients from etcd and"
                    + " run 'paxoskv follow promote', or move them back and run 'paxoskv follow abort'";

    /** The following cluster. Both requests are linearizable. */
    public interface NewStore {
        Stage stage();

        /** Changes the stage if it is the expected one. Returns the stage afterwards in both cases. */
        Stage change(Stage expected, Stage next);
    }

    /** etcd, which changes no key and no lease while it has any fence. All requests are linearizable. */
    public interface OldStore {
        void fence(long attempt);

        void unfence(long attempt);

        /** Returns the attempts that have a fence. */
        List<Long> fences();

        long revision();
    }

    /** The work between the changes of the stage. */
    public interface Steps {
        /** Fails if a cut-over should not begin. */
        void check(Stage following);

        /** Runs the work, and fails if it would keep the clients waiting for too long. */
        Stage inTime(Supplier<Stage> work);

        /** Asks etcd a question, and fails unless it answers at once. */
        boolean briefly(Supplier<Boolean> question);

        /** Copies the rest of the fenced etcd while the cluster is in this stage, and returns the last revision. */
        long copyRest(Stage sealed);

        /** Fails if something has changed that the fence does not stop. */
        void recheck();

        void switchClients(Stage complete);
    }

    /** Begins a cut-over, or continues the one that has begun. Returns the live stage. */
    public Stage run(Steps steps) {
        Stage stage = cluster.stage();
        if (stage.isLive()) {
            return stage;
        }
        if (stage.isFollowing()) {
            steps.check(stage);
            progress.accept("if this command dies, etcd may reject writes until you repeat it, or run"
                    + " 'paxoskv follow abort' with the same options for the connections");
            stage = advance(stage, stage.sealed());
            progress.accept("sealed the cluster for attempt " + stage.attempt());
        }
        Stage complete = stage.isComplete() ? resume(stage, steps) : completeOrAbort(stage, steps);
        try {
            steps.switchClients(complete);
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, FINISH_OR_ABORT);
        }
        if (isKnownToBeOpen(complete, steps)) {
            throw with(disarmed(complete), GO_BACK);
        }
        progress.accept("switched the clients");
        return goLive(cluster, complete);
    }

    /** etcd need not answer, because the switch may have killed it, or given its address to the cluster. */
    private boolean isKnownToBeOpen(Stage complete, Steps steps) {
        try {
            return !steps.briefly(() -> isFenced(complete));
        } catch (FollowException | StoreFailure _) {
            return false;
        }
    }

    private Stage resume(Stage complete, Steps steps) {
        try {
            verify(complete, steps);
            return complete;
        } catch (FollowException | StoreFailure failure) {
            boolean changed = failure instanceof FollowException found && found.kind() == Kind.CONFLICT;
            throw with(failure, changed ? GO_BACK : FINISH_OR_ABORT);
        }
    }

    private Stage completeOrAbort(Stage sealed, Steps steps) {
        try {
            Stage complete = steps.inTime(() -> fenceAndCopy(sealed, steps));
            advance(sealed, complete);
            progress.accept("copied everything up to revision " + complete.finalRevision());
            return complete;
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, giveUp(sealed));
        }
    }

    private Stage fenceAndCopy(Stage sealed, Steps steps) {
        etcd.fence(sealed.attempt());
        progress.accept("fenced etcd");
        Stage complete = sealed.completeAt(steps.copyRest(sealed));
        verify(complete, steps);
        return complete;
    }

    /** Never aborts a complete attempt, because another command may be moving the clients. Returns the outcome. */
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

    /** Fails unless etcd is fenced at the final revision. */
    private void verify(Stage complete, Steps steps) {
        if (!isFenced(complete)) {
            throw disarmed(complete);
        }
        steps.recheck();
    }

    private boolean isFenced(Stage complete) {
        return etcd.fences().contains(complete.attempt()) && etcd.revision() == complete.finalRevision();
    }

    private static FollowException disarmed(Stage complete) {
        return conflict("somebody has disarmed the alarm that fenced etcd at revision " + complete.finalRevision()
                + ", so this attempt must not be promoted");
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

    /** Takes the last step alone. Returns the live stage. */
    public static Stage promote(NewStore cluster) {
        Stage stage = cluster.stage();
        if (stage.isLive()) {
            return stage;
        }
        if (!stage.isComplete()) {
            throw conflict("no cut-over has fenced etcd and copied its last revision. Run 'paxoskv follow cutover'");
        }
        return goLive(cluster, stage);
    }

    private static Stage goLive(NewStore cluster, Stage complete) {
        Stage now;
        try {
            now = cluster.change(complete, complete.live());
        } catch (FollowException | StoreFailure failure) {
            throw with(failure, "The cluster may still be sealed. Run 'paxoskv follow promote' until it succeeds");
        }
        if (!now.isLive()) {
            throw conflict(
                    "another command has aborted attempt " + complete.attempt() + ". Move the clients back to etcd");
        }
        return now;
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

    private static FollowException conflict(String message) {
        return new FollowException(Kind.CONFLICT, message);
    }

    private static FollowException with(RuntimeException cause, String advice) {
        FollowException failure =
                cause instanceof StoreFailure call ? FollowException.of(call) : (FollowException) cause;
        return new FollowException(failure.kind(), failure.getMessage() + "\n" + advice);
    }
}
