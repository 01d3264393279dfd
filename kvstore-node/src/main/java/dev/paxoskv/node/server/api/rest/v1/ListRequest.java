package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.api.rest.request.OnceHeader;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Parses the parameters of a list or a deletion. */
final class ListRequest {
    static final int DEFAULT_LIMIT = 1000;
    static final int MAX_LIMIT = 10_000;
    static final String IF_NONE_CREATED_AFTER = "if_none_created_after";

    /** The start of a range of all keys: no key is before a single zero byte. */
    private static final byte[] FIRST = {0};

    private static final byte[] ENDLESS = {0};

    private ListRequest() {}

    /** Parses the parameters of a list. A cursor contains the range and the revision, and overrides those parameters. */
    static Range read(RequestTarget target) {
        target.requireOnly(
                "prefix",
                "start",
                "end",
                "limit",
                "cursor",
                "revision",
                "at",
                "keys_only",
                "count_only",
                "delimiter",
                "consistency");
        long limit = target.positive("limit", DEFAULT_LIMIT);
        if (limit > MAX_LIMIT) {
            throw Problem.invalid(
                    "limit must be at most " + MAX_LIMIT + "; use the cursor of the response to read the next page");
        }
        boolean keysOnly = target.flag("keys_only");
        boolean countOnly = target.flag("count_only");
        String cursor = target.text("cursor");
        ListCursor page = cursor == null
                ? new ListCursor(target.positive("revision", 0), from(target), end(target))
                : ListCursor.decode(cursor);
        Range range =
                Range.of(page.from(), page.to()).withRevision(page.revision()).withLimit(limit);
        if (countOnly) {
            return range.withCountOnly();
        }
        return keysOnly ? range.withKeysOnly() : range;
    }

    /** Parses the size of a page. */
    static int limit(RequestTarget target, int usual, int most) {
        long limit = target.positive("limit", usual);
        if (limit > most) {
            throw Problem.invalid("invalid limit " + limit + ": expected at most " + most
                    + "; use the cursor of the response to read the next page");
        }
        return (int) limit;
    }

    /** Parses the parameters of a deletion. The range is required, so that a misspelled parameter does not delete all keys. */
    static DeleteRange delete(RequestTarget target) {
        target.requireOnly("prefix", "start", "end", IF_NONE_CREATED_AFTER, OnceHeader.PARAMETER);
        boolean prefixed = isGiven(target.bytes("prefix"));
        boolean bounded = isGiven(target.bytes("start")) && isGiven(target.bytes("end"));
        if (!prefixed && !bounded) {
            throw Problem.invalid("the range is missing: give a prefix, or start and end");
        }
        return new DeleteRange(from(target), end(target), false);
    }

    private static boolean isGiven(byte @Nullable [] value) {
        return value != null && value.length > 0;
    }

    /** Returns the greater of the prefix and the start. */
    private static byte[] from(RequestTarget target) {
        byte[] prefix = target.key("prefix");
        byte[] start = target.key("start");
        byte[] from = Keys.compare(prefix, start) > 0 ? prefix : start;
        return from.length == 0 ? FIRST : from;
    }

    /** Returns the lesser of the prefix's end and the end. */
    private static byte[] end(RequestTarget target) {
        byte[] prefix = target.key("prefix");
        byte[] prefixEnd = prefix.length == 0 ? ENDLESS : Keys.prefixEnd(prefix);
        byte[] end = target.key("end");
        if (end.length == 0) {
            return prefixEnd;
        }
        if (Arrays.equals(end, ENDLESS)) {
            throw Problem.invalid("end is a zero byte, and no key is before it");
        }
        boolean prefixEndless = prefixEnd.length == 1 && prefixEnd[0] == 0;
        return prefixEndless || Keys.compare(end, prefixEnd) < 0 ? end : prefixEnd;
    }
}
