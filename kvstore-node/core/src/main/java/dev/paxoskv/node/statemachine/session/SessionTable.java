package dev.paxoskv.node.statemachine.session;

import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Outcome.Reason;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The sessions whose commands can be applied, at most one for each member (rule "exactly once" in the protocol
 * documentation).
 *
 * <p>A member's incarnation grows with every process start. Its next session replaces the previous one, whose commands are
 * rejected from then on. A delayed open has a lower incarnation and is rejected too. When a member is removed from the
 * cluster, its session ends, and the table remembers the member. Otherwise a delayed copy of its open could create a new
 * session, in which its old commands take effect a second time. Sessions never end by time.
 */
public final class SessionTable {

    private final Limits limits;
    private final TreeMap<Long, Session> byMember = new TreeMap<>();
    private final TreeSet<Long> removed = new TreeSet<>();
    private long epoch;

    /** Only for look-ups, because its iteration order is undefined. */
    private final Map<Long, Session> byId = new HashMap<>();

    public SessionTable(Limits limits) {
        this.limits = limits;
    }

    /** Returns the session with an id; null if there is none. */
    public @Nullable Session find(long id) {
        return byId.get(id);
    }

    /** All sessions, by member id. */
    Collection<Session> all() {
        return byMember.values();
    }

    /** Returns the incarnation of a member's session; 0 if it has none. */
    public long incarnation(long memberId) {
        Session session = byMember.get(memberId);
        return session == null ? 0 : session.incarnation();
    }

    /** Restores a stored session. */
    public void restore(Session session) {
        byMember.put(session.memberId(), session);
        byId.put(session.id(), session);
    }

    /** The epoch of the last configuration in the log; 0 before the first. */
    public long epoch() {
        return epoch;
    }

    /** The removed members that the table remembers, ascending. */
    Collection<Long> removed() {
        return removed;
    }

    /** Sets the removed members from this epoch on, and ends their sessions. */
    public void reconfigured(long newEpoch, Collection<Long> members) {
        epoch = newEpoch;
        removed.clear();
        removed.addAll(members);
        for (long member : members) {
            Session session = byMember.remove(member);
            if (session != null) {
                byId.remove(session.id());
            }
        }
    }

    /** Returns whether exactly this session is open. */
    public boolean isOpen(long id, OpenSession open) {
        Session session = byId.get(id);
        return session != null && session.memberId() == open.memberId() && session.incarnation() == open.incarnation();
    }

    /** Opens a session. Returns the reason for a rejection, or null if it was opened. */
    public @Nullable Reason open(long id, OpenSession open) {
        if (removed.contains(open.memberId())) {
            return Reason.MEMBER_REMOVED;
        }
        Session present = byMember.get(open.memberId());
        boolean stale = present != null && open.incarnation() <= present.incarnation();
        if (stale || byId.containsKey(id)) {
            return Reason.STALE_INCARNATION;
        }
        if (present == null && byMember.size() >= limits.maxSessions()) {
            return Reason.TOO_MANY_SESSIONS;
        }
        if (present != null) {
            byId.remove(present.id());
        }
        restore(new Session(id, open.memberId(), open.incarnation()));
        return null;
    }
}
