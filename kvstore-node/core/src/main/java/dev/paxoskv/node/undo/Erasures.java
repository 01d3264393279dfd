package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ranges of keys whose old values are erased. The set only grows, so members agree on it by merging theirs. Immutable. */
public final class Erasures {
    public static final Erasures NONE = new Erasures(List.of());

    /** No erasure is added beyond this size of the encoded set, which members send in one message. */
    public static final int MAX_BYTES = 96 << 10;

    private static final Comparator<Erasure> ORDER = Comparator.comparingLong(Erasure::revision)
            .thenComparing(each -> each.keys().from(), Keys.ORDER)
            .thenComparing(each -> each.keys().to(), Comparator.nullsLast(Keys.ORDER));

    /**
     * Erases the values of some keys that the changes up to a revision have replaced.
     *
     * @param millis when it was requested
     */
    public record Erasure(KeyRange keys, long revision, long millis) {
        private boolean includes(Erasure other) {
            byte[] end = other.keys.to();
            byte[] own = keys.to();
            return revision >= other.revision
                    && Keys.compare(keys.from(), other.keys.from()) <= 0
                    && (own == null || (end != null && Keys.compare(end, own) <= 0));
        }
    }

    private final List<Erasure> all;

    private Erasures(List<Erasure> all) {
        this.all = all;
    }

    public static Erasures of(Erasure erasure) {
        return new Erasures(List.of(erasure));
    }

    /** Those that concern changes after a revision. */
    public List<Erasure> after(long revision) {
        return all.stream().filter(each -> each.revision > revision).toList();
    }

    /** Returns the revision up to which the changes of a key have lost their previous values; 0 for none. */
    public long upTo(byte[] key) {
        for (Erasure each : all.reversed()) {
            if (Keys.compare(each.keys.from(), key) <= 0 && Keys.isBefore(key, each.keys.to())) {
                return each.revision;
            }
        }
        return 0;
    }

    /** Returns what a change has replaced, as far as it is not erased. */
    public @Nullable OldValue previousOf(Change change, boolean withValue) {
        boolean isErased = change.revision() <= upTo(change.key());
        OldValue previous = change.previous().read(withValue && !isErased);
        return previous != null && isErased ? previous.erased() : previous;
    }

    /** Whether this set erases all that another one does. */
    public boolean includes(Erasures other) {
        return other.all.stream().allMatch(this::includes);
    }

    private boolean includes(Erasure other) {
        return Collections.binarySearch(all, other, ORDER) >= 0 || all.stream().anyMatch(each -> each.includes(other));
    }

    /** Returns the union. */
    public Erasures and(Erasures other) {
        List<Erasure> added = other.all.stream().filter(each -> !includes(each)).toList();
        Erasures news = new Erasures(added);
        return new Erasures(Stream.concat(all.stream().filter(each -> !news.includes(each)), added.stream())
                .sorted(ORDER)
                .toList());
    }

    /** Makes room: replaces those from before a time by one for all keys, so older changes must no longer be wanted. */
    public Erasures foldedBefore(long millis) {
        return all.stream()
                .takeWhile(each -> each.millis < millis)
                .reduce((_, later) -> later)
                .map(last -> and(of(new Erasure(new KeyRange(new byte[0], null), last.revision, last.millis))))
                .orElse(this);
    }

    public byte[] encode() {
        BinaryWriter out = new BinaryWriter().putVarint(all.size());
        for (Erasure each : all) {
            out.putBytes(each.keys.from())
                    .putBytes(Objects.requireNonNullElse(each.keys.to(), new byte[0]))
                    .putVarint(each.revision)
                    .putVarint(each.millis);
        }
        return out.toBytes();
    }

    /** Reads the result of {@link #encode}, or throws an {@link IllegalStateException}. */
    public static Erasures decode(byte[] encoded) {
        BinaryReader in = new BinaryReader(encoded, "erasures");
        List<Erasure> all = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            byte[] from = in.getBytes();
            byte[] to = in.getBytes();
            all.add(new Erasure(new KeyRange(from, to.length == 0 ? null : to), in.getVarint(), in.getVarint()));
        }
        in.requireEnd();
        return new Erasures(List.copyOf(all));
    }
}
