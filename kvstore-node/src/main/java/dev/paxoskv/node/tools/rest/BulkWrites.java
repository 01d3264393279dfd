package dev.paxoskv.node.tools.rest;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.TxnResult;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Sends the transactions of a long job, and reports while it waits for the cluster. */
public final class BulkWrites {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Set<String> TOO_LARGE =
            Set.of("too_large", "value_too_large", "request_too_large", "too_many_operations", "too_many_keys");

    private BulkWrites() {}

    /** Whether the code of an error says that a transaction exceeds the cluster's limits for requests. */
    public static boolean isTooLarge(String code) {
        return TOO_LARGE.contains(code);
    }

    /** Retries also after an unknown outcome, so the transaction must do no harm if it is executed twice. */
    public static TxnResult commit(RestClient client, Consumer<String> progress, TxnBody transaction) {
        return send(client, progress, transaction, Set.of()).orElseThrow();
    }

    /** The same, but empty if the transaction exceeds the cluster's limits for requests. */
    public static Optional<TxnResult> commitIfAdmitted(
            RestClient client, Consumer<String> progress, TxnBody transaction) {
        return send(client, progress, transaction, TOO_LARGE);
    }

    private static Optional<TxnResult> send(
            RestClient client, Consumer<String> progress, TxnBody transaction, Set<String> expected) {
        Call call = KeyCalls.txn(Wire.write(transaction)).repeatable();
        Waiting waiting = new Waiting(progress, PATIENCE);
        while (true) {
            Answer answer;
            try {
                answer = client.answer(call);
            } catch (UnavailableException | UnknownOutcomeException failure) {
                pauseOrFail(waiting, true, failure);
                continue;
            }
            if (answer.isSuccess()) {
                return Optional.of(answer.as(TxnResult.class));
            }
            Problem problem = Problem.of(answer);
            if (expected.contains(problem.code())) {
                return Optional.empty();
            }
            pauseOrFail(waiting, problem.isPassing(), problem.asException(true));
        }
    }

    private static void pauseOrFail(Waiting waiting, boolean passing, PaxosKvException failure) {
        waiting.pauseOrFail(passing, "waiting for the cluster: " + failure.getMessage(), OperationFailure.of(failure));
    }
}
