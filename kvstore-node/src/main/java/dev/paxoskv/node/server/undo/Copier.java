package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.data.undo.ErasureFile;
import dev.paxoskv.node.data.undo.NewSegments;
import dev.paxoskv.node.data.undo.SegmentFile;
import dev.paxoskv.node.data.undo.UndoFiles;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.undo.Erasures;
import dev.paxoskv.node.undo.Span;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Fills the gaps in a member's history with the segments of the others, the newest first. It asks them in rounds, which also
 * spread the erasures. One thread takes the steps.
 */
final class Copier {
    private static final Logger LOG = Logger.getLogger(Copier.class);

    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The pause while a member does not answer, or a client waits for older changes. */
    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(1);

    private final UndoFiles files;
    private final NewSegments segments;
    private final ErasureFile erasures;
    private final Surroundings around;

    /** The members that this round has not finished. */
    private final Deque<MemberId> round = new ArrayDeque<>();

    /** The first of them has no more to offer from this revision on. */
    private long before;

    private long roundNanos;
    private boolean isSatisfied;
    private volatile boolean isUrgent = true;
    private volatile boolean wantsMore = true;
    private volatile boolean isBehind = true;

    Copier(UndoFiles files, NewSegments segments, ErasureFile erasures, Surroundings around) {
        this.files = files;
        this.segments = segments;
        this.erasures = erasures;
        this.around = around;
        roundNanos = around.nanoTime().getAsLong() - INTERVAL.toNanos();
    }

    /** Whether it would copy older changes: false if the last round has met some that it could not keep. Thread-safe. */
    boolean wantsMore() {
        return wantsMore;
    }

    /** Whether it is copying, or has not asked the others yet. Thread-safe. */
    boolean isBehind() {
        return isBehind;
    }

    /** Lets the next round begin soon. Thread-safe. */
    void hurry() {
        isUrgent = true;
    }

    /**
     * Copies at most one segment, and returns whether the round goes on.
     *
     * @param boundary the store has the changes after this revision
     * @param isWanted whether there is time and space for a segment
     */
    boolean step(long boundary, Predicate<SegmentFile> isWanted) {
        if (round.isEmpty() && !beginRound()) {
            return false;
        }
        before = Span.startOf(files.spans(), Math.min(before, boundary));
        if (!copyNext(round.getFirst(), isWanted)) {
            round.removeFirst();
            before = Long.MAX_VALUE;
        }
        if (round.isEmpty()) {
            wantsMore = !isSatisfied;
            isBehind = false;
        }
        return !round.isEmpty();
    }

    private boolean beginRound() {
        long now = around.nanoTime().getAsLong();
        if (now - roundNanos < (isUrgent ? SHORT_INTERVAL : INTERVAL).toNanos()) {
            return false;
        }
        roundNanos = now;
        isUrgent = false;
        isSatisfied = false;
        before = Long.MAX_VALUE;
        around.others().forEach(member -> round.add(member.id()));
        isBehind = isBehind && !round.isEmpty();
        return !round.isEmpty();
    }

    /** Returns whether the member may have more. */
    private boolean copyNext(MemberId member, Predicate<SegmentFile> isWanted) {
        Messages.Answer offer = ask(member, new Messages.Question(erasures.known(), before));
        SegmentFile file = offer == null ? null : SegmentFile.of(offer.bytes()).orElse(null);
        if (file == null || file.cluster() != files.cluster() || file.span().after() >= before) {
            return false;
        }
        boolean isNew = Span.endOf(files.spans(), file.span().after())
                < Math.min(before, file.span().last());
        if (isNew && !isWanted.test(file)) {
            isSatisfied = true;
            return false;
        }
        before = file.span().after();
        try {
            if (isNew) {
                isBehind = true;
                segments.copy(file, position -> read(member, file, position));
            }
        } catch (IOException e) {
            LOG.infof(
                    "cannot copy the undo history of revisions %d to %d from member %s: %s",
                    before + 1, file.span().last(), member, Causes.of(e));
            isSatisfied = true;
        }
        return true;
    }

    private byte[] read(MemberId member, SegmentFile file, long position) throws IOException {
        Messages.Answer part = ask(member, new Messages.Question(Erasures.NONE, 0, file.id(), position));
        if (part == null || part.bytes().length == 0) {
            throw new IOException(part == null ? "it does not answer" : "it cannot read the file");
        }
        return part.bytes();
    }

    private Messages.@Nullable Answer ask(MemberId member, Messages.Question question) {
        PeerReports.Answer reply = around.peers().ask(member, question.encode()).join();
        if (reply instanceof PeerReports.Report(byte[] bytes)) {
            Messages.Answer answer = Messages.Answer.decode(bytes);
            erasures.add(answer.erasures());
            return answer;
        }
        if (reply instanceof PeerReports.Unreachable) {
            hurry();
        }
        return null;
    }
}
