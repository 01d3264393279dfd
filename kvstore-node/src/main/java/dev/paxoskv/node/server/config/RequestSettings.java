package dev.paxoskv.node.server.config;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.util.function.Consumer;

/** Reads the limits for requests. One that is too high is lowered with a warning, because etcd starts with any. */
final class RequestSettings {
    private RequestSettings() {}

    static RequestSize largest(NodeSettings settings, MemoryPlan memory, Consumer<String> warnings) {
        // The answer in JSON is the tightest budget that a value must pass, and base64 makes it longer.
        RequestSize fitting =
                new RequestSize((int) (memory.jsonBytes() * 2L / 3), memory.calls()).atLeast(RequestSize.DEFAULT);
        return new RequestSize(
                limit(
                        "max-request-bytes",
                        settings.maxRequestBytes(),
                        fitting.bytes(),
                        RequestSize.MOST.bytes(),
                        warnings),
                limit(
                        "max-txn-ops",
                        settings.maxTxnOps(),
                        fitting.operations(),
                        RequestSize.MOST.operations(),
                        warnings));
    }

    static int limit(String name, long wanted, int fitting, int most, Consumer<String> warnings) {
        if (wanted < 1) {
            throw new IllegalArgumentException("paxoskv." + name + " must be at least 1, got " + wanted);
        }
        int limit = (int) Math.min(wanted, Math.min(fitting, most));
        if (limit < wanted) {
            warnings.accept("paxoskv." + name + " is lowered from " + wanted + " to " + limit
                    + (limit == most
                            ? ", which is the maximum"
                            : ", because the heap is too small; 1 GiB allows " + most));
        }
        return limit;
    }
}
