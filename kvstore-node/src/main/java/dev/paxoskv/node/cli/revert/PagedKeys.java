package dev.paxoskv.node.cli.revert;

import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one state, with one page in memory.
 *
 * @param <P> the position of a page
 */
final class PagedKeys<P> implements Iterator<KeyValue> {
    /** @param next null after the last page */
    record Page<P>(List<KeyValue> keys, @Nullable P next) {}

    private final Function<P, Page<P>> reader;
    private Page<P> page;
    private int index;

    /** Reads the first page at once, so that a state that cannot be read fails here. */
    PagedKeys(P first, Function<P, Page<P>> reader) {
        this.reader = reader;
        page = reader.apply(first);
    }

    @Override
    public boolean hasNext() {
        while (index == page.keys().size() && page.next() != null) {
            page = reader.apply(page.next());
            index = 0;
        }
        return index < page.keys().size();
    }

    @Override
    public KeyValue next() {
        var _ = hasNext();
        return page.keys().get(index++);
    }
}
