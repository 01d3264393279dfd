package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.model.Bytes;
import java.util.Arrays;
import java.util.Objects;

/** Selects one key, the keys with a prefix, or a range. Immutable. */
public final class Keys {
    private static final Bytes FIRST = Bytes.of(new byte[1]);

    private final TxnBody.Keys wire;

    private Keys(TxnBody.Keys wire) {
        this.wire = wire;
    }

    public static Keys of(String key) {
        return of(Bytes.of(key));
    }

    public static Keys of(Bytes key) {
        return new Keys(new TxnBody.Keys(Arguments.key(key), null, null, null));
    }

    public static Keys prefix(String prefix) {
        return prefix(Bytes.of(prefix));
    }

    /** Selects the keys with a prefix. An empty one selects all keys, which deletions and transactions reject. */
    public static Keys prefix(Bytes prefix) {
        return new Keys(new TxnBody.Keys(null, Objects.requireNonNull(prefix), null, null));
    }

    public static Keys range(String start, String end) {
        return range(Bytes.of(start), Bytes.of(end));
    }

    /** Selects the keys from {@code start} on and before {@code end}. Watches and diffs accept no range. */
    public static Keys range(Bytes start, Bytes end) {
        Bytes first = start.size() == 0 ? FIRST : start;
        Arguments.require(first.compareTo(end) < 0, "the start of a range must be before its end");
        return new Keys(new TxnBody.Keys(null, null, first, end));
    }

    TxnBody.Keys wire() {
        return wire;
    }

    Bytes keyOrPrefix() {
        return Objects.requireNonNull(wire.prefix() != null ? wire.prefix() : wire.key());
    }

    Call addTo(Call call) {
        return KeyCalls.select(call, wire.key(), wire.prefix(), wire.start(), wire.end());
    }

    /** Adds the parameters for a route that has no {@code key}. */
    Call addAsRange(Call call) {
        Bytes key = wire.key();
        return key == null
                ? addTo(call)
                : range(key, Bytes.of(Arrays.copyOf(key.toByteArray(), key.size() + 1)))
                        .addTo(call);
    }

    Call addAsKeyOrPrefix(Call call) {
        Arguments.require(wire.start() == null, "expected a key or a prefix, not a range");
        return addTo(call);
    }
}
