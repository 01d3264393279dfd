package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.Precondition;
import dev.paxoskv.node.statemachine.command.Compare;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The conditions of a request, {@code If-Match} and {@code If-None-Match}. Entity tags are revisions in quotes:
 * {@code "42"}. A weak tag counts like a strong one: proxies weaken tags when they compress, and the revision still names one value.
 */
final class EntityTags {

    private static final Pattern TAG = Pattern.compile("(?:W/)?\"([0-9]{1,18})\"");

    private EntityTags() {}

    /** Returns the entity tag for the revision of a key's last write. */
    static String tag(long modRevision) {
        return '"' + Long.toString(modRevision) + '"';
    }

    /** Whether the reader already has this version of a key: {@code If-None-Match} contains it, or {@code *}. */
    static boolean isKnown(MultiMap headers, long modRevision) {
        for (String tag : tags(headers.getAll(HttpHeaderNames.IF_NONE_MATCH))) {
            Matcher own = TAG.matcher(tag); // a cache may also send the tags of other servers
            if (tag.equals("*") || (own.matches() && Long.parseLong(own.group(1)) == modRevision)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the precondition of a write. */
    static Precondition forWrite(MultiMap headers, byte[] key) {
        if (headers.contains("Idempotency-Key")) { // not ignored, because its clients rely on it when they retry
            throw Problem.invalid("Idempotency-Key is not supported;"
                    + " send If-Match with the ETag of the key, or X-KV-Once, then a retry cannot write twice");
        }
        List<Compare> conditions = new ArrayList<>();
        List<List<Long>> alternatives = new ArrayList<>();
        for (String value : headers.getAll(HttpHeaderNames.IF_MATCH)) {
            if (value.strip().equals("*")) {
                conditions.add(Compare.number(key, Compare.Target.VERSION, Compare.Result.GREATER, 0));
            } else if (value.contains(",")) {
                alternatives.add(tags(List.of(value)).stream()
                        .map(tag -> revisionOf(tag, "If-Match"))
                        .toList());
            } else {
                conditions.add(Compare.number(
                        key, Compare.Target.MOD_REVISION, Compare.Result.EQUAL, revisionOf(value, "If-Match")));
            }
        }
        for (String tag : tags(headers.getAll(HttpHeaderNames.IF_NONE_MATCH))) {
            conditions.add(
                    tag.equals("*")
                            ? Compare.number(key, Compare.Target.VERSION, Compare.Result.EQUAL, 0)
                            : Compare.number(
                                    key,
                                    Compare.Target.MOD_REVISION,
                                    Compare.Result.NOT_EQUAL,
                                    revisionOf(tag, "If-None-Match")));
        }
        return new Precondition(conditions, alternatives);
    }

    private static List<String> tags(List<String> values) {
        return values.isEmpty()
                ? List.of()
                : values.stream()
                        .flatMap(value -> Stream.of(value.split(",", -1)))
                        .map(String::strip)
                        .toList();
    }

    private static long revisionOf(String tag, String header) {
        Matcher matcher = TAG.matcher(tag.strip());
        if (!matcher.matches()) {
            throw Problem.invalid(header + " must be a list of entity tags, each a revision in quotes such as \"42\""
                    + " (the ETag of a response), or *; got " + tag.strip());
        }
        return Long.parseLong(matcher.group(1));
    }
}
