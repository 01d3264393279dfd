package dev.paxoskv.client;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LockCalls;
import dev.paxoskv.client.internal.wire.KeyCount;
import dev.paxoskv.client.internal.wire.KeyPage;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.ChangePage;
import dev.paxoskv.client.model.DeleteResult;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.ErasedHistory;
import dev.paxoskv.client.model.HistoryPage;
import dev.paxoskv.client.model.LockOwner;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.client.model.SearchPage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A client of a PaxosKV cluster. It is thread-safe, so a program needs only one. Texts are stored as UTF-8.
 *
 * <pre>{@code
 * try (PaxosKvClient kv = PaxosKvClient.builder("n1:4000", "n2:4000", "n3:4000").build()) {
 *     kv.put("greeting", "hello");
 * }
 * }</pre>
 *
 * <p>Requests block, are linearizable unless they ask for a stale read, and move to the next endpoint if one fails. A write is
 * sent again only if it certainly had no effect. Otherwise it throws an {@link UnknownOutcomeException}. Each request can throw
 * an {@link UnavailableException} or another {@link PaxosKvException}. An interrupt ends a request with one of the first two,
 * and the thread stays interrupted. With {@link ClientBuilder#exactlyOnce}, writes are also retried after a lost response.
 */
public final class PaxosKvClient implements AutoCloseable {

    private final RestClient rest;
    private final Resources resources = new Resources();

    PaxosKvClient(RestClient rest) {
        this.rest = rest;
    }

    /**
     * Begins the settings of a client.
     *
     * @param endpoints the HTTP addresses of members as {@code [SCHEME://]HOST:PORT}, or lists of them with commas. Without a
     *     scheme, TLS settings mean https
     */
    public static ClientBuilder builder(String... endpoints) {
        return new ClientBuilder(String.join(",", List.of(endpoints)));
    }

    /**
     * Creates a client for PaxosKV's own programs. Like its parameter, this method is not part of the public API.
     */
    public static PaxosKvClient over(RestClient rest) {
        return new PaxosKvClient(rest);
    }

    public Optional<Entry> get(String key) {
        return get(Bytes.of(key));
    }

    public Optional<Entry> get(String key, ReadOptions options) {
        return get(Bytes.of(key), options);
    }

    public Optional<Entry> get(Bytes key) {
        return get(key, new ReadOptions());
    }

    /** Returns a key with its value, or empty if it does not exist. */
    public Optional<Entry> get(Bytes key, ReadOptions options) {
        return rest.find(options.addTo(calls(key).get())).map(answer -> answer.entry(key));
    }

    public long put(String key, String value) {
        return put(key, value, new WriteOptions());
    }

    public long put(String key, String value, WriteOptions options) {
        return put(Bytes.of(key), Bytes.of(value), options);
    }

    public long put(Bytes key, Bytes value) {
        return put(key, value, new WriteOptions());
    }

    /** Writes a key, and returns the revision of the write. */
    public long put(Bytes key, Bytes value, WriteOptions options) {
        return rest.send(options.addTo(calls(key).put(value.toByteArray()))).number("X-KV-Revision");
    }

    public boolean delete(String key) {
        return delete(Bytes.of(key));
    }

    public boolean delete(String key, WriteOptions options) {
        return delete(Bytes.of(key), options);
    }

    public boolean delete(Bytes key) {
        return delete(key, new WriteOptions());
    }

    /** Deletes a key, and returns whether it existed. */
    public boolean delete(Bytes key, WriteOptions options) {
        return rest.find(options.addTo(calls(key).delete())).isPresent();
    }

    /** Deletes keys in one revision. */
    public DeleteResult deleteAll(Keys keys) {
        return rest.send(keys.addAsRange(KeyCalls.DELETE_ALL), DeleteResult.class);
    }

    private static KeyCalls.OneKey calls(Bytes key) {
        return KeyCalls.throughProxies(Arguments.key(key));
    }

    public Pages<Entry> list(Keys keys) {
        return list(keys, new ReadOptions());
    }

    /** Returns keys in ascending order of their bytes, as they are at one revision. */
    public Pages<Entry> list(Keys keys, ReadOptions options) {
        return Pages.read(
                rest,
                options.addToList(keys.addAsRange(KeyCalls.LIST)),
                KeyPage.class,
                page -> new Pages.Page<>(page.revision(), page.items(), page.cursor()));
    }

    public long count(Keys keys) {
        return count(keys, new ReadOptions());
    }

    public long count(Keys keys, ReadOptions options) {
        return rest.send(KeyCalls.count(options.addTo(keys.addAsRange(KeyCalls.LIST))), KeyCount.class)
                .count();
    }

    /** Finds the keys that contain a text of up to 256 bytes. There is no index, and each page shows the newest revision. */
    public Pages<SearchPage.Match> search(String text, SearchOptions options) {
        return Pages.read(
                rest,
                options.call(text),
                SearchPage.class,
                page -> new Pages.Page<>(page.revision(), page.items(), page.cursor()));
    }

    /** Begins a transaction. Nothing is sent before {@link Txn#commit}. */
    public Txn txn() {
        return new Txn(rest);
    }

    public Watch watch(Keys keys) {
        return watch(keys, new WatchOptions());
    }

    /** Starts to watch a key or a prefix. By default, it shows exactly the changes after a moment within this call. */
    public Watch watch(Keys keys, WatchOptions options) {
        return Watch.start(rest, resources, keys, options);
    }

    public Pages<HistoryPage.Version> history(String key) {
        return history(Bytes.of(key));
    }

    /** Returns the versions of a key, the newest first, as far back as an undo reaches. */
    public Pages<HistoryPage.Version> history(Bytes key) {
        return Pages.read(
                rest,
                KeyCalls.history(key),
                HistoryPage.class,
                page -> new Pages.Page<>(page.revision(), page.items(), page.cursor()));
    }

    /** Returns who changed a key or a prefix and when, the oldest change first. */
    public Pages<ChangePage.Item> changes(Keys keys, ChangeOptions options) {
        return Pages.read(
                rest,
                keys.addAsKeyOrPrefix(options.call()),
                ChangePage.class,
                page -> new Pages.Page<>(page.revision(), page.items(), page.cursor()));
    }

    /** Erases the old values of a key or a prefix on all members, and compacts the store. It needs an administrator. */
    public ErasedHistory eraseHistory(Keys keys) {
        return rest.send(keys.addAsKeyOrPrefix(KeyCalls.ERASE_HISTORY), ErasedHistory.class);
    }

    /** Returns the revision that the store had at a time. */
    public long revisionAt(Instant time) {
        return rest.send(KeyCalls.revision(time, null), RevisionInfo.class).revision();
    }

    /** Returns the second in which a revision was written, if the store knows it. */
    public Optional<Instant> timeOf(long revision) {
        return Optional.ofNullable(rest.send(KeyCalls.revision(Arguments.revision(revision), null), RevisionInfo.class)
                .time());
    }

    /** Compares two states of a key or a prefix. {@link Diff#revert} undoes the differences. */
    public Diff diff(Keys keys, DiffOptions options) {
        return new Diff(rest, keys, options);
    }

    public Optional<FencedLock> tryLock(String name, Duration wait) throws InterruptedException {
        return tryLock(name, wait, new LockOptions());
    }

    /**
     * Acquires a lock, or returns empty if another owner still has it after the wait. Contenders are served in order. The lock
     * uses the keys below {@code NAME/}, and any older key there blocks it. If members hang, the call ends at most 6 seconds
     * after the wait, with the default timeouts.
     *
     * @throws LeaseLostException if the place in the queue was lost during an outage
     */
    public Optional<FencedLock> tryLock(String name, Duration wait, LockOptions options) throws InterruptedException {
        return FencedLock.acquire(rest, resources, Arguments.inPath(name), wait, options);
    }

    public Optional<LockOwner> lockOwner(String name) {
        return rest.find(LockCalls.owner(Arguments.inPath(name))).map(answer -> answer.as(LockOwner.class));
    }

    public ElectionObserver observe(String name) {
        return observe(name, observer -> {});
    }

    /**
     * Follows the leader of an election, which is the owner of a lock.
     *
     * @param listener runs in the thread of the observer: at its start, and when its leader or its staleness changes
     */
    public ElectionObserver observe(String name, Consumer<ElectionObserver> listener) {
        return ElectionObserver.start(
                newCopy(Keys.prefix(Arguments.name(name) + "/")), Objects.requireNonNull(listener));
    }

    public PrefixCopy copy(Keys keys) {
        return copy(keys, copy -> {});
    }

    /**
     * Reads a prefix or a key into memory, and keeps it current.
     *
     * @param listener runs in the thread of the copy: after each list and each revision, and when its staleness changes
     */
    public PrefixCopy copy(Keys keys, Consumer<PrefixCopy> listener) {
        PrefixCopy copy = newCopy(keys);
        copy.start(Objects.requireNonNull(listener));
        return copy;
    }

    /** The same with a listener that gets the changes, or without waiting for the first list. */
    public PrefixCopy copy(Keys keys, CopyOptions options) {
        PrefixCopy copy = newCopy(keys);
        copy.start(options);
        return copy;
    }

    private PrefixCopy newCopy(Keys keys) {
        return new PrefixCopy(rest, resources, keys, () -> list(keys));
    }

    public Leases leases() {
        return new Leases(rest, resources);
    }

    public Admin admin() {
        return new Admin(rest);
    }

    public Auth auth() {
        return new Auth(rest);
    }

    /**
     * Closes the watches, copies, held leases, locks and connections, within 7 seconds. Owners of locks are told first. Later
     * requests throw an {@link IllegalStateException}. The session of exactly-once writes can take 2 seconds more.
     */
    @Override
    public void close() {
        resources.close();
        rest.close();
    }
}
