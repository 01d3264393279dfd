package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Bytes;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The requests for keys and their history. A parameter that is null is not sent. */
public final class KeyCalls {
    private static final String KV = "/api/v1/kv";

    /** A proxy such as nginx merges slashes, resolves dots and rejects a zero byte, even if they are escaped. */
    private static final Pattern UNSAFE_IN_PATH = Pattern.compile("//|/\\.\\.?(/|$)|\\x00");

    public static final Call LIST = Call.get(KV);
    public static final Call DELETE_ALL = Call.write("DELETE", KV);
    public static final Call WATCH = Call.get("/api/v1/watch");
    public static final Call DIFF = withErased(Call.get("/api/v1/diff"));
    public static final Call REVERT = Call.write("POST", "/api/v1/revert").repeatable();

    public static final Call ERASE_HISTORY =
            Call.write("DELETE", "/api/v1/history").repeatable();

    private KeyCalls() {}

    /** Names a key, which must not be empty, in the path. */
    public static OneKey inPath(Bytes key) {
        return new OneKey(KV + "/" + Call.escape(key.toByteArray()));
    }

    /** The same, but names it in the query if a proxy would change the path. */
    public static OneKey throughProxies(Bytes key) {
        return UNSAFE_IN_PATH.matcher("/" + key).find()
                ? new OneKey(KV + "?key_base64="
                        + Base64.getUrlEncoder().withoutPadding().encodeToString(key.toByteArray()))
                : inPath(key);
    }

    public static Call ifRevision(Call write, @Nullable Long modRevision) {
        return modRevision == null ? write : write.header("If-Match", "\"" + modRevision + "\"");
    }

    public static Call ifExists(Call write, boolean exists) {
        return write.header(exists ? "If-Match" : "If-None-Match", "*");
    }

    public static Call expiring(Call put, @Nullable String lease, @Nullable Long ttlSeconds) {
        return put.with("lease", lease).with("ttl", ttlSeconds);
    }

    /** Adds a key, a prefix or a range, as texts or {@link Bytes}. */
    public static Call select(
            Call call, @Nullable Object key, @Nullable Object prefix, @Nullable Object start, @Nullable Object end) {
        return call.with("key", key).with("prefix", prefix).with("start", start).with("end", end);
    }

    /** Selects the keys with a prefix. A delimiter groups them into folders. */
    public static Call below(Call call, @Nullable String prefix, @Nullable String delimiter) {
        return call.with("prefix", prefix).with("delimiter", delimiter);
    }

    /** Selects the state that a read sees. */
    public static Call asOf(Call read, @Nullable Long revision, @Nullable Object point, @Nullable Object consistency) {
        return read.with("revision", revision).with("at", point).with("consistency", consistency);
    }

    public static Call keysOnly(Call list, boolean keysOnly) {
        return list.flag("keys_only", keysOnly);
    }

    public static Call count(Call list) {
        return list.flag("count_only", true);
    }

    public static Call search(String text, @Nullable Object prefix, @Nullable String in, @Nullable Boolean ignoreCase) {
        return Call.get("/api/v1/search")
                .with("q", text)
                .with("prefix", prefix)
                .with("in", in)
                .with("ignore_case", ignoreCase);
    }

    public static Call txn(byte[] json) {
        return Call.write("POST", "/api/v1/txn").json(json);
    }

    /** Reads a key without its value. The result has the revision of the store even if the key does not exist. */
    public static Call peek(Bytes key) {
        TxnBody.Get get = new TxnBody.Get(new TxnBody.Keys(key, null, null, null), null, true);
        return txn(Wire.write(new TxnBody(List.of(), List.of(new TxnBody.Step(null, null, get)), List.of())))
                .readOnly();
    }

    /** Lets a watch start at a revision, and show the versions that its changes replaced. */
    public static Call changes(Call watch, @Nullable Long fromRevision, boolean previous) {
        return watch.flag("prev", previous).with("from_revision", fromRevision);
    }

    public static Call history(Bytes key) {
        return withErased(Call.get("/api/v1/history").with("key", key));
    }

    /** Says that the caller tells an erased value from an empty one. Servers without erasures ignore a header. */
    private static Call withErased(Call read) {
        return read.header("X-KV-Erased", "mark");
    }

    /** Lists keys as they were at a revision, as far back as undo reaches. */
    public static Call pastKeys(long revision) {
        return Call.get("/api/v1/history/keys").with("revision", revision);
    }

    /** Lists the changes between two points. */
    public static Call changeList(@Nullable Object from, @Nullable Object to, @Nullable String author) {
        return Call.get("/api/v1/changes").with("from", from).with("to", to).with("author", author);
    }

    public static Call byAuthor(Call changeList) {
        return changeList.flag("by_author", true);
    }

    /** Compares the current state with that at a point, or with that before a range of revisions. */
    public static Call diff(
            @Nullable String from, @Nullable String undo, @Nullable String author, boolean onlyDeleted) {
        return DIFF.with("from", from).with("undo", undo).with("author", author).flag("only_deleted", onlyDeleted);
    }

    /** Asks for the revision and the time of a point, which is one of the two. */
    public static Call revision(Object point, @Nullable Object consistency) {
        return asOf(Call.get("/api/v1/revision"), null, point, consistency);
    }

    /** The requests for one key. */
    public record OneKey(String target) {
        public Call get() {
            return Call.get(target);
        }

        public Call put(byte[] value) {
            return Call.write("PUT", target).bytes(value);
        }

        public Call delete() {
            return Call.write("DELETE", target);
        }
    }
}
