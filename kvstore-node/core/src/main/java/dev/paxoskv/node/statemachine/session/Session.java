package dev.paxoskv.node.statemachine.session;

import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.ReplySize;
import org.jspecify.annotations.Nullable;

/**
 * The session of a process: the replies of its commands from the low-water mark on, by sequence. They are in a ring buffer,
 * which is never smaller than the window of sequences.
 */
public final class Session {

    private static final int FIRST_PLACES = 64;

    private final long id;
    private final long memberId;
    private final long incarnation;
    private long lowWaterMark;
    private @Nullable Reply[] ring = new @Nullable Reply[FIRST_PLACES];
    private int kept;
    private long keptBytes;

    public Session(long id, long memberId, long incarnation) {
        this.id = id;
        this.memberId = memberId;
        this.incarnation = incarnation;
    }

    long id() {
        return id;
    }

    long memberId() {
        return memberId;
    }

    long incarnation() {
        return incarnation;
    }

    /** The lowest sequence without an acknowledged reply. */
    public long lowWaterMark() {
        return lowWaterMark;
    }

    /** The number of kept replies. */
    public int kept() {
        return kept;
    }

    public long keptBytes() {
        return keptBytes;
    }

    /**
     * Returns the reply of a command; null if no command with this sequence was applied. The sequence must not be below the
     * low-water mark.
     */
    public @Nullable Reply reply(long sequence) {
        return sequence - lowWaterMark >= ring.length ? null : ring[place(sequence)];
    }

    /** Keeps the reply of a sequence, which must not be below the low-water mark or have a reply. */
    public void keep(long sequence, Reply reply) {
        while (sequence - lowWaterMark >= ring.length) {
            grow();
        }
        ring[place(sequence)] = reply;
        kept++;
        keptBytes += ReplySize.of(reply);
    }

    /** Removes the replies below a new low-water mark; a lower one than the current one changes nothing. */
    public void raiseLowWaterMark(long newMark) {
        if (newMark <= lowWaterMark) {
            return;
        }
        long end = Math.min(newMark, lowWaterMark + ring.length);
        for (long sequence = lowWaterMark; sequence < end && kept > 0; sequence++) {
            drop(place(sequence));
        }
        lowWaterMark = newMark;
    }

    private void drop(int place) {
        Reply reply = ring[place];
        if (reply != null) {
            ring[place] = null;
            kept--;
            keptBytes -= ReplySize.of(reply);
            assert kept > 0 || keptBytes == 0 : "a session without replies counts " + keptBytes + " bytes";
        }
    }

    private void grow() {
        @Nullable Reply[] old = ring;
        ring = new @Nullable Reply[old.length * 2];
        for (long sequence = lowWaterMark; sequence < lowWaterMark + old.length; sequence++) {
            ring[place(sequence)] = old[(int) (sequence & (old.length - 1))];
        }
    }

    private int place(long sequence) {
        return (int) (sequence & (ring.length - 1));
    }
}
