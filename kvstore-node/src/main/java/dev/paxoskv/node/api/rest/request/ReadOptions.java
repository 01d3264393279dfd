package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.replica.KeyValueService.Consistency;
import org.jspecify.annotations.Nullable;

/**
 * The options of a read.
 *
 * @param revision the revision to read at; 0 for the current one
 */
public record ReadOptions(Consistency consistency, long revision) {

    public static ReadOptions of(RequestTarget target) {
        return new ReadOptions(
                consistency(target.text("consistency")), Parameters.positive("revision", target.text("revision"), 0));
    }

    private static Consistency consistency(@Nullable String text) {
        return switch (text) {
            case null -> Consistency.LINEARIZABLE;
            case "linearizable" -> Consistency.LINEARIZABLE;
            case "stale" -> Consistency.STALE;
            default ->
                throw new ProblemException(Problem.badRequest(
                        "consistency must be 'linearizable' (the default) or 'stale', got '" + text + "'"));
        };
    }
}
