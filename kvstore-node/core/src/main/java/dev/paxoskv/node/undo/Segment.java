package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.store.KeyRange;
import java.util.function.Predicate;

/** A part of the undo history: all changes of some revisions, {@linkplain Change#BY_KEY sorted by key}. */
public interface Segment {
    Span span();

    /** Passes on the changes of a range, as long as the receiver returns true. Changes of one key share its array. */
    void scan(KeyRange keys, Predicate<Change> receiver);
}
