package dev.paxoskv.node.data.codec;

import dev.paxoskv.command.v1.ClientAttempt;
import dev.paxoskv.command.v1.ClientLease;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.RequestId;

/** The parts of log commands that belong to client sessions. */
final class ClientSessionCodec {
    private ClientSessionCodec() {}

    static ClientLease encode(GrantLease lease) {
        return ClientLease.newBuilder().setId(lease.id()).setTtl(lease.ttl()).build();
    }

    static ClientAttempt encode(SessionWrite attempt) {
        ClientAttempt.Builder out = ClientAttempt.newBuilder()
                .setSession(attempt.id().session())
                .setSequence(attempt.id().sequence())
                .setLowWaterMark(attempt.id().lowWaterMark())
                .setDigest(attempt.digest());
        if (attempt.lease() != null) {
            out.setLease(encode(attempt.lease()));
        }
        return out.build();
    }

    static GrantLease decode(ClientLease in) {
        UnknownFieldCheck.require(in, "lease of a client session");
        return new GrantLease(in.getId(), in.getTtl());
    }

    static SessionWrite decode(ClientAttempt in, Operation write) {
        UnknownFieldCheck.require(in, "write of a client session");
        if (!SessionWrite.canContain(write)) {
            throw new MalformedException("a log command of a client session is no operation on keys");
        }
        RequestId id = new RequestId(in.getSession(), in.getSequence(), in.getLowWaterMark());
        return new SessionWrite(id, in.getDigest(), in.hasLease() ? decode(in.getLease()) : null, write);
    }
}
