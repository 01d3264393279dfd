package dev.paxoskv.node.cli.leases;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.Problem;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestClient.Attempt;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Locks and elections over REST. Used by one thread. */
final class LockClient implements AutoCloseable {
    private static final long PAUSE_MILLIS = 500;

    private final RestClient client;
    private final long waitSeconds;

    LockClient(EndpointOptions endpoints) {
        client = endpoints.connect();
        waitSeconds = Math.max(1, endpoints.timeout().toSeconds() / 2);
    }

    /** Waits until the lease owns the lock. A retry keeps the place in the queue. */
    JsonNode acquire(String name, String value, HeldLease lease) throws InterruptedException {
        String target = RestPaths.ofLock(name)
                + new RestPaths.Query().with("wait", waitSeconds).toString();
        byte[] body = Json.bytes(Json.object().put("lease", lease.id()).put("value", value));
        boolean tokenRejected = false;
        while (true) {
            lease.requireHeld();
            switch (client.repeat("POST", target, body, RestClient.JSON)) {
                case Attempt.Answered(Answer answer)
                when answer.isSuccess() -> {
                    return Json.objectOf(answer);
                }
                case Attempt.Answered(Answer answer) -> {
                    Problem problem = Problem.of(answer);
                    // a wait ends with its token, and the file may have a new one
                    boolean rejectedBefore = tokenRejected;
                    tokenRejected = problem.code().equals("invalid_token");
                    if (problem.isPassing() || (tokenRejected && !rejectedBefore)) {
                        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                    } else if (!problem.code().equals("locked")) {
                        throw problem.asFailure();
                    }
                }
                case Attempt.Unreached _, Attempt.Unknown _ -> TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    /** Returns the owner, if there is one. */
    Optional<JsonNode> owner(String name) {
        try {
            return Optional.of(Json.objectOf(client.read(RestPaths.ofLock(name))));
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.NOT_FOUND) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
