package dev.paxoskv.node.statemachine;

import static dev.paxoskv.node.statemachine.Machine.bytes;
import static dev.paxoskv.node.statemachine.Machine.text;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.RemoveQuota;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Operation.SortOrder;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.CompactReply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TokenReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A simple second implementation of the state machine, which only has to be correct. It stores all changes as a list of
 * events, and replays them to get any state. Keys are ISO 8859-1 strings, in the order of their bytes.
 */
final class NaiveModel {

    /** A change of a key: its new version, or null for a deletion. */
    private record Event(
            long revision, String key, @Nullable KeyValue kv) {}

    private List<Event> events = new ArrayList<>();
    private long revision = 1;
    private long compacted = -1;
    private final Map<Long, Granted> leases = new TreeMap<>();
    private final Map<String, SetQuota> quotas = new TreeMap<>();
    private boolean enforcesQuotas;
    private long leaseTime;
    private long renewals;

    /** A lease. Its deadline is null until the time is measured after its last renewal. */
    private record Granted(long ttl, long renewal, @Nullable Long deadline) {}

    long revision() {
        return revision;
    }

    /** The state at a revision. */
    NavigableMap<String, KeyValue> at(long wanted) {
        TreeMap<String, KeyValue> state = new TreeMap<>();
        for (Event event : events) {
            KeyValue kv = event.kv();
            if (event.revision() <= wanted && kv == null) {
                state.remove(event.key());
            } else if (event.revision() <= wanted && kv != null) {
                state.put(event.key(), kv);
            }
        }
        return state;
    }

    /** The number of versions and tombstones that a full compaction keeps, without the newest version of each key. */
    int historySize() {
        int size = 0;
        for (String key : events.stream().map(Event::key).collect(Collectors.toSet())) {
            List<Event> ofKey =
                    events.stream().filter(event -> event.key().equals(key)).toList();
            Event newestBelow = null;
            for (Event event : ofKey) {
                newestBelow = event.revision() <= compacted ? event : newestBelow;
            }
            for (Event event : ofKey) {
                boolean newest = event.equals(ofKey.getLast()) && event.kv() != null;
                boolean kept = event.revision() >= compacted || (event.equals(newestBelow) && event.kv() != null);
                size += kept && !newest ? 1 : 0;
            }
        }
        return size;
    }

    Reply apply(Operation operation) {
        return switch (operation) {
            case TxnOperation single -> applyAll(single);
            case Compact(long wanted) -> {
                if (wanted <= compacted) {
                    yield new Failure(ErrorCode.COMPACTED, revision);
                }
                if (wanted > revision) {
                    yield new Failure(ErrorCode.FUTURE_REVISION, revision);
                }
                compacted = wanted;
                yield new CompactReply(revision);
            }
            case TokenWrite(byte[] key, byte[] value, long token) -> {
                if (token != revision + 1) {
                    yield new Failure(ErrorCode.TOKEN_CONFLICT, revision);
                }
                long before = revision;
                Reply reply = applyAll(value.length == 0 ? DeleteRange.of(key) : Put.of(key, value));
                if (reply instanceof Failure) {
                    yield reply;
                }
                revision = before + 1;
                yield new TokenReply(revision);
            }
            case GrantLease(long id, long _)
            when leases.containsKey(id) -> new Failure(ErrorCode.LEASE_EXISTS, revision);
            case GrantLease(long id, long ttl) -> new LeaseReply(revision, List.of(renew(id, Math.max(2, ttl))));
            case RevokeLease(long id) when !leases.containsKey(id) -> new Failure(ErrorCode.LEASE_NOT_FOUND, revision);
            case RevokeLease(long id) -> {
                revoke(id);
                yield new LeaseReply(revision, List.of());
            }
            case KeepLeases(List<Long> ids) ->
                new LeaseReply(
                        revision,
                        ids.stream()
                                .map(id -> leases.containsKey(id)
                                        ? renew(
                                                id,
                                                Objects.requireNonNull(leases.get(id))
                                                        .ttl())
                                        : 0L)
                                .toList());
            case LeaseTime(long time, long seen) -> {
                updateTime(time, seen);
                yield new LeaseReply(revision, List.of());
            }
            case FollowOperation _, Operation.SetFence _ -> throw new IllegalArgumentException("the model is live");
            case Operation.ClassOperation _ -> throw new IllegalArgumentException("classes do not affect keys");
            case SetQuota quota
            when quota.maxKeys() == 0 && quota.maxBytes() == 0 -> new Failure(ErrorCode.INVALID_QUOTA, revision);
            case SetQuota quota -> {
                quotas.put(text(quota.prefix()), quota);
                yield new QuotaReply(revision, true);
            }
            case RemoveQuota(byte[] prefix) ->
                quotas.remove(text(prefix)) == null
                        ? new Failure(ErrorCode.QUOTA_NOT_FOUND, revision)
                        : new QuotaReply(revision, false);
            case OpenSession _, Operation.OpenClientSession _, Operation.SessionWrite _, AuthOperation _, OnBehalf _ ->
                throw new AssertionError("not part of this test");
        };
    }

