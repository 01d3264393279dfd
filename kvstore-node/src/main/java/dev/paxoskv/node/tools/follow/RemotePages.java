package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseTimeToLiveRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreMember;

/** The reads of a comparison, over the network. */
final class RemotePages {
    private RemotePages() {}

    record OfMember(StoreMember member) implements KeyComparison.Pages {
        @Override
        public RangeResponse read(RangeRequest request, int maxBytes) {
            return member.callForAtMost(maxBytes, KVGrpc.getRangeMethod(), request);
        }

        @Override
        public boolean hasLease(long id) {
            var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
            return member.call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getGrantedTTL() > 0;
        }
    }

    record OfStore(Store store) implements KeyComparison.Pages {
        @Override
        public RangeResponse read(RangeRequest request, int maxBytes) {
            return store.atAnyMember(member -> new OfMember(member).read(request, maxBytes));
        }

        @Override
        public boolean hasLease(long id) {
            return store.atAnyMember(member -> new OfMember(member).hasLease(id));
        }
    }
}
