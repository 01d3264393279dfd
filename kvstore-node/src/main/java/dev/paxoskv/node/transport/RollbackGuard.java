package dev.paxoskv.node.transport;

import dev.paxoskv.node.paxos.formation.JournalHistory;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.Mark;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** The {@link JournalHistory} of this process, with marks in their wire form. Thread-safe; never waits for the disk. */
public final class RollbackGuard {
    private static final Logger LOG = Logger.getLogger(RollbackGuard.class);

    private final long process = new SecureRandom().nextLong() | 1;
    private final LocalMember self;
    private final LongSupplier journalEnd;
    private final JournalHistory history;
    private final Runnable onRollback;
    private volatile boolean rolledBack;

    /**
     * Continues the history of a directory. Call it before the replica starts.
     *
     * @param journalEnd the durable end of the journal
     * @param onRollback asks for the state to be saved soon; must not block
     */
    RollbackGuard(LocalMember self, JournalHistory.State saved, LongSupplier journalEnd, Runnable onRollback) {
        this.self = self;
        this.journalEnd = journalEnd;
        this.onRollback = onRollback;
        history = new JournalHistory(self.member(), saved, process, journalEnd.getAsLong());
        rolledBack = history.isRolledBack();
        if (rolledBack) {
            LOG.error(explain(self.member()));
        }
    }

    /** Says why a member stays out, in the same words on both sides. */
    static String explain(MemberId member) {
        return "the data directory of member " + member
                + " was rolled back: it lacks data that the member had on disk, so it must not vote. Start the node with"
                + " its newest directory. If that is lost, run 'paxoskv member remove " + member
                + "', start the node with an empty directory, and add it with 'paxoskv member add'";
    }

    /** The random id of this process; never 0. */
    long process() {
        return process;
    }

    boolean isRolledBack() {
        return rolledBack;
    }

    /** Returns this member's mark, which covers every promise and vote that was passed to the transport before. */
    synchronized Mark own() {
        return encode(history.own(journalEnd.getAsLong()));
    }

    synchronized List<Mark> marksOf(MemberId member) {
        return history.marksOf(member).stream().map(RollbackGuard::encode).toList();
    }

    /** Returns the marks of all members, including this one. */
    synchronized List<Mark> all() {
        return Stream.concat(Stream.of(own()), history.marks().stream().map(RollbackGuard::encode))
                .toList();
    }

    /** Receives marks from a peer that is known to be a member. */
    synchronized void heard(List<Mark> marks) {
        for (Mark mark : marks) {
            history.heard(decode(mark), journalEnd.getAsLong());
        }
        if (history.isRolledBack() && !rolledBack) {
            rolledBack = true;
            onRollback.run();
            LOG.error(explain(self.member()));
        }
    }

    /** Receives marks from a peer that may be a copy, whose own marks would count against the original. */
    void checkOwn(List<Mark> marks) {
        heard(marks.stream()
                .filter(mark -> mark.getMember() == self.member().value())
                .toList());
    }

    synchronized void removed(Collection<MemberId> members) {
        history.removed(members);
    }

    synchronized JournalHistory.State state() {
        return history.state();
    }

    synchronized void saved() {
        history.saved();
    }

    static Mark encode(JournalMark mark) {
        return Mark.newBuilder()
                .setMember(mark.member().value())
                .setPosition(mark.position())
                .setWriter(mark.writer())
                .build();
    }

    static JournalMark decode(Mark mark) {
        return new JournalMark(new MemberId(mark.getMember()), mark.getPosition(), mark.getWriter());
    }
}
