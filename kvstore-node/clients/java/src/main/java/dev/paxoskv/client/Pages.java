package dev.paxoskv.client;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The items of a result of any size. An iteration requests the next page when it needs it, and so can throw a
 * {@link PaxosKvException}. Immutable; each iteration starts at the first item.
 *
 * @param <T> an item
 */
public final class Pages<T> implements Iterable<T> {
    private final Page<T> first;
    private final Function<String, Page<T>> next;

    record Page<T>(long revision, List<T> items, @Nullable String cursor) {}

    Pages(Page<T> first, Function<String, Page<T>> next) {
        this.first = first;
        this.next = next;
    }

    static <P, T> Pages<T> read(RestClient rest, Call call, Class<P> type, Function<P, Page<T>> content) {
        return new Pages<>(
                content.apply(rest.send(call, type)),
                cursor -> content.apply(rest.send(call.with("cursor", cursor), type)));
    }

    /** Returns the revision of the first page. All pages of a list or a diff show this revision. */
    public long revision() {
        return first.revision();
    }

    public Stream<T> stream() {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED), false);
    }

    @Override
    public Iterator<T> iterator() {
        return new Iterator<T>() {
            private Page<T> page = first;
            private int index;

            @Override
            public boolean hasNext() {
                while (index == page.items().size()) { // a page can be empty and have a cursor
                    String cursor = page.cursor();
                    if (cursor == null) {
                        return false;
                    }
                    page = next.apply(cursor);
                    index = 0;
                }
                return true;
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return page.items().get(index++);
            }
        };
    }
}
