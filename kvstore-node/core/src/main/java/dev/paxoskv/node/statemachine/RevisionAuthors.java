package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The authors of the retained revisions. Each member derives them from the log. No reply and no hash depends on them, so they
 * need no feature level: a member knows none for the revisions that an older release has applied. Thread-safe.
 */
final class RevisionAuthors {

    /** Beyond this memory, the oldest authors are forgotten. It also limits what each checkpoint writes. */
    static final int MAX_BYTES = 4 << 20;

    private static final int FORMAT = 1;

    /** By their first revision. */
    private final TreeMap<Long, AuthorPage> pages = new TreeMap<>();

    private @Nullable AuthorPage newest;
    private long oldestRevision;
    private long bytes;

    /** Records a revision that is later than all others. Those that were skipped stay unknown. */
    synchronized void add(long revision, Author author) {
        AuthorPage page = newest;
        if (page == null || revision - page.first() >= AuthorPage.REVISIONS) {
            page = new AuthorPage(revision);
            add(page);
        }
        assert revision > page.last() : "revision " + revision + " has an author";
        bytes -= page.bytes();
        while (page.last() < revision - 1) {
            page.append(Author.UNKNOWN);
        }
        page.append(author);
        bytes += page.bytes();
        while (bytes > MAX_BYTES) {
            oldestRevision =
                    Math.max(oldestRevision, pages.firstEntry().getValue().last() + 1);
            dropOldest();
        }
    }

    private void add(AuthorPage page) {
        pages.put(page.first(), page);
        newest = page;
        bytes += page.bytes();
    }

    /** Forgets the revisions before this one. */
    synchronized void compact(long revision) {
        oldestRevision = Math.max(oldestRevision, revision);
        while (!pages.isEmpty() && pages.firstEntry().getValue().last() < revision) {
            dropOldest();
        }
    }

    private void dropOldest() {
        bytes -= pages.pollFirstEntry().getValue().bytes();
        if (pages.isEmpty()) {
            newest = null;
        }
    }

    synchronized Author get(long revision) {
        return find(pages, oldestRevision, revision);
    }

    private static Author find(NavigableMap<Long, AuthorPage> pages, long oldest, long revision) {
        Map.Entry<Long, AuthorPage> page = pages.floorEntry(revision);
        return page == null || revision < oldest
                ? Author.UNKNOWN
                : page.getValue().get(revision);
    }

    /** Returns the authors that are known now, which a later compaction does not change. */
    synchronized Known known() {
        return new Known(new TreeMap<>(pages), oldestRevision);
    }

    /** The authors from a revision on. */
    final class Known {
        private final NavigableMap<Long, AuthorPage> shared;
        private final long from;

        private Known(NavigableMap<Long, AuthorPage> shared, long from) {
            this.shared = shared;
            this.from = from;
        }

        long from() {
            return from;
        }

        Author get(long revision) {
            synchronized (RevisionAuthors.this) { // the newest page still grows
                return find(shared, from, revision);
            }
        }
    }

    /** Returns no bytes if no author is known. */
    synchronized LazyBytes encode() {
        if (pages.isEmpty()) {
            return LazyBytes.of(new byte[0]);
        }
        BinaryWriter out =
                new BinaryWriter().putByte(FORMAT).putVarint(oldestRevision).putVarint(pages.size());
        pages.values().forEach(page -> page.write(out));
        return out.toLazyBytes();
    }

    /**
     * Reads the result of {@link #encode}. The format of a newer release leaves all authors unknown.
     *
     * @param revision that of the state, which an older release may have advanced since
     */
    synchronized void restore(byte[] encoded, long revision) {
        BinaryReader in = new BinaryReader(encoded, "authors of revisions");
        if (encoded.length == 0 || in.getByte() != FORMAT) {
            return;
        }
        oldestRevision = in.getVarint();
        for (int left = in.getCount(); left > 0; left--) {
            AuthorPage page = AuthorPage.read(in);
            if (page.first() <= (newest == null ? 0 : newest.last()) || page.last() > revision) {
                throw in.damaged("revision " + page.last() + " is out of order");
            }
            add(page);
        }
        in.requireEnd();
    }
}
