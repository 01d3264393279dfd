package dev.paxoskv.node.simulation.clients;

import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One request of a client, as the client sees it. */
public final class Call {

    /** The kind of a request. */
    public enum Kind {
        WRITE,
        READ,
        STALE_READ
    }

    /** The outcome of a request. */
    public enum End {
        /** There is no answer yet, or never will be: the request may take effect at any time after its start. */
        OPEN,
        /** The client has an answer. */
        ANSWERED,
        /** It had no effect and never will. */
        NOTHING
    }

    public final long number;
    public final Kind kind;
    public final String key;
    public final @Nullable ClientWrite write;
    public final long started;
    public long ended = Long.MAX_VALUE;
    public End end = End.OPEN;
    public long revision;
    public boolean succeeded;

    public @Nullable String seen;

    private Call(long number, Kind kind, String key, @Nullable ClientWrite write, long started) {
        this.number = number;
        this.kind = kind;
        this.key = key;
        this.write = write;
        this.started = started;
    }

    static Call writing(long number, ClientWrite write, long started) {
        return new Call(number, Kind.WRITE, write.key(), write, started);
    }

    static Call reading(long number, boolean stale, String key, long started) {
        return new Call(number, stale ? Kind.STALE_READ : Kind.READ, key, null, started);
    }

    public ClientWrite requireWrite() {
        return Objects.requireNonNull(write);
    }

    /** The write, if it succeeded; null for every other call. */
    public @Nullable ClientWrite acknowledged() {
        return end == End.ANSWERED && succeeded ? write : null;
    }

    /** The revision in the answer. */
    public long revision() {
        return revision;
    }

    /** The client's number for this request. */
    public long number() {
        return number;
    }

    @Override
    public String toString() {
        String what = kind == Kind.WRITE ? String.valueOf(write) : kind + "[" + key + "]";
        String result = switch (end) {
            case OPEN -> "open";
            case NOTHING -> "nothing";
            case ANSWERED -> kind == Kind.WRITE ? (succeeded ? "ok" : "rejected") : String.valueOf(seen);
        };
        return "#" + number + " " + what + " from " + started + " to " + (ended == Long.MAX_VALUE ? "?" : ended) + ": "
                + result + " at revision " + revision;
    }
}
