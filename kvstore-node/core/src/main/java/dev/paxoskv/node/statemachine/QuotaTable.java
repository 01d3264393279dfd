package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.RemoveQuota;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All quotas. The applier calls everything; any thread may call {@link #all()}. The usage is part of the replicated state: a change
 * adjusts it, so it is exact without a scan after a restart. The constants may change only together with the cluster's feature
 * level.
 */
final class QuotaTable {
    private static final int MAX_QUOTAS = 1000;

    /** The keys that one command counts, so that a new quota on many keys does not delay other commands. */
    static final int MAX_COUNTED = 10_000;

    private final TreeMap<byte[], Quota> quotas = new TreeMap<>(Keys.ORDER);

    /** The same for other threads. */
    private volatile List<Quota> all = List.of();

    /** The usage before the current transaction, for each quota that the transaction has changed. */
    private final Map<Quota, Quota.Usage> before = new HashMap<>();

    /** All quotas, by prefix. */
    List<Quota> all() {
        return all;
    }

    boolean isEmpty() {
        return quotas.isEmpty();
    }

    void restore(Quota stored) {
        quotas.put(stored.prefix(), stored);
        publish();
    }

    private void publish() {
        all = List.copyOf(quotas.values());
    }

    /** Executes a command. Returns why it failed, and changes nothing then; null if it succeeded. */
    @Nullable ErrorCode execute(QuotaOperation operation, StateStore store) {
        return switch (operation) {
            case SetQuota set -> set(set, store);
            case RemoveQuota(byte[] prefix) -> remove(prefix);
        };
    }

    private @Nullable ErrorCode remove(byte[] prefix) {
        if (quotas.remove(prefix) == null) {
            return ErrorCode.QUOTA_NOT_FOUND;
        }
        publish();
        return null;
    }

    private @Nullable ErrorCode set(SetQuota set, StateStore store) {
        Quota quota = quotas.get(set.prefix());
        if (quota == null) {
            if (quotas.size() >= MAX_QUOTAS) {
                return ErrorCode.TOO_MANY_QUOTAS;
            }
            quota = new Quota(set.prefix());
            restore(quota);
        }
        quota.limit(set.maxKeys(), set.maxBytes());
        quota.count(store, MAX_COUNTED);
        return null;
    }

    /** Whether all keys with a prefix were counted. False if there is no such quota. */
    boolean isCounted(byte[] prefix) {
        Quota quota = quotas.get(prefix);
        return quota != null && quota.isCounted();
    }

    /** Returns the error of a put that would exceed a quota; null if there is none. */
    @Nullable ErrorCode check(byte[] key, @Nullable VersionInfo replaced, int valueBytes) {
        int keys = replaced == null ? 1 : 0;
        long bytes = added(key, replaced, valueBytes);
        for (Quota quota : of(key)) {
            if (!quota.admits(keys, bytes)) {
                return ErrorCode.QUOTA_EXCEEDED;
            }
        }
        return null;
    }

    private static long added(byte[] key, @Nullable VersionInfo replaced, int valueBytes) {
        return valueBytes + (replaced == null ? (long) key.length : -(long) replaced.valueBytes());
    }

    /** A key got a value. */
    void put(byte[] key, @Nullable VersionInfo replaced, int valueBytes) {
        change(key, replaced == null ? 1 : 0, added(key, replaced, valueBytes));
    }

    /** A key was deleted. */
    void delete(byte[] key, VersionInfo deleted) {
        change(key, -1, -(long) key.length - deleted.valueBytes());
    }

    private void change(byte[] key, int keys, long bytes) {
        for (Quota quota : of(key)) {
            if (quota.counts(key)) {
                Quota.Usage usage = quota.usage();
                before.putIfAbsent(quota, usage);
                quota.use(new Quota.Usage(usage.keys() + keys, usage.bytes() + bytes));
            }
        }
    }

    /** The quotas whose prefix a key has. */
    private List<Quota> of(byte[] key) {
        if (quotas.isEmpty()) {
            return List.of();
        }
        List<Quota> found = new ArrayList<>(1);
        Map.Entry<byte[], Quota> next = Keys.longestPrefix(quotas, key);
        while (next != null) {
            found.add(next.getValue());
            int shorter = next.getKey().length - 1;
            next = shorter < 0 ? null : Keys.longestPrefix(quotas, Arrays.copyOf(key, shorter));
        }
        return List.copyOf(found);
    }

    /** The changes so far are final. */
    void commit() {
        before.clear();
    }

    /** Undoes the changes since {@link #commit()}. */
    void rollback() {
        before.forEach(Quota::use);
        before.clear();
    }
}
