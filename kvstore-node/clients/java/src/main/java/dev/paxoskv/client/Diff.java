package dev.paxoskv.client;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.DiffPage;
import dev.paxoskv.client.model.RevertResult;
import java.util.ArrayList;
import java.util.List;

/** The differences between two revisions, and the plan to undo them. Immutable. */
public final class Diff {

    private final RestClient rest;
    private final long fromRevision;
    private final Pages<DiffPage.Item> items;
    private final Call call;
    private final DiffPage first;
    private final Call revert;

    Diff(RestClient rest, Keys keys, DiffOptions options) {
        this.rest = rest;
        call = options.addToDiff(keys.addAsKeyOrPrefix(KeyCalls.DIFF));
        first = rest.send(call, DiffPage.class);
        fromRevision = first.fromRevision();
        items = new Pages<>(page(first), cursor -> page(rest.send(call.with("cursor", cursor), DiffPage.class)));
        revert = options.addToRevert(keys.addTo(KeyCalls.REVERT), first);
    }

    private static Pages.Page<DiffPage.Item> page(DiffPage page) {
        return new Pages.Page<>(page.revision(), page.items(), page.cursor());
    }

    /** Returns the older revision. The newer one is that of the {@link #items}. */
    public long fromRevision() {
        return fromRevision;
    }

    /** Returns the keys that differ, and what a revert does with each. */
    public Pages<DiffPage.Item> items() {
        return items;
    }

    /** Whether a revert is one transaction. Reads all pages. False if the server is too old to say. */
    public boolean isAtomic() {
        DiffPage page = first;
        while (page.cursor() != null) {
            page = rest.send(call.with("cursor", page.cursor()), DiffPage.class);
        }
        return Boolean.TRUE.equals(page.atomic());
    }

    /**
     * Gives the keys their older state, except those that have changed since this diff. A large revert takes several
     * revisions, so after any exception some keys may be reverted. It is safe to call this again.
     */
    public RevertResult revert() {
        long reverted = 0;
        long skipped = 0;
        List<RevertResult.Left> left = new ArrayList<>();
        Call next = revert;
        while (true) {
            RevertResult part = send(next, reverted + left.size()); // a lost attempt may have written those left
            reverted += part.reverted();
            skipped += part.skipped();
            left.addAll(part.left());
            if (part.cursor() == null) {
                return new RevertResult(reverted, skipped, List.copyOf(left), null);
            }
            next = KeyCalls.REVERT.with("cursor", part.cursor());
        }
    }

    private RevertResult send(Call part, long keys) {
        try {
            return rest.send(part, RevertResult.class);
        } catch (UnavailableException e) { // it would promise that nothing was changed
            throw keys == 0
                    ? e
                    : new UnknownOutcomeException(
                            "the revert has stopped after " + keys + " keys: " + e.getMessage(),
                            e.status(),
                            e.code(),
                            e);
        }
    }
}
