package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ClockDoubt;
import dev.paxoskv.node.statemachine.KeptView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Relates the revisions of a {@link History} to their times, also those that the store has compacted. */
public record HistoryTimes(History history) {
    private static final KeyRange ALL = new KeyRange(new byte[0], null);

    /** Returns when and by whom a revision was made, or throws a {@link MissingHistoryException}. */
    public Origin originOf(long revision) {
        List<Segment> segments = history.segments(revision - 1, revision);
        if (segments.isEmpty() && revision < history.oldest()) {
            throw new MissingHistoryException(revision);
        }
        List<Origin> found = new ArrayList<>();
        for (Segment segment : segments) {
            segment.scan(ALL, change -> {
                found.add(change.origin());
                return false;
            });
        }
        return history.shown(found.isEmpty() ? history.storedOrigin(revision) : found.getFirst());
    }

    /** Returns the revision of a time that is too early for the store; empty if it is too early here too. */
    public Optional<RevisionTimes.Lookup> at(long millis) {
        long earlier = 0; // the last revision that is known to be before that time
        for (Segment segment : history.recorded(0, history.view().revision())) {
            Span span = segment.span();
            if (span.endMillis() >= millis) {
                boolean isKnown = span.after() == earlier || span.startMillis() < millis;
                return isKnown ? Optional.of(unlessInDoubt(before(segment, millis), millis)) : Optional.empty();
            }
            earlier = span.endMillis() == 0 ? 0 : span.last();
        }
        return unrecordedAt(millis, earlier);
    }

    /** The member has the exact times of the revisions that no segment has yet. */
    private Optional<RevisionTimes.Lookup> unrecordedAt(long millis, long earlier) {
        KeptView kept = history.kept();
        long low = Math.max(earlier, kept.released().orElse(Long.MAX_VALUE));
        long high = history.view().revision();
        if (low > high || (low != earlier && !isBefore(Math.max(2, low), millis))) {
            return Optional.empty();
        }
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (isBefore(middle, millis)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return Optional.of(unlessInDoubt(low, millis));
    }

    private boolean isBefore(long revision, long millis) {
        long written = history.kept().millisOf(revision);
        return written != 0 && written < millis;
    }

    private static long before(Segment segment, long millis) {
        long[] found = {segment.span().last()};
        segment.scan(ALL, change -> {
            if (change.origin().millis() >= millis) {
                found[0] = Math.min(found[0], change.revision() - 1);
            }
            return true;
        });
        return found[0];
    }

    private RevisionTimes.Lookup unlessInDoubt(long revision, long millis) {
        return Stream.concat(
                        history.spans().stream().map(Span::doubt),
                        Stream.of(history.kept().doubt()))
                .filter(doubt -> doubt.contains(millis))
                .findFirst()
                .<RevisionTimes.Lookup>map(
                        doubt -> new RevisionTimes.Uncertain(lastBefore(doubt), doubt.fromMillis(), doubt.toMillis()))
                .orElseGet(() -> new RevisionTimes.Found(revision));
    }

    private long lastBefore(ClockDoubt doubt) {
        return history.segments(0, history.boundary()).stream()
                .filter(segment -> segment.span().endMillis() > doubt.fromMillis())
                .findFirst()
                .map(segment -> before(segment, doubt.fromMillis() + 1))
                .orElseGet(history::boundary);
    }

    /** Returns the earliest whole second that leads to a state of the history; empty if that is unknown. */
    public OptionalLong start() {
        long oldest = history.oldest();
        long millis = history.segments(oldest, history.boundary()).stream()
                .mapToLong(segment -> segment.span().startMillis())
                .findFirst()
                .orElseGet(() -> history.storedOrigin(Math.max(2, oldest)).millis()); // no write has made revision 1
        // the state at the start of that second is older, and may be unknown
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis / 1000 * 1000 + 1000);
    }
}
