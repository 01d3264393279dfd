package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;

/**
 * An entry in the map of older versions of PaxosKV, which copied the entries there. It has the fields of its journal record,
 * except the slot.
 *
 * @param kind the record's kind
 * @param checksum the record's checksum
 * @param round the ballot's round
 * @param member the ballot's member
 * @param entry the entry's binary format
 */
record StoredEntry(byte kind, int checksum, long round, long member, byte[] entry) {

    /** Returns the journal record, if this is the entry of this slot. */
    JournalRecord at(long slot) {
        return new JournalRecord(kind, checksum, slot, round, member, entry);
    }

    /** The binary format in the map. */
    static final class Type extends BasicDataType<StoredEntry> {
        static final Type INSTANCE = new Type();

        /** The memory for the objects around the bytes of an entry: two headers, the fields, the reference. */
        private static final int OVERHEAD_BYTES = 64;

        @Override
        public int getMemory(StoredEntry stored) {
            return OVERHEAD_BYTES + stored.entry.length;
        }

        @Override
        public void write(WriteBuffer out, StoredEntry stored) {
            out.put(stored.kind)
                    .putInt(stored.checksum)
                    .putVarLong(stored.round)
                    .putLong(stored.member);
            out.putVarInt(stored.entry.length).put(stored.entry);
        }

        @Override
        public StoredEntry read(ByteBuffer in) {
            byte kind = in.get();
            int checksum = in.getInt();
            long round = DataUtils.readVarLong(in);
            long member = in.getLong();
            byte[] entry = new byte[DataUtils.readVarInt(in)];
            in.get(entry);
            return new StoredEntry(kind, checksum, round, member, entry);
        }

        @Override
        public StoredEntry[] createStorage(int size) {
            return new StoredEntry[size];
        }
    }
}
