package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.model.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The options of a search. By default, it looks at the names of all keys. Each method changes this object, and returns it. */
public final class SearchOptions {
    private @Nullable Bytes prefix;
    private @Nullable String in;
    private boolean ignoreCase;

    public SearchOptions prefix(String prefix) {
        return prefix(Bytes.of(prefix));
    }

    /** Looks only at the keys with this prefix. */
    public SearchOptions prefix(Bytes prefix) {
        this.prefix = Objects.requireNonNull(prefix);
        return this;
    }

    public SearchOptions inValues() {
        in = "values";
        return this;
    }

    public SearchOptions inKeysAndValues() {
        in = "both";
        return this;
    }

    /** Ignores the case of letters. */
    public SearchOptions ignoreCase() {
        ignoreCase = true;
        return this;
    }

    Call call(String text) {
        return KeyCalls.search(text, prefix, in, ignoreCase ? true : null);
    }
}
