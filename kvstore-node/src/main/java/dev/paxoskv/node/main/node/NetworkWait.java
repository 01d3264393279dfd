package dev.paxoskv.node.main.node;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits at the start of a node for a host name or an address, which may appear only after the machine or the pod has started.
 *
 * @param limit the longest wait
 * @param warnings receives one message when a wait begins
 */
public record NetworkWait(Duration limit, Consumer<String> warnings) {
    /** etcd waits this long for the names of its members. */
    private static final Duration USUAL_LIMIT = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** Returns the wait of a real node. It prints its warning, because the log is not written before the node has started. */
    public static NetworkWait ofProcess() {
        return new NetworkWait(USUAL_LIMIT, message -> System.err.println("paxoskv: warning: " + message));
    }

    /** Repeats a check until it finds no problem, or the time is over. Returns the problem that remains. */
    public Optional<String> until(Supplier<Optional<String>> check) {
        RetryPolicy retries = RetryPolicy.fixed(INTERVAL).withTimeLimit(limit);
        Optional<String> problem = check.get();
        problem.ifPresent(text -> warnings.accept(text + "; trying again for " + limit.toSeconds() + " seconds"));
        while (problem.isPresent() && retries.mayRetry() && retries.pause()) {
            problem = check.get();
        }
        return problem;
    }
}
