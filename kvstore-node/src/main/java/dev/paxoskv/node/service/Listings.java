package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.service.lock.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lists of keys and of versions, in pages. An encoder runs on the thread that reads, and takes only as much as fits its page. */
public final class Listings {
    private static final byte[] FIRST_KEY = {};
    private static final int PART_BYTES = 64 << 10;
    private static final int KEYS_AT_ONCE = 1000;
    private static final int ENTRIES_AT_ONCE = 16;

    private final Access access;
    private final KeyValues keyValues;

    Listings(Access access, KeyValues keyValues) {
        this.access = access;
        this.keyValues = keyValues;
    }

    /** Reads the beginning of a range with a limit. Unlike {@link KeyValues#range}, it does not count the keys beyond it. */
    public <T> CompletableFuture<T> page(
            RequestContext request, Range range, Consistency consistency, Function<Page, T> encoder) {
        return keyValues.read(request, range, consistency, view -> encoder.apply(new Page(request, view, range)));
    }

    /** Reads a range a few keys at a time, so that memory use does not depend on the limit or the size of the values. */
    public static final class Page {
        private final RequestContext request;
        private final ReadView view;
        private final Range range;
        private byte[] next;
        private long left;
        private boolean more = true;

        Page(RequestContext request, ReadView view, Range range) {
            this.request = request;
            this.view = view;
            this.range = range;
            next = range.key();
            left = range.limit() > 0 ? range.limit() : Long.MAX_VALUE;
        }

        /** The revision that is read. */
        public long revision() {
            return range.revision() == 0 ? view.revision() : range.revision();
        }

        /** The number of keys that were not read yet, regardless of the limit. */
        public long count() {
            return StoreException.unlessFailed(view.range(rest().withCountOnly()), RangeReply.class)
                    .count();
        }

        /** Whether neither the range nor the limit has ended. */
        public boolean hasNext() {
            return more && left > 0;
        }

        /** Reads some more keys. */
        public List<KeyValue> next() {
            Range some = range.keysOnly()
                    ? rest().withLimit(Math.min(left, KEYS_AT_ONCE)).withKeysOnly()
                    : rest().withLimit(Math.min(left, ENTRIES_AT_ONCE));
            RangeReply reply = StoreException.unlessFailed(Meter.sent(request, view.page(some)), RangeReply.class);
            if (!reply.kvs().isEmpty()) {
                next = Keys.successor(reply.kvs().getLast().key());
            }
            left -= reply.kvs().size();
            more = reply.more();
            return reply.kvs();
        }

        /** The key at which the next page starts; empty if the range has ended. */
        public Optional<byte[]> continuation() {
            return more ? Optional.of(next) : Optional.empty();
        }

        private Range rest() {
            return Range.of(next, range.rangeEnd()).withRevision(revision());
        }
    }

    /** The versions of a key, the newest first. They can only be read while the encoder runs. */
    public record History(long revision, long compactRevision, RevisionTimes times, VersionCursor versions) {}

    /** Reads the versions of a key at or below a revision. */
    public <T> CompletableFuture<T> history(
            RequestContext request, byte[] key, long from, Consistency consistency, Function<History, T> encoder) {
        access.counts(request, Range.of(key));
        return access.readLong(request, consistency, view -> {
            try (ReadView.Hold _ = view.hold()) {
                return encoder.apply(new History(
                        view.revision(),
                        view.compactRevision(),
                        view.times(),
                        Meter.sent(request, view.history(key, from))));
            }
        });
    }

    /** A part of all keys. */
    public record SomeKeys(List<byte[]> keys, boolean last) {}

    /** Reads all keys in order, at one revision. Do not ask for a part after the last one. */
    public CompletableFuture<Parts<SomeKeys>> allKeys(RequestContext request) {
        access.counts(request, Range.of(FIRST_KEY, Keys.prefixEnd(FIRST_KEY)));
        return access.open(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireRead(FIRST_KEY, null); // before the hold, which only the parts can close
            ReadView.Hold hold = view.hold();
            VersionCursor cursor = view.cursor(FIRST_KEY, null);
            return new Parts<>(access, request, () -> Optional.of(someKeys(request, cursor)), hold::close);
        });
    }

    private static SomeKeys someKeys(RequestContext request, VersionCursor cursor) {
        List<byte[]> keys = new ArrayList<>();
        for (int bytes = 0; bytes < PART_BYTES; bytes += keys.getLast().length) {
            if (!cursor.next()) {
                return new SomeKeys(keys, true);
            }
            keys.add(cursor.key());
            request.sent(cursor.key().length);
        }
        return new SomeKeys(keys, false);
    }
}
