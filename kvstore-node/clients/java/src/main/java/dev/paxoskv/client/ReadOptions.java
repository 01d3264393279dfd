package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The options of a get, a list or a count. Each method changes this object, and returns it. */
public final class ReadOptions {
    private @Nullable Long revision;
    private @Nullable Instant time;
    private @Nullable String consistency;
    private @Nullable Integer pageSize;
    private boolean keysOnly;

    /** Reads the store as it was at this revision. */
    public ReadOptions revision(long revision) {
        this.revision = Arguments.revision(revision);
        return this;
    }

    /** Reads the store as it was at this time. */
    public ReadOptions at(Instant time) {
        this.time = Objects.requireNonNull(time);
        return this;
    }

    /** Reads what one member has applied. This needs no quorum, and may miss acknowledged writes. */
    public ReadOptions stale() {
        consistency = "stale";
        return this;
    }

    /** Leaves the values of a list empty. */
    public ReadOptions keysOnly() {
        keysOnly = true;
        return this;
    }

    /** Sets the most keys that a list reads with one request: 1,000 by default, at most 10,000. */
    public ReadOptions pageSize(int keys) {
        Arguments.require(keys > 0, "the page size must be 1 or more (got " + keys + ")");
        pageSize = keys;
        return this;
    }

    Call addTo(Call call) {
        return KeyCalls.asOf(call, revision, time, consistency);
    }

    Call addToList(Call call) {
        return KeyCalls.keysOnly(addTo(call).with("limit", pageSize), keysOnly);
    }
}
