package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.wire.CommandWire;

/** Reads the termination message of a successful restore job, whose log is deleted with it. */
final class RestoreResult {
    private RestoreResult() {}

    /** Returns what was restored, in words. Empty if the message does not say. */
    static String describe(String message) {
        return CommandWire.parse(message, CommandWire.Founded.class)
                .map(CommandWire.Founded::source)
                .map(RestoreResult::describe)
                .orElse("");
    }

    private static String describe(CommandWire.Source source) {
        String owner = source.fromClusterId() == null ? "etcd" : "cluster " + source.fromClusterId();
        return source.keys() + " keys of " + owner + ", at revision " + source.revision();
    }
}
