package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.session.SessionTable;
import java.util.Collection;

/**
 * The leases, users, roles, quotas and classes of a captured state, for another system: the reverse of {@link ImportedState}.
 *
 * @param leases the leases, without their keys
 */
public record ExportedState(
        Collection<Lease> leases, AuthState auth, Collection<Quota> quotas, RequestClasses classes) {

    /**
     * Decodes {@link CapturedState#sessions()}.
     *
     * @throws IllegalStateException if the bytes are damaged, or were written by a newer version
     */
    public static ExportedState of(byte[] tables) {
        QuotaTable quotas = new QuotaTable();
        ClassTable classes = new ClassTable();
        AuthTable auth = new AuthTable();
        LeaseTable leases = new LeaseTable();
        byte[] withoutClasses = ClassTableCodec.decode(
                RevisionTimesCodec.decode(FollowStateCodec.decode(
                                        FenceCodec.decode(tables).others())
                                .others())
                        .others(),
                classes);
        byte[] others = AuthTableCodec.decode(QuotaTableCodec.decode(withoutClasses, quotas), auth);
        LeaseTableCodec.decode(others, new SessionTable(Limits.DEFAULT), leases);
        return new ExportedState(leases.all(), auth.state(), quotas.all(), classes.state());
    }
}
