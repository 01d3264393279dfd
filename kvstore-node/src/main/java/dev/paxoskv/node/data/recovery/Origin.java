package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSummary;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import java.util.List;
import java.util.Optional;

/**
 * The state that a new cluster was created with.
 *
 * @param cluster the PaxosKV cluster that it is from; empty if it is from etcd
 * @param etcd the snapshot of etcd that it is from; empty if it is from PaxosKV
 * @param slot the slot after which the new cluster continues
 * @param revision the revision at which the new cluster continues
 * @param keys the number of keys
 * @param members the members of {@code cluster} at that slot
 */
public record Origin(
        Optional<ClusterId> cluster,
        Optional<EtcdSummary> etcd,
        long slot,
        long revision,
        long keys,
        List<Member> members) {
    public boolean hasMemberAt(String address) {
        return members.stream().anyMatch(each -> ListedPeer.same(each.peerAddress(), address));
    }
}