    private long renew(long id, long ttl) {
        renewals++;
        leases.put(id, new Granted(ttl, renewals, null));
        return ttl;
    }

    private void revoke(long id) {
        leases.remove(id);
        List<String> keys = at(revision).values().stream()
                .filter(kv -> kv.lease() == id)
                .map(kv -> text(kv.key()))
                .toList();
        keys.forEach(key -> events.add(new Event(revision + 1, key, null)));
        revision = lastRevision();
    }

    private void updateTime(long time, long seen) {
        leaseTime = Math.max(leaseTime, time);
        leases.replaceAll((_, lease) -> lease.deadline() == null && lease.renewal() <= seen
                ? new Granted(lease.ttl(), lease.renewal(), leaseTime + 1000 * lease.ttl())
                : lease);
        leases.entrySet().stream()
                .filter(lease ->
                        lease.getValue().deadline() != null && lease.getValue().deadline() <= leaseTime)
                .sorted(Comparator.comparingLong(
                        lease -> Objects.requireNonNull(lease.getValue().deadline())))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::revoke);
    }

    /** Returns the error of the first invalid put, checked against the state before the operation. */
    private @Nullable ErrorCode wrongPut(TxnOperation operation, NavigableMap<String, KeyValue> start) {
        return switch (operation) {
            case Put put when put.lease() != 0 && !leases.containsKey(put.lease()) -> ErrorCode.LEASE_NOT_FOUND;
            case Put put when put.keepsSomething() && !start.containsKey(text(put.key())) -> ErrorCode.KEY_NOT_FOUND;
            case Txn txn -> {
                boolean succeeded = txn.compare().stream().allMatch(compare -> holds(compare, start));
                yield (succeeded ? txn.success() : txn.failure())
                        .stream()
                                .map(inner -> wrongPut(inner, start))
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(null);
            }
            case Put _, DeleteRange _, Range _ -> null;
        };
    }

    Reply read(Range range) {
        return range(range, revision);
    }

    private Reply applyAll(TxnOperation operation) {
        if (operation instanceof Txn txn && writesTwice(txn)) {
            return new Failure(ErrorCode.DUPLICATE_KEY, revision);
        }
        ErrorCode wrong = wrongPut(operation, at(revision));
        if (wrong != null) {
            return new Failure(wrong, revision);
        }
        List<Event> before = new ArrayList<>(events);
        enforcesQuotas = false;
        Reply reply = run(operation, at(revision));
        if (!(reply instanceof Failure)) {
            // other errors take precedence over quotas
            events = new ArrayList<>(before);
            enforcesQuotas = true;
            reply = run(operation, at(revision));
        }
        if (reply instanceof Failure(ErrorCode code, long _, Denial _)) {
            events = before;
            return new Failure(code, revision);
        }
        revision = lastRevision();
        return reply;
    }

    private long lastRevision() {
        return events.isEmpty() ? revision : Math.max(revision, events.getLast().revision());
    }

    private Reply run(TxnOperation operation, NavigableMap<String, KeyValue> start) {
        return switch (operation) {
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case Range range when range.revision() > revision -> new Failure(ErrorCode.FUTURE_REVISION, revision);
            case Range range -> range(range, lastRevision());
            case Txn txn -> txn(txn, start);
        };
    }

    private Reply txn(Txn txn, NavigableMap<String, KeyValue> start) {
        boolean succeeded = txn.compare().stream().allMatch(compare -> holds(compare, start));
        List<Reply> replies = new ArrayList<>();
        for (TxnOperation operation : succeeded ? txn.success() : txn.failure()) {
            Reply reply = run(operation, start);
            if (reply instanceof Failure) {
                return reply;
            }
            replies.add(reply);
        }
        return new TxnReply(lastRevision(), succeeded, replies);
    }

    private static boolean holds(Compare compare, NavigableMap<String, KeyValue> start) {
        List<KeyValue> found = in(start, compare.key(), compare.rangeEnd());
        if (found.isEmpty()) {
            return compare.target() != Compare.Target.VALUE
                    && relates(compare.result(), Long.compare(0, compare.number()));
        }
        return found.stream()
                .allMatch(kv -> relates(
                        compare.result(),
                        switch (compare.target()) {
                            case VERSION -> Long.compare(kv.version(), compare.number());
                            case CREATE_REVISION -> Long.compare(kv.createRevision(), compare.number());
                            case MOD_REVISION -> Long.compare(kv.modRevision(), compare.number());
                            case LEASE -> Long.compare(kv.lease(), compare.number());
                            case VALUE -> text(kv.value()).compareTo(text(compare.value()));
                        }));
    }

    private static boolean relates(Compare.Result result, int order) {
        return switch (result) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case GREATER -> order > 0;
        };
    }

    private Reply put(Put put) {
        KeyValue old = at(Long.MAX_VALUE).get(text(put.key()));
        long next = revision + 1;
        byte[] value = put.ignoreValue() ? Objects.requireNonNull(old).value() : put.value();
        long lease = put.ignoreLease() ? Objects.requireNonNull(old).lease() : put.lease();
        KeyValue kv = old == null
                ? new KeyValue(put.key(), value, next, next, 1, lease)
                : new KeyValue(put.key(), value, old.createRevision(), next, old.version() + 1, lease);
        if (enforcesQuotas && quotas.values().stream().anyMatch(quota -> exceeds(quota, kv, old))) {
            return new Failure(ErrorCode.QUOTA_EXCEEDED, revision);
        }
        events.add(new Event(next, text(put.key()), kv));
        return new PutReply(next, put.prevKv() ? old : null);
    }

    private boolean exceeds(SetQuota quota, KeyValue added, @Nullable KeyValue replaced) {
        if (!text(added.key()).startsWith(text(quota.prefix()))) {
            return false;
        }
        Quota.Usage usage = usage(quota.prefix());
        long bytes = size(added) - (replaced == null ? 0 : size(replaced));
        return (replaced == null && quota.maxKeys() != 0 && usage.keys() + 1 > quota.maxKeys())
                || (bytes > 0 && quota.maxBytes() != 0 && usage.bytes() + bytes > quota.maxBytes());
    }

    private static long size(KeyValue kv) {
        return (long) kv.key().length + kv.value().length;
    }

    /** Returns the usage of the keys with a prefix. */
    Quota.Usage usage(byte[] prefix) {
        List<KeyValue> found = at(Long.MAX_VALUE).values().stream()
                .filter(kv -> text(kv.key()).startsWith(text(prefix)))
                .toList();
        return new Quota.Usage(
                found.size(), found.stream().mapToLong(NaiveModel::size).sum());
    }

    private Reply delete(DeleteRange delete) {
        List<KeyValue> found = in(at(Long.MAX_VALUE), delete.key(), delete.rangeEnd());
        found.forEach(kv -> events.add(new Event(revision + 1, text(kv.key()), null)));
        return new DeleteReply(lastRevision(), found.size(), delete.prevKv() ? found : List.of());
    }

    /** Reads a range in the same steps as etcd. */
    private Reply range(Range range, long current) {
        if (range.revision() > current) {
            return new Failure(ErrorCode.FUTURE_REVISION, revision);
        }
        if (range.revision() > 0 && range.revision() < compacted) {
            return new Failure(ErrorCode.COMPACTED, revision);
        }
        List<KeyValue> all = in(at(range.revision() > 0 ? range.revision() : current), range.key(), range.rangeEnd());
        if (range.countOnly()) {
            return new RangeReply(current, List.of(), all.size(), false);
        }
        boolean filtered = range.bounds().minMod() != 0
                || range.bounds().maxMod() != 0
                || range.bounds().minCreate() != 0
                || range.bounds().maxCreate() != 0;
        boolean fetchAll = range.sortOrder() != SortOrder.NONE || filtered || range.limit() <= 0;
        List<KeyValue> found =
                new ArrayList<>(fetchAll ? all : all.subList(0, (int) Math.min(all.size(), range.limit() + 1)));
        found.removeIf(kv -> (range.bounds().maxMod() != 0
                        && kv.modRevision() > range.bounds().maxMod())
                || (range.bounds().minMod() != 0
                        && kv.modRevision() < range.bounds().minMod())
                || (range.bounds().maxCreate() != 0
                        && kv.createRevision() > range.bounds().maxCreate())
                || (range.bounds().minCreate() != 0
                        && kv.createRevision() < range.bounds().minCreate()));
        SortOrder order = range.sortTarget() != SortTarget.KEY && range.sortOrder() == SortOrder.NONE
                ? SortOrder.ASCEND
                : range.sortOrder();
        if (order != SortOrder.NONE) {
            Comparator<KeyValue> by = switch (range.sortTarget()) {
                case KEY -> Comparator.comparing(kv -> text(kv.key()));
                case VERSION -> Comparator.comparingLong(KeyValue::version);
                case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
                case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
                case VALUE -> Comparator.comparing(kv -> text(kv.value()));
            };
            found.sort(order == SortOrder.DESCEND ? by.reversed() : by);
        }
        boolean more = range.limit() > 0 && found.size() > range.limit();
        List<KeyValue> kept = more ? found.subList(0, (int) range.limit()) : found;
        List<KeyValue> shown = range.keysOnly()
                ? kept.stream()
                        .map(kv -> new KeyValue(
                                kv.key(), bytes(""), kv.createRevision(), kv.modRevision(), kv.version(), kv.lease()))
                        .toList()
                : kept;
        return new RangeReply(current, shown, all.size(), more);
    }

    private static List<KeyValue> in(NavigableMap<String, KeyValue> state, byte[] key, byte[] rangeEnd) {
        return state.values().stream()
                .filter(kv -> isIn(text(kv.key()), text(key), text(rangeEnd)))
                .toList();
    }

    private static boolean isIn(String key, String from, String end) {
        if (end.isEmpty()) {
            return key.equals(from);
        }
        return key.compareTo(from) >= 0 && (end.equals("\0") || key.compareTo(end) < 0);
    }

    /** Returns whether any combination of branches puts a key twice, or puts and deletes it. */
    private static boolean writesTwice(Txn txn) {
        return ways(txn).stream().anyMatch(NaiveModel::clashes);
    }

    private static List<List<TxnOperation>> ways(Txn txn) {
        List<List<TxnOperation>> ways = new ArrayList<>(ways(txn.success()));
        ways.addAll(ways(txn.failure()));
        return ways;
    }

    private static List<List<TxnOperation>> ways(List<TxnOperation> operations) {
        List<List<TxnOperation>> ways = List.of(List.of());
        for (TxnOperation operation : operations) {
            List<List<TxnOperation>> tails = operation instanceof Txn inner ? ways(inner) : List.of(List.of(operation));
            List<List<TxnOperation>> longer = new ArrayList<>();
            for (List<TxnOperation> head : ways) {
                for (List<TxnOperation> tail : tails) {
                    List<TxnOperation> joined = new ArrayList<>(head);
                    joined.addAll(tail);
                    longer.add(joined);
                }
            }
            ways = longer;
        }
        return ways;
    }

    private static boolean clashes(List<TxnOperation> operations) {
        Set<String> puts = new HashSet<>();
        for (TxnOperation operation : operations) {
            if (operation instanceof Put put && !puts.add(text(put.key()))) {
                return true;
            }
        }
        return operations.stream()
                .anyMatch(operation -> operation instanceof DeleteRange delete
                        && puts.stream().anyMatch(key -> isIn(key, text(delete.key()), text(delete.rangeEnd()))));
    }

    @Override
    public String toString() {
        return "revision " + revision + ", compacted " + compacted + ", keys "
                + Arrays.toString(at(revision).keySet().toArray());
    }
}
