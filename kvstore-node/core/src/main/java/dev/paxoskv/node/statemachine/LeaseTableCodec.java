package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.session.SessionCodec;
import dev.paxoskv.node.statemachine.session.SessionTable;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.Comparator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Encodes the session table and the leases. If there was never a lease, the result is the session table alone, which
 * versions without leases can read.
 *
 * <p>The order of leases with a deadline has no meaning. The others follow them in the order of their renewals, which releases rely on.
 */
final class LeaseTableCodec {
    /** The first byte, which {@link SessionCodec} never uses. */
    private static final int WITH_LEASES = 16;

    /** Leases with deadlines, followed by those without in the order of their renewals. */
    private static final Comparator<Lease> ORDER =
            Comparator.comparingLong(Lease::deadline).thenComparingLong(Lease::renewal);

    private LeaseTableCodec() {}

    static BinaryWriter encode(SessionTable sessions, LeaseTable leases) {
        return encode(SessionCodec.encode(sessions), leases);
    }

    /** The same bytes for equal tables on every member. Sorts all leases, so it is too slow for a checkpoint. */
    static BinaryWriter encodeSorted(SessionTable sessions, LeaseTable leases) {
        return encode(
                SessionCodec.encode(sessions),
                leases,
                rows -> rows.all().stream().sorted(ORDER));
    }

    private static BinaryWriter encode(BinaryWriter sessions, LeaseTable leases) {
        return encode(
                sessions, leases, rows -> Stream.concat(rows.all().stream().filter(Lease::isDated), rows.undated()));
    }

    private static BinaryWriter encode(
            BinaryWriter sessions, LeaseTable leases, Function<LeaseRows, Stream<Lease>> order) {
        if (leases.isUnused()) {
            return sessions;
        }
        BinaryWriter out = new BinaryWriter()
                .putByte(WITH_LEASES)
                .putFixed(leases.time())
                .putFixed(leases.renewals())
                .putFixed(leases.datedRenewals());
        leases.writeTo(out, order);
        return out.putBytesOf(leases.sessions().encode(sessions));
    }

    static void decode(byte[] bytes, SessionTable sessions, LeaseTable leases) {
        SessionCodec.decode(leases.sessions().decode(decodeLeases(bytes, leases)), sessions);
    }

    /** Decodes the leases, and returns the bytes of the session table. */
    private static byte[] decodeLeases(byte[] bytes, LeaseTable leases) {
        if (bytes.length == 0 || bytes[0] != WITH_LEASES) {
            return bytes;
        }
        BinaryReader in = new BinaryReader(bytes, "leases");
        in.getByte();
        leases.restore(in.getFixed(), in.getFixed(), in.getFixed());
        int count = in.getCount();
        for (int i = 0; i < count; i++) {
            leases.restore(in);
        }
        byte[] sessions = in.getBytes();
        in.requireEnd();
        return sessions;
    }

    /** Returns the same leases without the sessions of members and clients. */
    static BinaryWriter withoutSessions(byte[] bytes) {
        LeaseTable leases = new LeaseTable();
        decodeLeases(bytes, leases);
        return encode(SessionCodec.encode(new SessionTable(Limits.DEFAULT)), leases);
    }
}
