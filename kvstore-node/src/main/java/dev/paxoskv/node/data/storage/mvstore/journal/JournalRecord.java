package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.LongChecksums;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A record of the journal. Binary format, big-endian: checksum (4), kind (1), slot (8), ballot's round (8) and member (8),
 * length of the value (4), value. The checksum is a CRC-32C over the cluster id and everything after it. So a record of
 * another cluster or slot is detected as damaged.
 *
 * @param kind the kind of the record
 * @param checksum the checksum
 * @param slot the slot; 0 if it has none
 * @param round the ballot's round
 * @param member the ballot's member; with the genesis, the reserved member that the directory has claimed, or 0
 * @param value the entry or the genesis; empty if it has none
 */
public record JournalRecord(byte kind, int checksum, long slot, long round, long member, byte[] value) {
    public static final byte PROMISED = 1;
    public static final byte ACCEPTED = 2;
    public static final byte LEARNED = 3;
    public static final byte CHOSEN_UP_TO = 4;
    public static final byte GENESIS = 5;

    /** The size of a record without its value. */
    public static final int HEADER_BYTES = 4 + 1 + 3 * Long.BYTES + 4;

    private static final byte[] NOTHING = {};

    /** Returns the record for a change of the member's Paxos state. */
    public static JournalRecord of(LogRecord change, long cluster) {
        return switch (change) {
            case LogRecord.Promised(Ballot ballot) -> create(PROMISED, cluster, 0, ballot, NOTHING);
            case LogRecord.Accepted(AcceptedEntry entry) -> create(ACCEPTED, cluster, entry);
            case LogRecord.Learned(AcceptedEntry entry) -> create(LEARNED, cluster, entry);
            case LogRecord.ChosenUpTo(long slot) -> create(CHOSEN_UP_TO, cluster, slot, Ballot.ZERO, NOTHING);
        };
    }

    /** Returns the record of the cluster's genesis, the only record that is written before the cluster is known. */
    public static JournalRecord of(Genesis genesis, MemberId claimed) {
        return create(GENESIS, 0, 0, new Ballot(0, claimed), genesis.encoded());
    }

    private static JournalRecord create(byte kind, long cluster, AcceptedEntry entry) {
        return create(kind, cluster, entry.slot(), entry.ballot(), entry.entry().encoded());
    }

    private static JournalRecord create(byte kind, long cluster, long slot, Ballot ballot, byte[] value) {
        long round = ballot.round();
        long member = ballot.member().value();
        return new JournalRecord(kind, checksum(cluster, kind, slot, round, member, value), slot, round, member, value);
    }

    /** Returns the checksum of a record with these fields. */
    static int checksum(long cluster, byte kind, long slot, long round, long member, byte[] value) {
        ByteBuffer fields = ByteBuffer.allocate(Long.BYTES + HEADER_BYTES - 4)
                .putLong(cluster)
                .put(kind)
                .putLong(slot)
                .putLong(round)
                .putLong(member)
                .putInt(value.length);
        CRC32C crc = new CRC32C();
        crc.update(fields.array());
        LongChecksums.update(crc, value, 0, value.length);
        return (int) crc.getValue();
    }

    /** The size of the binary format. */
    public int size() {
        return HEADER_BYTES + value.length;
    }

    /** Returns the size of the record that starts with these {@link #HEADER_BYTES}. It is less if they are damaged. */
    static long sizeOf(ByteBuffer header) {
        return HEADER_BYTES + (long) header.getInt(HEADER_BYTES - Integer.BYTES);
    }

    /** Returns the binary format without the value, which follows it. */
    public byte[] header() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES);
        out.putInt(checksum).put(kind).putLong(slot).putLong(round).putLong(member);
        return out.putInt(value.length).array();
    }

    /**
     * Parses the binary format; {@link #isIntact} verifies it.
     *
     * @throws java.nio.BufferUnderflowException if the record is incomplete
     * @throws IllegalArgumentException if the length is invalid
     */
    public static JournalRecord read(ByteBuffer in) {
        int checksum = in.getInt();
        byte kind = in.get();
        long slot = in.getLong();
        long round = in.getLong();
        long member = in.getLong();
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a value of " + length + " bytes");
        }
        byte[] value = new byte[length];
        in.get(value);
        return new JournalRecord(kind, checksum, slot, round, member, value);
    }

    /** Returns whether the checksum is correct for this cluster. */
    public boolean isIntact(long cluster) {
        return checksum == checksum(kind == GENESIS ? 0 : cluster, kind, slot, round, member, value);
    }

    /** Whether the value is the entry of the slot. */
    public boolean hasEntry() {
        return kind == ACCEPTED || kind == LEARNED;
    }

    /** Returns the entry. */
    public AcceptedEntry entry() {
        return new AcceptedEntry(slot, new Ballot(round, new MemberId(member)), Entry.decode(value));
    }
}
