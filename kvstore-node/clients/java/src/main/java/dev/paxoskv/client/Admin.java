package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.StoreCalls;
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

    private final RestClient rest;

    Admin(RestClient rest) {
        this.rest = rest;
    }

    /** Returns what one node knows about the cluster. Needs no quorum. */
    public Cluster cluster() {
        return rest.send(ClusterCalls.VIEW, Cluster.class);
    }

    /** Returns the members, as a quorum confirms them. */
    public MemberList members() {
        return rest.send(ClusterCalls.CONFIRMED_MEMBERS, MemberList.class);
    }

    /** Adds the running node with this peer address as a learner. */
    public AddedMember addLearner(String peerAddress, long expectedEpoch) {
        Call call = ClusterCalls.addLearner(new MemberWire.NewMember("", "", peerAddress, "", ""));
        return rest.send(ClusterCalls.inEpoch(expectedEpoch, call), AddedMember.class);
    }

    /** Turns a learner that has caught up into a voter. */
    public ClusterChange promote(String memberId, long expectedEpoch) {
        return change(ClusterCalls.promote(Arguments.inPath(memberId)), expectedEpoch);
    }

    /** Turns a voter into a learner. If it leads, the leadership is transferred first. */
    public ClusterChange demote(String memberId, long expectedEpoch) {
        return change(ClusterCalls.demote(Arguments.inPath(memberId)), expectedEpoch);
    }

    /** Removes a member permanently. */
    public ClusterChange remove(String memberId, long expectedEpoch) {
        return change(ClusterCalls.remove(Arguments.inPath(memberId)), expectedEpoch);
    }

    private ClusterChange change(Call call, long expectedEpoch) {
        return rest.send(ClusterCalls.inEpoch(expectedEpoch, call), ClusterChange.class);
    }

    /** Makes a voter the leader. */
    public void transferLeadership(String memberId) {
        rest.send(ClusterCalls.transferLeadership(Arguments.name(memberId)));
    }

    /** Removes the history before this revision. */
    public void compact(long revision) {
        rest.send(StoreCalls.compact(revision));
    }

    public List<QuotaInfo> quotas() {
        return rest.send(StoreCalls.QUOTAS, AdminWire.QuotaList.class).quotas();
    }

    /** Limits the keys with a prefix. One of the limits can be 0 for none. */
    public void setQuota(Bytes prefix, long maxKeys, long maxBytes) {
        rest.send(StoreCalls.setQuota(prefix, maxKeys == 0 ? null : maxKeys, maxBytes == 0 ? null : maxBytes));
    }

    public void removeQuota(Bytes prefix) {
        rest.send(StoreCalls.removeQuota(prefix));
    }
}
