package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.packed.Lifetimes;
import dev.paxoskv.node.packed.PackedCache;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import org.jspecify.annotations.Nullable;

/**
 * A copy of what the index knows of a key: its newest version without the value, its first stored change, and the latest ones
 * between these two. The others have {@linkplain IndexRows rows of their own}.
 *
 * <p>The packed form is a sequence of {@link Numbers}: flags, the newest change, the fields that the flags announce, and the list.
 */
public final class KeyEntry {
    static final int MOST_BYTES = 13 * Numbers.MOST_BYTES + ChangeList.FULL_BYTES;

    private static final int LIVE = 1;
    private static final int UPDATED = 2;
    private static final int LEASED = 4;
    private static final int CACHED = 8;
    private static final int OLDER = 16;
    private static final int BURIED = 32;

    private long number;
    private long modRevision;
    private int subRevision;
    private long createRevision;
    private long version;
    private long lease;
    private int valueBytes;
    private int place;

    /** The oldest stored change, {@linkplain Changes encoded}. */
    long first;

    /** The name of the rows with the changes between the first and the recent ones; 0 if there are none. */
    long middle;

    /** The changes right before the newest one. */
    ChangeList recent = ChangeList.EMPTY;

    /** The number of values that were removed from this entry, but are still in a block. */
    long buried;

    /** The key of its row if a search found it, so that a change need not build and compare that again. */
    byte @Nullable [] row;

    /** Creates the entry of a key without changes. */
    KeyEntry() {}

    /** Replaces all fields with those of a packed entry, and returns this one. */
    KeyEntry read(byte[] packed, int from, int to) {
        Numbers in = new Numbers(packed, from + 1);
        int flags = packed[from];
        number = in.next();
        if ((flags & LIVE) != 0) {
            valueBytes = (int) in.next();
            modRevision = in.next();
            subRevision = (int) in.next();
            createRevision = (flags & UPDATED) == 0 ? modRevision : modRevision - in.next();
            version = (flags & UPDATED) == 0 ? 1 : in.next();
            lease = (flags & LEASED) == 0 ? 0 : in.next();
            place = (flags & CACHED) == 0 ? PackedCache.NOWHERE : (int) in.next();
        } else {
            modRevision = createRevision = version = lease = 0;
            valueBytes = subRevision = 0;
            place = PackedCache.NOWHERE;
        }
        first = (flags & OLDER) == 0 ? newest() : Changes.of(number - in.next(), in.next());
        middle = (flags & OLDER) == 0 ? 0 : in.next();
        buried = (flags & BURIED) == 0 ? 0 : in.next();
        recent = in.position() < to ? new ChangeList(packed, in.position(), to) : ChangeList.EMPTY;
        return this;
    }

    byte[] pack(Numbers out) {
        int flags = flags();
        out.add(flags).add(number);
        if (isLive()) {
            out.add(valueBytes).add(modRevision).add(subRevision);
            if ((flags & UPDATED) != 0) {
                out.add(modRevision - createRevision).add(version);
            }
            if ((flags & LEASED) != 0) {
                out.add(lease);
            }
            if ((flags & CACHED) != 0) {
                out.add(place);
            }
        }
        if ((flags & OLDER) != 0) {
            out.add(number - Changes.number(first)).add(Changes.details(first)).add(middle);
        }
        return recent.addTo((flags & BURIED) == 0 ? out : out.add(buried)).take();
    }

    private int flags() {
        return (isLive() ? LIVE : 0)
                | (version == 1 && createRevision == modRevision ? 0 : UPDATED)
                | (lease == 0 ? 0 : LEASED)
                | (place == PackedCache.NOWHERE ? 0 : CACHED)
                | (first == newest() ? 0 : OLDER)
                | (buried == 0 ? 0 : BURIED);
    }

    /** The {@link Lifetimes} of packed entries: an entry ends with the change that deletes its key. */
    static long endOf(byte[] bytes, int at) {
        return (bytes[at] & LIVE) != 0 ? Lifetimes.ALIVE : new Numbers(bytes, at + 1).next();
    }

    /** Replaces the newest change. */
    void describe(long change, Version written, int size, int cachedAt) {
        number = change;
        modRevision = written.modRevision();
        subRevision = written.subRevision();
        createRevision = written.createRevision();
        version = written.version();
        lease = written.lease();
        valueBytes = isLive() ? size : 0;
        place = cachedAt;
        first = first == Changes.NONE ? newest() : first;
    }

    /** The number of the newest change; 0 if there is none. */
    public long number() {
        return number;
    }

    /** The newest change, {@linkplain Changes encoded}. */
    long newest() {
        return number == 0 ? Changes.NONE : Changes.of(number, valueBytes, isLive());
    }

    /** Returns the last change up to a number, or {@link Changes#NONE}, among those that are not in rows. */
    long changeAt(long lastChange) {
        if (number <= lastChange) {
            return newest();
        }
        return Changes.number(first) <= lastChange ? Math.max(first, recent.lastUpTo(lastChange)) : Changes.NONE;
    }

    /** Whether the changes that follow one of this entry are in rows. */
    boolean hasRowsAfter(long change) {
        return middle != 0 && change == first;
    }

    /** Whether the key exists after its newest change. */
    public boolean isLive() {
        return version != 0;
    }

    /** Whether a change is within the stored ones. If it is one of this key, the index refers to it. */
    public boolean hasChange(long change) {
        return number != 0 && Changes.number(first) <= change && change <= number;
    }

    /** Where the newest value was put into the cache. It may have left since. */
    public int place() {
        return place;
    }

    /** The size of the newest value. */
    public int valueBytes() {
        return valueBytes;
    }

    /** The newest version of a key that exists, without its value. */
    public VersionInfo info() {
        return new VersionInfo(modRevision, createRevision, version, lease, valueBytes);
    }

    /** The newest version of a key that exists. */
    public Version version(byte[] value) {
        return new Version(modRevision, subRevision, createRevision, version, lease, value);
    }
}
