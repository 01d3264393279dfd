package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.data.codec.StandingCodec;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.node.paxos.standing.ContentComparison;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.Frame;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.Instance;
import dev.paxoskv.peer.v1.Mark;
import dev.paxoskv.peer.v1.PeerMessage.StateDigest;
import dev.paxoskv.peer.v1.Probe;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The {@link Standing} of this process for all threads, with evidence in its wire form. Never waits for the disk. */
public final class SharedStanding {
    private final long process = new SecureRandom().nextLong() | 1;
    private final MemberId self;
    private final LongSupplier journalEnd;
    private final Standing standing;
    private Consumer<Verdict> listeners = _ -> {};
    private volatile Verdict verdict;
    private volatile boolean rolledBack;
    private volatile boolean replaced;

    /**
     * Continues with the evidence of a directory. Call it before the replica starts.
     *
     * @param journalEnd the durable end of the journal
     */
    SharedStanding(MemberId self, Standing.State saved, LongSupplier journalEnd) {
        this.self = self;
        this.journalEnd = journalEnd;
        standing = new Standing(self, saved, process, journalEnd.getAsLong());
        verdict = standing.verdict();
        rolledBack = standing.journal().isRolledBack();
    }

    /** Passes the verdict to a listener, now and after each change. It runs under the lock, and must not block. */
    public synchronized void follow(Consumer<Verdict> listener) {
        listeners = listeners.andThen(listener);
        listener.accept(verdict);
    }

    /** Adds evidence. The listeners know the new verdict when this returns. */
    public synchronized void report(Consumer<Standing> evidence) {
        evidence.accept(standing);
        rolledBack = standing.journal().isRolledBack();
        replaced = standing.isReplaced();
        Verdict now = standing.verdict();
        if (!now.equals(verdict)) {
            verdict = now;
            listeners.accept(now);
        }
    }

    /** Asks a question that changes nothing. */
    public synchronized <T> T get(Function<Standing, T> question) {
        return question.apply(standing);
    }

    public Verdict verdict() {
        return verdict;
    }

    /** The random id of this process; never 0. */
    long process() {
        return process;
    }

    boolean isRolledBack() {
        return rolledBack;
    }

    /** Returns why this node exchanges no messages with a member; empty if it does. */
    Optional<Admission.Denied> separationFrom(MemberId member) {
        if (rolledBack) {
            return Optional.of(
                    new Admission.Denied(ConnectReply.Reason.REASON_ROLLED_BACK, Advice.factOfRollback(self)));
        }
        if (replaced) {
            return Optional.of(new Admission.Denied(ConnectReply.Reason.REASON_NOT_READY, Advice.withholdsVotes(self)));
        }
        Optional<ContentComparison.Hash> ofMajority = outvotedBy();
        if (ofMajority.isPresent()) {
            return Optional.of(new Admission.Denied(
                    ConnectReply.Reason.REASON_DIVERGED,
                    Advice.factOfWrongContent(self, ofMajority.get().revision())));
        }
        return verdict.differing().contains(member)
                ? Optional.of(new Admission.Denied(
                        ConnectReply.Reason.REASON_DIVERGED, Advice.difference(member, List.of(self))))
                : Optional.empty();
    }

    /** See {@link ContentComparison#outvotedBy}. Takes no lock while the data is trusted. */
    Optional<ContentComparison.Hash> outvotedBy() {
        return verdict.isDisputed() ? get(now -> now.content().outvotedBy()) : Optional.empty();
    }

    /** Begins a probe with this member's part in the comparison of the stored data. */
    synchronized Probe.Builder newProbe() {
        Probe.Builder probe = Probe.newBuilder()
                .setContentRound(StandingCodec.encode(standing.rounds().progress()));
        standing.content().own().map(StandingCodec::encode).ifPresent(probe::setContentHash);
        return probe;
    }

    /** Receives that part from a process that is known to be the member. */
    void probedBy(MemberId member, Probe probe) {
        report(now -> {
            now.rounds().heard(member, probe.hasContentRound() ? StandingCodec.decode(probe.getContentRound()) : null);
            now.content().heard(member, probe.hasContentHash() ? StandingCodec.decode(probe.getContentHash()) : null);
        });
    }

    /** Adds the newest digest, and a mark that covers every promise and vote that was passed to the transport before. */
    synchronized Frame.Builder stamp(Frame.Builder frame) {
        return frame.setMark(StandingCodec.encode(ownMark()))
                .setDigest(StandingCodec.encode(standing.comparison().newest()));
    }

    private JournalMark ownMark() {
        return standing.journal().own(journalEnd.getAsLong());
    }

    synchronized List<Mark> marksOf(MemberId member) {
        return standing.journal().marksOf(member).stream()
                .map(StandingCodec::encode)
                .toList();
    }

    /** Returns the marks of all members, including this one. */
    synchronized List<Mark> marks() {
        return Stream.concat(Stream.of(ownMark()), standing.journal().marks().stream())
                .map(StandingCodec::encode)
                .toList();
    }

    synchronized List<StateDigest> digestsFor(MemberId member) {
        return standing.comparison().offer(member).stream()
                .map(StandingCodec::encode)
                .toList();
    }

    /** Receives the evidence of an open stream from a process that is known to be the member. */
    void heard(MemberId member, List<Mark> marks, List<StateDigest> digests) {
        report(_ -> take(member, marks, digests));
    }

    /** The same for a handshake, in which only the marks of this member count. */
    void met(MemberId member, Instance peer) {
        heard(
                member,
                peer.getMarksList().stream()
                        .filter(mark -> mark.getMember() == self.value())
                        .toList(),
                peer.getDigestsList());
    }

    /** See {@link Standing#testified}. */
    void testified(Handshake hello, Introduction own, Introduction answer) {
        List<JournalMark> marks = hello.getInstance().getMarksList().stream()
                .map(StandingCodec::decode)
                .toList();
        if (answer.member().value() == hello.getFromMember()) {
            report(now -> now.testified(own, hello.getPeerAddress(), answer, marks, journalEnd.getAsLong()));
        }
    }

    private void take(MemberId member, List<Mark> marks, List<StateDigest> digests) {
        marks.forEach(mark -> standing.journal().heard(StandingCodec.decode(mark), journalEnd.getAsLong()));
        standing.comparison().heard(member, StandingCodec.decode(digests));
    }

    /** Whether the handshake of a stranger would be evidence against this node, if it were believed. */
    synchronized boolean isContradictedBy(Instance stranger) {
        return stranger.getMarksList().stream()
                        .anyMatch(mark -> standing.journal().lacks(StandingCodec.decode(mark), journalEnd.getAsLong()))
                || standing.comparison().contradicts(StandingCodec.decode(stranger.getDigestsList()));
    }
}
