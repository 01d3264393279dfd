package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.store.Keys;
import org.jspecify.annotations.Nullable;

/**
 * The request for a watcher.
 *
 * @param from the first key
 * @param to the end of the keys, exclusive; null for no end
 * @param revision the first revision; may be a future one
 * @param puts whether to report puts
 * @param deletes whether to report deletions
 * @param previous whether to report the version that a change replaced
 * @param fragments whether the changes of a revision may arrive in several parts
 */
public record WatchRequest(
        byte[] from,
        byte @Nullable [] to,
        long revision,
        boolean puts,
        boolean deletes,
        boolean previous,
        boolean fragments) {

    /** All changes of one key. */
    public static WatchRequest ofKey(byte[] key, long revision) {
        return new WatchRequest(key, Keys.successor(key), revision, true, true, false, false);
    }

    /** The same without puts. */
    public WatchRequest onlyDeletes() {
        return new WatchRequest(from, to, revision, false, true, previous, fragments);
    }

    /** Sets whether to report the version that a change replaced. */
    public WatchRequest withPrevious(boolean reported) {
        return new WatchRequest(from, to, revision, puts, deletes, reported, fragments);
    }

    /** The same for a client that accepts a revision in several parts. */
    public WatchRequest inFragments() {
        return new WatchRequest(from, to, revision, puts, deletes, previous, true);
    }

    /** Sets the end as in etcd's {@code range_end}: empty for a single key, a zero byte for no end. */
    public WatchRequest withRangeEnd(byte[] rangeEnd) {
        boolean single = rangeEnd.length == 0;
        boolean endless = rangeEnd.length == 1 && rangeEnd[0] == 0;
        byte[] end = single ? Keys.successor(from) : rangeEnd;
        return new WatchRequest(from, endless ? null : end, revision, puts, deletes, previous, fragments);
    }

    /** Whether the range is empty. */
    public boolean isEmpty() {
        return !Keys.isBefore(from, to);
    }

    /** Whether to report a change. */
    boolean includes(byte[] key, boolean deletion) {
        return (deletion ? deletes : puts) && Keys.compare(key, from) >= 0 && Keys.isBefore(key, to);
    }

    boolean isSingleKey() {
        return to != null && to.length == from.length + 1 && Keys.compare(to, Keys.successor(from)) == 0;
    }
}
