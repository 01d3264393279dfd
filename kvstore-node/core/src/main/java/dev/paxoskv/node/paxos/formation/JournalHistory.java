package dev.paxoskv.node.paxos.formation;

import static dev.paxoskv.node.paxos.formation.JournalMark.UNKNOWN_WRITER;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects a data directory that was rolled back (protocol, "Copies and rollbacks").
 *
 * <p>Members tell each other how far their journals are durable, and pass these marks on. A member that hears a mark which
 * its own journal lacks has lost promises or votes. Only that member compares, so a late message raises no alarm. It knows
 * which process wrote each part of its journal, so a journal that has grown again since the rollback still differs.
 *
 * <p>Losing the saved state loses evidence, but never raises an alarm. The state is saved in the background, so a crash
 * loses about its last second, or up to a minute on a slow disk. A full volume saves none. Not thread-safe.
 */
public final class JournalHistory {
    private static final int MAX_WRITERS = 256;

    /** Marks of several writers are kept, so that those from after a rollback do not replace the evidence. */
    private static final int MARKS_PER_MEMBER = 4;

    private final MemberId self;
    private final NavigableMap<Long, Long> writers = new TreeMap<>();
    private final Map<MemberId, List<JournalMark>> marks = new TreeMap<>();
    private List<MemberId> removed = List.of();
    private boolean writersAreDurable;
    private boolean rolledBack;

    /**
     * What outlives a process.
     *
     * @param writers the processes that wrote this member's journal, by the position at which each began
     * @param marks the marks of the other members
     * @param rolledBack whether this directory is known to be rolled back
     */
    public record State(SortedMap<Long, Long> writers, List<JournalMark> marks, boolean rolledBack) {

        /** The state of a directory that has saved none. */
        public static State empty() {
            return new State(new TreeMap<>(), List.of(), false);
        }
    }

    /**
     * Continues a history.
     *
     * @param process the random id of this process
     * @param journalEnd the end of the journal before this process promises or accepts anything
     */
    public JournalHistory(MemberId self, State saved, long process, long journalEnd) {
        this.self = self;
        rolledBack = saved.rolledBack();
        saved.marks().forEach(this::remember);
        // replaces a process that wrote nothing, so that restarts alone push no writer out
        writers.putAll(saved.writers().headMap(journalEnd));
        writers.put(journalEnd, process);
        while (writers.size() > MAX_WRITERS) {
            writers.pollFirstEntry();
        }
    }

    /** Returns the state to save. */
    public State state() {
        return new State(new TreeMap<>(writers), marks(), rolledBack);
    }

    /** A {@link #state} of this process is durable. */
    public void saved() {
        writersAreDurable = true;
    }

    /** Returns this member's mark. It names no writer that a crash could make this member forget. */
    public JournalMark own(long journalEnd) {
        return new JournalMark(self, journalEnd, writersAreDurable ? writerBefore(journalEnd) : UNKNOWN_WRITER);
    }

    /** Returns the marks of all other members. */
    public List<JournalMark> marks() {
        return marks.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the marks of another member. */
    public List<JournalMark> marksOf(MemberId member) {
        return List.copyOf(marks.getOrDefault(member, List.of()));
    }

    /**
     * Checks a mark of this member, or remembers that of another one.
     *
     * @param journalEnd the durable end of this member's journal, read after the mark arrived
     */
    public void heard(JournalMark mark, long journalEnd) {
        if (!mark.member().equals(self)) {
            remember(mark);
        } else if (lacks(mark, journalEnd)) {
            rolledBack = true;
        }
    }

    /** Whether a mark of this member would show a rollback, if it were believed. */
    public boolean lacks(JournalMark mark, long journalEnd) {
        return mark.member().equals(self) && (mark.position() > journalEnd || hasOtherWriter(mark));
    }

    /** Whether this member has lost durable data, so that it must never take part again. */
    public boolean isRolledBack() {
        return rolledBack;
    }

    /** Sets the members that were removed from the cluster, and drops their marks. */
    public void removed(Collection<MemberId> members) {
        removed = List.copyOf(members);
        removed.forEach(marks::remove);
    }

    private boolean hasOtherWriter(JournalMark mark) {
        long writer = writerBefore(mark.position());
        return writer != UNKNOWN_WRITER && mark.writer() != UNKNOWN_WRITER && writer != mark.writer();
    }

    private long writerBefore(long position) {
        Map.Entry<Long, Long> began = writers.lowerEntry(position);
        return began == null ? UNKNOWN_WRITER : began.getValue();
    }

    private void remember(JournalMark mark) {
        if (!marks.containsKey(mark.member())
                && (marks.size() >= 2 * Configuration.MAX_MEMBERS || removed.contains(mark.member()))) {
            return;
        }
        List<JournalMark> known = marks.computeIfAbsent(mark.member(), _ -> new ArrayList<>());
        for (JournalMark each : known) {
            if (each.writer() == mark.writer() && each.position() >= mark.position()) {
                return;
            }
        }
        known.removeIf(each -> each.writer() == mark.writer());
        known.add(mark);
        if (known.size() > MARKS_PER_MEMBER) {
            known.sort(Comparator.comparingLong(JournalMark::position));
            known.removeFirst();
        }
    }
}
