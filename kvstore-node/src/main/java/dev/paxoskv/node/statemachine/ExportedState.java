package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.session.SessionTable;
import java.util.Collection;

/**
 * The leases, users, roles and quotas of a captured state, for another system: the reverse of {@link ImportedState}.
 *
 * @param leases the leases, without their keys
 */
public record ExportedState(Collection<Lease> leases, AuthState auth, Collection<Quota> quotas) {

    /**
     * Decodes {@link CapturedState#sessions()}.
     *
     * @throws IllegalStateException if the bytes are damaged, or were written by a newer version
     */
    public static ExportedState of(byte[] tables) {
        QuotaTable quotas = new QuotaTable();
        AuthTable auth = new AuthTable();
        LeaseTable leases = new LeaseTable();
        byte[] others = AuthTableCodec.decode(
                QuotaTableCodec.decode(RevisionTimesCodec.decode(tables).others(), quotas), auth);
        LeaseTableCodec.decode(others, new SessionTable(Limits.DEFAULT), leases);
        return new ExportedState(leases.all(), auth.state(), quotas.all());
    }
}
