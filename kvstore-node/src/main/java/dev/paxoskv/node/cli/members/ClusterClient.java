package dev.paxoskv.node.cli.members;

import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.ClusterInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.Problem;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestClient.Attempt;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.client.Waiting;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the cluster. Every change is applied at most once, even if it is sent several times, because the request names the
 * epoch that it applies to. When a change gets no response, the client reads the configuration, and retries only if the
 * configuration is unchanged. Used by one thread.
 */
final class ClusterClient implements AutoCloseable {

    private final RestClient client;
    private final Waiting waiting;
    private final boolean waits;

    ClusterClient(EndpointOptions endpoints, ChangeOptions options, Console console) {
        client = endpoints.connect();
        waiting = new Waiting(console, options.patience());
        waits = options.waits();
    }

    @Override
    public void close() {
        client.close();
    }

    /** Reads the cluster with a linearizable read, which an endpoint that was removed cannot answer. */
    ClusterInfo confirmed() {
        return ClusterInfo.of(client.read(RestPaths.CLUSTER + "?confirmed=true"));
    }

    /**
     * A change of the members.
     *
     * @param method the request's method
     * @param target the request's path, without the epoch
     * @param body the request's body
     * @param done whether a configuration contains the change
     */
    record Change(String method, String target, byte[] body, Predicate<ClusterInfo> done) {}

    /**
     * Makes a change; waits for other changes to complete if the options allow it.
     *
     * @param seen the configuration that the change is based on
     * @param pinned the epoch from the command line, if given
     * @return the epoch of the configuration with the change
     */
    String make(Change change, ClusterInfo seen, @Nullable Long pinned) {
        Sending sending = new Sending(change, seen, pinned);
        Optional<String> done = send(sending);
        while (done.isEmpty()) {
            done = send(sending);
        }
        return done.get();
    }

    /** A change in progress. */
    private static final class Sending {
        private final Change change;
        private final ClusterInfo seen;
        private final boolean pinned;
        private String epoch;
        private boolean mayBeDone;

        Sending(Change change, ClusterInfo seen, @Nullable Long pinned) {
            this.change = change;
            this.seen = seen;
            this.pinned = pinned != null;
            this.epoch = pinned == null ? seen.epoch() : Long.toString(pinned);
        }
    }

    /** Sends a change once. Returns the epoch of the configuration with the change, or empty to retry. */
    private Optional<String> send(Sending sending) {
        byte[] body = sending.change.body();
        String target = sending.change.target() + RestPaths.expectedEpoch(sending.epoch);
        Map<String, String> headers = body.length == 0 ? Map.of() : RestClient.JSON;
        return switch (client.attempt(sending.change.method(), target, body, headers)) {
            case Attempt.Answered(Answer answer)
            when answer.isSuccess() ->
                Optional.of(Json.objectOf(answer).path("config_epoch").asText());
            case Attempt.Answered(Answer answer) -> rejected(sending, Problem.of(answer));
            case Attempt.Unreached(CommandFailure failure) -> later("waiting for the cluster", failure);
            case Attempt.Unknown(CommandFailure failure) -> {
                sending.mayBeDone = true;
                yield later("no response; reading the configuration", failure);
            }
        };
    }

    private Optional<String> rejected(Sending sending, Problem problem) {
        boolean moved = problem.isEpochMismatch();
        if (moved || sending.mayBeDone) {
            ClusterInfo now = confirmed();
            if (sending.mayBeDone && sending.change.done().test(now)) {
                return Optional.of(now.epoch());
            }
            if (moved) {
                sending.epoch = nextEpoch(sending, now, problem);
                return Optional.empty();
            }
        }
        pauseOrFail(problem.isPassing(), problem.text(), problem.asFailure());
        return Optional.empty();
    }

    private Optional<String> later(String what, CommandFailure failure) {
        pauseOrFail(true, what, failure);
        return Optional.empty();
    }

    /**
     * The cluster moves to the next feature level by itself, which changes the epoch. The administrator's decision is still
     * valid then.
     */
    private static String nextEpoch(Sending sending, ClusterInfo now, Problem problem) {
        if (!sending.pinned && now.hasTheMembersOf(sending.seen) && !now.epoch().equals(sending.epoch)) {
            return now.epoch();
        }
        throw problem.asFailure();
    }

    private void pauseOrFail(boolean passing, String what, CommandFailure failure) {
        if (!passing || !waits || waiting.isOver()) {
            throw failure;
        }
        waiting.pause(what);
    }

    /** Waits until the configuration of this epoch is committed: it is in force, and its voters have all earlier entries. */
    void awaitSettled(String epoch) {
        await("the change is committed; waiting until it is in force everywhere", () -> {
            ClusterInfo now = confirmed();
            return Long.parseLong(now.epoch()) >= Long.parseLong(epoch) && now.committed();
        });
    }

    /** Waits for a condition. Retries endpoints that do not answer. */
    void await(String what, Supplier<Boolean> condition) {
        while (waits && !holds(condition)) {
            if (waiting.isOver()) {
                throw new CommandFailure(
                        ExitCode.UNAVAILABLE, what + ": timed out; run 'paxoskv member list' to see the state");
            }
            waiting.pause(what);
        }
    }

    private static boolean holds(Supplier<Boolean> condition) {
        try {
            return condition.get();
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.UNAVAILABLE) {
                return false;
            }
            throw failure;
        }
    }

    void say(String what) {
        waiting.say(what);
    }

    boolean waits() {
        return waits;
    }

    /** Transfers the leadership; retries if a retry cannot transfer it twice. */
    void transfer(String targetId) {
        byte[] body =
                Json.bytes(targetId.isEmpty() ? Json.object() : Json.object().put("member_id", targetId));
        while (true) {
            switch (client.attempt("PUT", RestPaths.LEADER, body, RestClient.JSON)) {
                case Attempt.Answered(Answer answer)
                when answer.isSuccess() -> {
                    return;
                }
                case Attempt.Answered(Answer answer) -> {
                    Problem problem = Problem.of(answer);
                    pauseOrFail(problem.isPassing(), problem.text(), problem.asFailure());
                }
                case Attempt.Unreached(CommandFailure failure) -> pauseOrFail(true, "waiting for the cluster", failure);
                case Attempt.Unknown(CommandFailure failure) ->
                    // a retry is safe with a given target; without one it would transfer the leadership again
                    pauseOrFail(!targetId.isEmpty(), "no response; retrying", failure);
            }
        }
    }
}
