package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Reverts;
import dev.paxoskv.node.undo.PagedRevert;
import dev.paxoskv.node.undo.Selection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads the parameters that a diff and a revert share, so that the first shows what the second does. */
final class RevertParameters {
    private RevertParameters() {}

    /**
     * Begins the plan of a request without a cursor.
     *
     * @param olderName the parameter with the older point, which {@code undo} replaces
     * @param newer null for the current state
     */
    static CompletableFuture<PagedRevert> plan(
            Reverts reverts, Exchange exchange, String olderName, @Nullable PointInTime newer) {
        RequestTarget target = exchange.target();
        long undo = target.positive("undo", 0);
        if (undo == 1) {
            throw Problem.invalid("invalid undo: revision 1 is the empty store, and changed no key");
        }
        if (undo != 0 && target.text(olderName) != null) {
            throw Problem.invalid("give either undo or " + olderName);
        }
        PointInTime older = undo == 0 ? RevisionResource.point(olderName, target) : new PointInTime.Revision(undo - 1);
        boolean includeLeased = target.flag("include_leased");
        return reverts.compare(exchange.context(), selection(target, undo != 0), older, newer)
                .thenApply(plan -> PagedRevert.of(plan, includeLeased));
    }

    private static Selection selection(RequestTarget target, boolean oneRevision) {
        byte[] key = target.bytes("key");
        byte[] prefix = target.bytes("prefix");
        if (key != null && (prefix != null || key.length == 0)) {
            throw Problem.invalid("give either a key that is not empty, or a prefix");
        }
        byte[] start = key != null
                ? Parameters.key("the key", key)
                : Parameters.key("the prefix", Objects.requireNonNullElse(prefix, new byte[0]));
        return new Selection(start, key != null, target.flag("only_deleted"), oneRevision);
    }
}
