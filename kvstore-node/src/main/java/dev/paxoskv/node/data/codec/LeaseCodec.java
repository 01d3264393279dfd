package dev.paxoskv.node.data.codec;

import dev.paxoskv.command.v1.GrantLeaseOp;
import dev.paxoskv.command.v1.KeepLeasesOp;
import dev.paxoskv.command.v1.LeaseOp;
import dev.paxoskv.command.v1.LeaseTimeOp;
import dev.paxoskv.command.v1.RevokeLeaseOp;
import dev.paxoskv.node.statemachine.command.Operation;

/** The lease operations of {@link OperationCodec}. */
final class LeaseCodec {
    private LeaseCodec() {}

    static LeaseOp encode(Operation.LeaseOperation operation) {
        LeaseOp.Builder out = LeaseOp.newBuilder();
        return switch (operation) {
            case Operation.GrantLease grant ->
                out.setGrant(GrantLeaseOp.newBuilder().setId(grant.id()).setTtl(grant.ttl()))
                        .build();
            case Operation.RevokeLease revoke ->
                out.setRevoke(RevokeLeaseOp.newBuilder().setId(revoke.id())).build();
            case Operation.KeepLeases keep ->
                out.setKeep(KeepLeasesOp.newBuilder().addAllIds(keep.ids())).build();
            case Operation.LeaseTime time ->
                out.setTime(LeaseTimeOp.newBuilder().setTime(time.time()).setSeen(time.seen()))
                        .build();
        };
    }

    static Operation.LeaseOperation decode(LeaseOp in) {
        UnknownFieldCheck.require(in, "operation on leases");
        return switch (in.getOperationCase()) {
            case GRANT -> {
                UnknownFieldCheck.require(in.getGrant(), "grant of a lease");
                yield new Operation.GrantLease(
                        in.getGrant().getId(), in.getGrant().getTtl());
            }
            case REVOKE -> {
                UnknownFieldCheck.require(in.getRevoke(), "revocation of a lease");
                yield new Operation.RevokeLease(in.getRevoke().getId());
            }
            case KEEP -> {
                UnknownFieldCheck.require(in.getKeep(), "renewal of leases");
                yield new Operation.KeepLeases(in.getKeep().getIdsList());
            }
            case TIME -> {
                UnknownFieldCheck.require(in.getTime(), "lease time");
                yield new Operation.LeaseTime(
                        in.getTime().getTime(), in.getTime().getSeen());
            }
            case OPERATION_NOT_SET -> throw new MalformedException("an empty operation on leases");
        };
    }
}
