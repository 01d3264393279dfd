package dev.paxoskv.node.service;

import dev.paxoskv.node.browse.Folder;
import dev.paxoskv.node.browse.Grouping;
import dev.paxoskv.node.browse.PrefixSizes;
import dev.paxoskv.node.browse.Search;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.store.Keys;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Folders, search and sizes. They show the newest revision, and leave out the keys that the client may not read. */
public final class Browsing {
    private final Access access;

    Browsing(Access access) {
        this.access = access;
    }

    /** Reads a page of the keys and folders directly below a prefix. */
    public CompletableFuture<Folder> folder(
            RequestContext request, Grouping grouping, byte[] start, int limit, Consistency consistency) {
        access.counts(request, Range.of(grouping.prefix(), Keys.prefixEnd(grouping.prefix())));
        return access.readLong(request, consistency, view -> {
            Folder folder = Folder.read(view, grouping, start, limit);
            folder.folders().forEach(child -> request.sent(child.prefix().length));
            folder.keys().forEach(key -> request.sent(key.key().length));
            return folder;
        });
    }

    /** Searches a limited part of the keys with a prefix. */
    public CompletableFuture<Search.Page> search(
            RequestContext request, Search search, byte[] prefix, byte[] start, int limit, Consistency consistency) {
        access.counts(request, Range.of(prefix, Keys.prefixEnd(prefix)));
        return access.readLong(request, consistency, view -> {
            Search.Page page = search.read(view, prefix, start, limit);
            for (Search.Match match : page.matches()) {
                request.sent(match.key().key().length);
                request.sent(match.excerpt() == null ? 0 : match.excerpt().getBytes(StandardCharsets.UTF_8).length);
            }
            return page;
        });
    }

    /** Finds the largest groups of keys. Needs no quorum. */
    public CompletableFuture<PrefixSizes.Report> sizes(RequestContext request, Grouping grouping, int limit) {
        return access.readLong(
                request.withoutClass(),
                Consistency.STALE,
                view -> PrefixSizes.read(view, grouping, limit, request::requireClient));
    }
}
