package dev.paxoskv.node.tools.bench;

import java.util.concurrent.atomic.AtomicLong;

/** Gives all pages of a list the revision of its first page, like clients that must see one state. Thread-safe. */
final class PageRevisions {
    /** A list has this number of pages. */
    private static final int PAGES = 100;

    private final AtomicLong pages = new AtomicLong();
    private volatile long revision;

    /** Returns the revision for the next page; 0 for the current one. */
    long next() {
        return pages.getAndIncrement() % PAGES == 0 ? 0 : revision;
    }

    /** A page was read at the current revision. */
    void begun(long currentRevision) {
        revision = currentRevision;
    }
}
