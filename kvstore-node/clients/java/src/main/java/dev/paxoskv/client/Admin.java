package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.MemberWire;
import dev.paxoskv.client.model.AddedMember;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.ClusterChange;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.client.model.QuotaInfo;
import java.util.List;

/**
 * Members, the leader, compaction and quotas. Thread-safe.
 *
 * <p>A change of the members names the {@link MemberList#configEpoch} that it is based on, and fails with the code
 * {@code epoch_mismatch} if there is a newer one. It is therefore made at most once, also if you repeat it.
 */
public final class Admin {
    private static final String CLUSTER = "/api/v1/cluster";
    private static final String MEMBERS = CLUSTER + "/members";
    private static final String QUOTAS = "/api/v1/admin/quotas";

    private final RestClient rest;

    Admin(RestClient rest) {
        this.rest = rest;
    }

    /** Returns what one node knows about the cluster. Needs no quorum. */
    public Cluster cluster() {
        return rest.send(Call.get(CLUSTER), Cluster.class);
    }

    /** Returns the members, as a quorum confirms them. */
    public MemberList members() {
        return rest.send(Call.get(MEMBERS).flag("confirmed", true), MemberList.class);
    }

    /** Adds the running node with this peer address as a learner. */
    public AddedMember addLearner(String peerAddress, long expectedEpoch) {
        return rest.send(
                change("POST", "", expectedEpoch).json(new MemberWire.NewMember("", "", peerAddress, "", "", "")),
                AddedMember.class);
    }

    /** Turns a learner that has caught up into a voter. */
    public ClusterChange promote(String memberId, long expectedEpoch) {
        return rest.send(change("POST", Arguments.segment(memberId) + "/promote", expectedEpoch), ClusterChange.class);
    }

    /** Removes a member permanently. */
    public ClusterChange remove(String memberId, long expectedEpoch) {
        return rest.send(change("DELETE", Arguments.segment(memberId), expectedEpoch), ClusterChange.class);
    }

    private static Call change(String method, String path, long expectedEpoch) {
        return Call.write(method, MEMBERS + path).with("expected_epoch", expectedEpoch);
    }

    /** Makes a voter the leader. */
    public void transferLeadership(String memberId) {
        rest.send(Call.write("PUT", CLUSTER + "/leader").json(new MemberWire.Transfer(Arguments.name(memberId))));
    }

    /** Removes the history before this revision. */
    public void compact(long revision) {
        rest.send(Call.write("POST", "/api/v1/admin/compactions").json(new AdminWire.Compaction(revision)));
    }

    public List<QuotaInfo> quotas() {
        return rest.send(Call.get(QUOTAS), AdminWire.QuotaList.class).quotas();
    }

    /** Limits the keys with a prefix. One of the limits can be 0 for none. */
    public void setQuota(Bytes prefix, long maxKeys, long maxBytes) {
        rest.send(Call.write("PUT", QUOTAS)
                .with("prefix", prefix)
                .with("max_keys", maxKeys == 0 ? null : maxKeys)
                .with("max_bytes", maxBytes == 0 ? null : maxBytes));
    }

    public void removeQuota(Bytes prefix) {
        rest.send(Call.write("DELETE", QUOTAS).with("prefix", prefix));
    }
}
