package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.MemberWire;

/** The requests for the state of a cluster, and for its members. */
public final class ClusterCalls {
    private static final String CLUSTER = "/api/v1/cluster";
    private static final String MEMBERS = CLUSTER + "/members";

    /** What one node knows. */
    public static final Call VIEW = Call.get(CLUSTER);

    /** A linearizable read, which a member that was removed cannot answer. */
    public static final Call CONFIRMED_VIEW = VIEW.flag("confirmed", true);

    public static final Call CONFIRMED_MEMBERS = Call.get(MEMBERS).flag("confirmed", true);
    public static final Call STATUS = Call.get(CLUSTER + "/status");
    public static final Call NODE_STATUS = Call.get("/api/v1/admin/status");
    public static final Call FOLLOW = Call.get("/api/v1/admin/follow");
    public static final Call NODE_READY = Call.get("/q/health/ready");
    public static final Call LOAD = Call.get("/api/v1/usage");
    public static final Call SIZES = Call.get("/api/v1/usage/sizes");
    public static final Call HELD_LEASES = Call.get("/api/v1/usage/leases");
    public static final Call HELD_LOCKS = Call.get("/api/v1/locks");

    private ClusterCalls() {}

    public static Call timeline(long seconds) {
        return Call.get(CLUSTER + "/timeline").with("seconds", seconds);
    }

    public static Call bootstrap(String clusterId, String memberId) {
        return Call.write("POST", "/api/v1/admin/bootstrap").json(new AdminWire.Bootstrap(clusterId, memberId));
    }

    public static Call addLearner(MemberWire.NewMember member) {
        return Call.write("POST", MEMBERS).json(member);
    }

    public static Call promote(String memberId) {
        return Call.write("POST", member(memberId) + "/promote");
    }

    public static Call demote(String memberId) {
        return Call.write("POST", member(memberId) + "/demote");
    }

    public static Call update(String memberId, MemberWire.Update update, boolean force) {
        return Call.write("PATCH", member(memberId)).flag("force", force).json(update);
    }

    public static Call remove(String memberId) {
        return Call.write("DELETE", member(memberId));
    }

    /** Lets a change of the members fail if another one came first. */
    public static Call inEpoch(long expected, Call change) {
        return change.with("expected_epoch", expected);
    }

    public static Call transferLeadership(String memberId) {
        return Call.write("PUT", CLUSTER + "/leader").json(new MemberWire.Transfer(memberId));
    }

    public static Call place(AdminWire.Place place) {
        return Call.write("PATCH", "/api/v1/admin/placement").json(place);
    }

    private static String member(String id) {
        return MEMBERS + "/" + Call.escape(id);
    }
}
