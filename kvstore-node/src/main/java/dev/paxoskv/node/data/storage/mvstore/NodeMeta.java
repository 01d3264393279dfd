package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.data.storage.mvstore.journal.LogPosition;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The node's own entries in the meta map; those of the state machine have another prefix. */
final class NodeMeta {
    /** The current format, since release 0.1-b. No release has written those between {@link #TWO_MAPS} and it. */
    static final int FORMAT = 5;

    /** The format of 0.1-a, with the state in two maps, and the log's entries in a third. A start converts it. */
    static final int TWO_MAPS = 1;

    private static final String KEY_FORMAT = "node/format";
    private static final String KEY_STATE_FORMAT = "node/state-format";
    private static final String KEY_MEMBER = "node/member";
    private static final String KEY_CLAIMED = "node/claimed";
    private static final String KEY_GENESIS = "node/genesis";
    private static final String KEY_LOG = "node/log";
    private static final String KEY_APPLIED = "node/applied";
    private static final String KEY_UNAPPLIED = "node/unapplied";
    private static final String KEY_GENERATION = "node/generation";
    private static final String KEY_DAMAGE = "node/damage";
    private static final String KEY_INDEX_BYTES = "node/index-bytes";
    private static final String KEY_SCRUBBED = "node/scrubbed";
    private static final String KEY_REVISION_AGES = "node/revision-ages";

    private final Map<String, byte[]> map;
    private final String path;

    NodeMeta(Map<String, byte[]> map, String path) {
        this.map = map;
        this.path = path;
    }

    void format(MemberId member) {
        map.put(KEY_FORMAT, bytes(FORMAT));
        map.put(KEY_MEMBER, bytes(member.value()));
        checkpoint(LogPosition.START, 0, 0);
    }

    /** Rejects a file with a format that this version does not know. */
    void requireKnownFormat() {
        long format = format();
        if (format != TWO_MAPS && format != FORMAT) {
            throw new StorageException(path + " has format " + format + ", but this version supports only formats "
                    + TWO_MAPS + " and " + FORMAT + ". Start the version of PaxosKV that wrote it, or a newer one.");
        }
    }

    long format() {
        return number(KEY_FORMAT);
    }

    /** The format of the state. It is older than {@link #format()} until the state is converted. */
    long stateFormat() {
        return map.containsKey(KEY_STATE_FORMAT) ? number(KEY_STATE_FORMAT) : format();
    }

    /**
     * Sets the current format before anything is written, so that older versions of PaxosKV reject the file. The state keeps
     * its format.
     */
    void upgrade() {
        if (format() < FORMAT) {
            map.put(KEY_STATE_FORMAT, bytes(stateFormat()));
            map.put(KEY_FORMAT, bytes(FORMAT));
        }
    }

    /** The state has the current format too. */
    void stateConverted() {
        map.remove(KEY_STATE_FORMAT);
    }

    /** The random id that the directory was formatted with, and that its journal files carry. */
    MemberId directory() {
        return new MemberId(number(KEY_MEMBER));
    }

    MemberId member() {
        return map.containsKey(KEY_CLAIMED) ? new MemberId(number(KEY_CLAIMED)) : directory();
    }

    Optional<Genesis> genesis() {
        return Optional.ofNullable(map.get(KEY_GENESIS)).map(Genesis::decode);
    }

    void form(byte[] genesis, MemberId claimed) {
        if (!claimed.equals(MemberId.NONE)) {
            map.put(KEY_CLAIMED, bytes(claimed.value()));
        }
        map.put(KEY_GENESIS, genesis);
    }

    void checkpoint(LogPosition position, long applied, long unapplied) {
        map.put(KEY_LOG, position.encoded());
        map.put(KEY_APPLIED, bytes(applied));
        map.put(KEY_UNAPPLIED, bytes(unapplied));
    }

    LogPosition position() {
        return LogPosition.decode(required(KEY_LOG));
    }

    long applied() {
        return number(KEY_APPLIED);
    }

    /**
     * The position from which on the journal has entries that the state does not have. In format 1, a map has all
     * entries up to the checkpoint.
     */
    long unapplied() {
        return map.containsKey(KEY_UNAPPLIED)
                ? number(KEY_UNAPPLIED)
                : position().journal();
    }

    /** The generation of state maps with the node's state; the first is 0. */
    long generation() {
        return map.containsKey(KEY_GENERATION) ? number(KEY_GENERATION) : 0;
    }

    void generation(long current) {
        map.put(KEY_GENERATION, bytes(current));
        map.remove(KEY_DAMAGE);
        stateConverted();
    }

    /** The damaged part of the state, if it must not be used any more. */
    Optional<String> damage() {
        return Optional.ofNullable(map.get(KEY_DAMAGE)).map(what -> new String(what, StandardCharsets.UTF_8));
    }

    void damage(String what) {
        map.put(KEY_DAMAGE, what.getBytes(StandardCharsets.UTF_8));
    }

    /** The memory that the index of the saved state needs; 0 if it is unknown. */
    long indexBytes() {
        return map.containsKey(KEY_INDEX_BYTES) ? number(KEY_INDEX_BYTES) : 0;
    }

    void indexBytes(long size) {
        map.put(KEY_INDEX_BYTES, bytes(size));
    }

    /** The time of the last scrub, in milliseconds since 1970; 0 if it is unknown. */
    long scrubbed() {
        return map.containsKey(KEY_SCRUBBED) ? number(KEY_SCRUBBED) : 0;
    }

    void scrubbed(long millis) {
        map.put(KEY_SCRUBBED, bytes(millis));
    }

    byte[] revisionAges() {
        return map.getOrDefault(KEY_REVISION_AGES, new byte[0]);
    }

    void revisionAges(byte[] ages) {
        map.put(KEY_REVISION_AGES, ages);
    }

    private long number(String key) {
        return ByteBuffer.wrap(required(key)).getLong();
    }

    private byte[] required(String key) {
        byte @Nullable [] value = map.get(key);
        if (value == null) {
            throw Damage.in(path, "it has no entry " + key, null);
        }
        return value;
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Creates a scan of the journal that continues this checkpoint. */
    JournalScan journalAfter(Disk disk, StorageListener listener) {
        return new JournalScan(disk, directory().value(), position().journal(), unapplied(), listener);
    }
}
