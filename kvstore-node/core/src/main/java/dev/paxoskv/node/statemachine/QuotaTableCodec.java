package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.Collection;

/**
 * The quotas in bytes, before those of {@link AuthTableCodec}. A state without quotas consists of the latter alone, which versions
 * without quotas can read.
 */
final class QuotaTableCodec {
    /** The first byte; the other tables use other ones. */
    private static final int WITH_QUOTAS = 18;

    private QuotaTableCodec() {}

    static BinaryWriter encode(QuotaTable quotas, BinaryWriter others) {
        Collection<Quota> all = quotas.all();
        if (all.isEmpty()) {
            return others;
        }
        BinaryWriter out = new BinaryWriter().putByte(WITH_QUOTAS).putVarint(all.size());
        for (Quota quota : all) {
            byte[] uncounted = quota.uncounted();
            out.putBytes(quota.prefix())
                    .putVarint(quota.maxKeys())
                    .putVarint(quota.maxBytes())
                    .putVarint(quota.keys())
                    .putVarint(quota.bytes())
                    .putByte(uncounted == null ? 1 : 0)
                    .putBytes(uncounted == null ? new byte[0] : uncounted);
        }
        return out.putBytesOf(others);
    }

    /** Reads the quotas into the table. Returns the bytes that follow. */
    static byte[] decode(byte[] bytes, QuotaTable into) {
        if (bytes.length == 0 || bytes[0] != WITH_QUOTAS) {
            return bytes;
        }
        BinaryReader in = new BinaryReader(bytes, "quotas");
        in.getByte();
        for (int left = in.getCount(); left > 0; left--) {
            Quota quota = new Quota(in.getBytes());
            quota.limit(in.getVarint(), in.getVarint());
            Quota.Usage usage = new Quota.Usage(in.getVarint(), in.getVarint());
            boolean counted = in.getByte() == 1;
            byte[] uncounted = in.getBytes();
            quota.restore(usage, counted ? null : uncounted);
            into.restore(quota);
        }
        byte[] others = in.getBytes();
        in.requireEnd();
        return others;
    }
}
