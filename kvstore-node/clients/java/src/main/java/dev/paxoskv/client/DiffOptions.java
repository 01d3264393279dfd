package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.model.DiffPage;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a diff compares. Each method that is not static changes this object, and returns it. */
public final class DiffOptions {
    private final @Nullable String from;
    private final @Nullable String undo;
    private @Nullable String author;
    private @Nullable Long to;
    private boolean onlyDeleted;
    private boolean includeLeased;

    private DiffOptions(@Nullable String from, @Nullable String undo) {
        this.from = from;
        this.undo = undo;
    }

    /** Compares the state at this revision with the current one. */
    public static DiffOptions since(long revision) {
        return new DiffOptions(Long.toString(Arguments.revision(revision)), null);
    }

    /** Compares the state at this time with the current one. */
    public static DiffOptions since(Instant time) {
        return new DiffOptions(time.toString(), null);
    }

    /** Compares only the keys that this revision changed, with their state before it. */
    public static DiffOptions undo(long revision) {
        return new DiffOptions(null, Long.toString(Arguments.revision(revision)));
    }

    /** Compares only the keys that these revisions and those between them changed. */
    public static DiffOptions undo(long first, long last) {
        Arguments.require(Arguments.revision(first) <= last, "the first revision must not be after the last one");
        return first == last ? undo(first) : new DiffOptions(null, first + ".." + last);
    }

    /** Selects only the changes of this user. A revert keeps those of others, and each key that another one wrote last. */
    public DiffOptions author(String user) {
        author = Objects.requireNonNull(user);
        return this;
    }

    /** Compares with this revision instead of the current one. */
    public DiffOptions until(long revision) {
        to = Arguments.revision(revision);
        return this;
    }

    /** Selects only the keys that were deleted and are still missing, each with its last value before that. */
    public DiffOptions onlyDeleted() {
        onlyDeleted = true;
        return this;
    }

    /** Lets a revert also change keys that had or have a lease. */
    public DiffOptions includeLeased() {
        includeLeased = true;
        return this;
    }

    Call addToDiff(Call call) {
        return addSelection(call).with("from", from).with("to", to);
    }

    Call addToRevert(Call call, DiffPage plan) {
        Call pinned = addSelection(call).with("plan_revision", plan.revision());
        return undo == null ? pinned.with("to", plan.fromRevision()) : pinned;
    }

    private Call addSelection(Call call) {
        return call.with("undo", undo)
                .with("author", author)
                .flag("only_deleted", onlyDeleted)
                .flag("include_leased", includeLeased);
    }
}
