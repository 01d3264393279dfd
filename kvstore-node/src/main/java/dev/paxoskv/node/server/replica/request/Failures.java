package dev.paxoskv.node.server.replica.request;

import dev.paxoskv.node.paxos.session.SessionEffect.Failure;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;

/** The messages of failed requests. */
public final class Failures {
    /** Why a member with damaged data serves no reads and writes. */
    public static final String REPAIRING = "this member is repairing its damaged data from another member";

    /** Why a member serves no linearizable requests after a start or a snapshot. */
    public static final String LOADING = "this member is loading its data";

    /** The message of a member that needs truncated log entries, and so serves no linearizable requests. */
    public static final String LAGGING = "this member is lagging and copies the state of another member";

    /** Why a member with a hung disk serves no linearizable requests when it cannot follow the other members. */
    public static final String HUNG_DISK = "the disk of this member does not respond";

    /** Why a member is not ready that has applied nothing for a second, while others have. */
    public static final String STANDSTILL = "the state of this member stands still behind that of the others";

    private Failures() {}

    public static RequestException notDone(Failure failure) {
        return switch (failure) {
            case NO_LEADER ->
                new RequestException(
                        Kind.NO_LEADER,
                        "no leader was reached in time, so nothing was done; a majority of the members must be running"
                                + " and connected. Retry, here or at another node");
            case CATCHING_UP -> notServing("this member is still catching up with the log");
            case SENT_BACK -> notServing("this member cannot make progress at the moment");
            case REMOVED -> notServing("this member was removed from its cluster");
            case OVERLOADED -> overloaded();
        };
    }

    public static RequestException noLeader() {
        return notDone(Failure.NO_LEADER);
    }

    public static RequestException sentBack() {
        return notDone(Failure.SENT_BACK);
    }

    public static RequestException overloaded() {
        return Limit.LOG_QUEUE.rejection();
    }

    public static RequestException unknown() {
        return new RequestException(
                Kind.UNKNOWN,
                "the request timed out: a write may have taken effect, or may still do so. Retry it only with a"
                        + " condition on the revision of its key");
    }

    public static RequestException notServing(String state) {
        return new RequestException(
                Kind.NOT_SERVING, "nothing was done, because " + state + ". Retry, or use another node");
    }

    /** The answer of a node that is out. */
    public static RequestException excluded(String reason) {
        return new RequestException(Kind.NOT_SERVING, reason + "; nothing was done");
    }
}
