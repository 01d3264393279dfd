package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.RevisionRange;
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
    /** A cursor has the name, and must fit into a URI. */
    private static final int MOST_AUTHOR_BYTES = 1024;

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
        RevisionRange undo = undo(target);
        if (undo != null && target.text(olderName) != null) {
            throw Problem.invalid("give either undo or " + olderName);
        }
        PointInTime older =
                undo == null ? RevisionResource.point(olderName, target) : new PointInTime.Revision(undo.first() - 1);
        boolean includeLeased = target.flag("include_leased");
        return reverts.compare(
                        exchange.context(), selection(target, undo == null ? Selection.ALL : undo.last()), older, newer)
                .thenApply(plan -> PagedRevert.of(plan, includeLeased));
    }

    private static @Nullable RevisionRange undo(RequestTarget target) {
        String text = target.text("undo");
        try {
            return text == null ? null : RevisionRange.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw Problem.invalid("invalid undo: " + invalid.getMessage());
        }
    }

    /** Reads the key or the prefix, the author, and the kind of the changes. */
    static Selection selection(RequestTarget target, long lastUndone) {
        String author = target.text("author");
        if (author != null && (author.isEmpty() || target.key("author").length > MOST_AUTHOR_BYTES)) {
            throw Problem.invalid(
                    "invalid author: expected the name of a user, of 1 to " + MOST_AUTHOR_BYTES + " bytes");
        }
        byte[] key = target.bytes("key");
        byte[] prefix = target.bytes("prefix");
        if (key != null && (prefix != null || key.length == 0)) {
            throw Problem.invalid("give either a key that is not empty, or a prefix");
        }
        byte[] start = key != null
                ? Parameters.key("the key", key)
                : Parameters.key("the prefix", Objects.requireNonNullElse(prefix, new byte[0]));
        return new Selection(start, key != null, target.flag("only_deleted"), lastUndone, author);
    }
}
