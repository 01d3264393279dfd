package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.faults.StoreClient.Result;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Records the requests of all clients in the order in which they started and ended. Thread-safe. */
final class Recorder {
    private static final int MAX_VIOLATIONS = 50;

    private final History history = new History();
    private final List<String> violations = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();

    /** Returns a number for a request. Values contain it, so that each value is written once. */
    long nextNumber() {
        return numbers.incrementAndGet();
    }

    /** Records that a write is about to be sent. */
    synchronized Call write(long number, ClientWrite write) {
        return history.write(number, write);
    }

    /** Records that a read is about to be sent. */
    synchronized Call read(String key, boolean stale) {
        return history.read(nextNumber(), stale, key);
    }

    /** Records how a request ended. A write with an unknown outcome stays open: it may take effect later, or never. */
    synchronized void end(Call call, Answer<Result> answer) {
        switch (answer) {
            case Answer.Done<Result>(Result result) ->
                history.answered(call, result.revision(), result.succeeded(), result.value());
            case Answer.Rejected<Result> _, Answer.Conflict<Result> _ -> history.nothing(call);
            case Answer.Unknown<Result> _ -> unknown(call);
            case Answer.Wrong<Result>(String what) -> {
                unknown(call);
                violation(call + ": " + what);
            }
        }
    }

    private void unknown(Call call) {
        if (call.kind != Call.Kind.WRITE) {
            history.nothing(call);
        }
    }

    synchronized void violation(String text) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(text);
        }
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the history. Call this only after all clients have ended. */
    History history() {
        return history;
    }
}
