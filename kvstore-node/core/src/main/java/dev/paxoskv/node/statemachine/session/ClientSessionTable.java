package dev.paxoskv.node.statemachine.session;

import dev.paxoskv.node.statemachine.command.RequestId;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The open client sessions. Only the applier changes them and uses a {@link ClientSession}; any thread may ask for the rest. The
 * limits decide how commands end, so they may only change together with the cluster's feature level.
 *
 * <p>A full table evicts sessions instead of rejecting new ones, so that clients which have disappeared block nobody. That is
 * safe, because a write without its session is never executed.
 */
public final class ClientSessionTable {
    public static final int MAX_SESSIONS = 10_000;

    /** The limit for the results of all sessions. A node with the smallest heap must load them, which copies them several times. */
    public static final long MAX_BYTES = 8 << 20;

    /** The limit for the keys and values of one result, and the size of all results at which a session is full. */
    public static final long SESSION_BYTES = 2 << 20;

    /** The size at which a session is full while half of the table is used, so that clients wait before any is evicted. */
    private static final long SCARCE_SESSION_BYTES = 16 << 10;

    private static final long EMPTY_SESSION_BYTES = 192;

    /** The first byte of the saved form, which {@link SessionCodec} never uses. */
    private static final int WITH_CLIENTS = 3;

    /** The least recently used first. The saved form keeps this order. */
    private final SequencedMap<Long, ClientSession> sessions = new LinkedHashMap<>();

    private long resultBytes;
    private long repeated;
    private long evicted;

    public synchronized int size() {
        return sessions.size();
    }

    /** The approximate memory use, with the copy of the results in a checkpoint. */
    public synchronized long bytes() {
        return 2 * resultBytes + sessions.size() * EMPTY_SESSION_BYTES;
    }

    /** The number of retries that got a stored result since this state was loaded. */
    public synchronized long repeated() {
        return repeated;
    }

    /** The number of sessions that a limit has ended since this state was loaded. */
    public synchronized long evicted() {
        return evicted;
    }

    public synchronized boolean isOpen(long id) {
        return sessions.containsKey(id);
    }

    /** The size of the stored result of a write; 0 without one. A write that has one is never executed again. */
    public synchronized long storedBytes(RequestId id) {
        ClientSession session = sessions.get(id.session());
        ClientSession.Result result = session == null ? null : session.result(id.sequence());
        return result == null ? 0 : result.bytes();
    }

    public synchronized @Nullable ClientSession find(long id) {
        return sessions.get(id);
    }

    public synchronized void open(long id, long owner) {
        sessions.put(id, new ClientSession(id, owner));
    }

    /** Ends the session with this id, if there is one. */
    public synchronized void end(long id) {
        ClientSession session = sessions.remove(id);
        resultBytes -= session == null ? 0 : session.bytes();
    }

    public synchronized void clear() {
        sessions.clear();
        resultBytes = 0;
    }

    /** Notes an attempt in a session, and drops the results below its mark. */
    public synchronized void use(ClientSession session, long lowWaterMark) {
        sessions.putLast(session.id(), session);
        resultBytes -= session.bytes();
        session.raiseLowWaterMark(lowWaterMark);
        resultBytes += session.bytes();
    }

    /** Whether a new write may be executed. The one at the mark always may, because only its end frees the others. */
    public synchronized boolean hasRoom(ClientSession session, long sequence) {
        long limit = resultBytes < MAX_BYTES / 2 ? SESSION_BYTES : SCARCE_SESSION_BYTES;
        return sequence == session.lowWaterMark() || session.bytes() < limit;
    }

    /** Stores the result of a new write, whose session is open. */
    public synchronized void store(RequestId id, ClientSession.Result result) {
        Objects.requireNonNull(sessions.get(id.session())).store(id.sequence(), result);
        resultBytes += result.bytes();
    }

    public synchronized void countRepeated() {
        repeated++;
    }

    /** Ends one session if the table is above a limit, and returns its id; otherwise 0. */
    public synchronized long evict() {
        if (sessions.size() <= MAX_SESSIONS && resultBytes <= MAX_BYTES) {
            return 0;
        }
        ClientSession victim = sessions.firstEntry().getValue();
        if (resultBytes > MAX_BYTES) {
            for (ClientSession session : sessions.values()) {
                victim = session.bytes() > victim.bytes() ? session : victim;
            }
        }
        end(victim.id());
        evicted++;
        return victim.id();
    }

    /** Puts these sessions before those of the members. An empty table adds nothing. */
    public BinaryWriter encode(BinaryWriter memberSessions) {
        if (sessions.isEmpty()) {
            return memberSessions;
        }
        BinaryWriter out = new BinaryWriter().putByte(WITH_CLIENTS).putVarint(sessions.size());
        sessions.values().forEach(session -> session.writeTo(out));
        return out.putBytesOf(memberSessions);
    }

    /** Restores the result of {@link #encode}, and returns the bytes of the members' sessions. */
    public synchronized byte[] decode(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != WITH_CLIENTS) {
            return bytes;
        }
        BinaryReader in = new BinaryReader(bytes, "client sessions");
        in.getByte();
        for (int left = in.getCount(); left > 0; left--) {
            ClientSession session = ClientSession.read(in);
            sessions.put(session.id(), session);
            resultBytes += session.bytes();
        }
        byte[] memberSessions = in.getBytes();
        in.requireEnd();
        return memberSessions;
    }
}
