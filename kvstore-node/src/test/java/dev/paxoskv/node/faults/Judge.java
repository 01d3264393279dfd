package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Stored;
import dev.paxoskv.node.faults.WatchLog.Change;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks the results that clients and watchers received for keys that did not exist at first. All clients have ended, and
 * all watchers have received all changes. Not thread-safe.
 *
 * <p>Watchers show the order of all writes. They must show each acknowledged write at its revision, no write twice, and no
 * rejected write. The calls on each key must also be linearizable, apart from revisions. Without watchers, the old revisions
 * of the nodes show that order.
 */
final class Judge {
    /** The revision of a read whose answer names none. No client may delete its key. */
    static final long NO_REVISION = Long.MIN_VALUE;

    /** The number of revisions at which the data of all nodes is compared. */
    private static final int SAMPLES = 20;

    private final History history;
    private final List<WatchLog> watchers;
    private final WatchLog.Past past;
    private final List<String> violations = new ArrayList<>();

    /** The data of one node. */
    interface Contents {
        /** All keys at a revision, in key order. */
        List<Stored> at(long revision);
    }

    private Judge(History history, List<WatchLog> watchers) {
        this.history = history;
        this.watchers = watchers;
        this.past = watchers.getFirst().past();
    }

    /** Returns all violations. */
    static List<String> judge(History history, List<WatchLog> watchers) {
        Judge judge = new Judge(history, watchers);
        judge.inferRevisionsOfReads();
        judge.checkThatWatchersAgree();
        judge.checkThatRevisionsAreUnique();
        judge.checkThatWritesTakeEffectOnce();
        judge.checkThatAcknowledgedWritesExist();
        judge.checkThatReadsShowCurrentValues();
        judge.checkLinearizability();
        return judge.violations;
    }

    /**
     * Returns all violations, according to the data of the nodes. The history has all writes to the store, and no revision
     * is compacted.
     *
     * @param revision the current revision of all nodes
     */
    static List<String> judge(History history, List<? extends Contents> nodes, long revision) {
        List<String> violations = differences(nodes, revision);
        WatchLog changes = replay(nodes, revision, violations);
        violations.addAll(judge(history, List.of(changes)));
        return violations;
    }

    private static List<String> differences(List<? extends Contents> nodes, long revision) {
        List<String> differences = new ArrayList<>();
        for (long at = revision; at >= 1; at -= Math.max(1, revision / SAMPLES)) {
            List<Stored> first = nodes.getFirst().at(at);
            for (int i = 1; i < nodes.size(); i++) {
                List<Stored> other = nodes.get(i).at(at);
                if (!first.equals(other)) {
                    differences.add("nodes 0 and " + i + " differ at revision " + at + ": " + first + " and " + other);
                }
            }
        }
        return differences;
    }

    /** Reads each revision from one node, in turn, and returns what a watcher would have received. */
    private static WatchLog replay(List<? extends Contents> nodes, long revision, List<String> violations) {
        WatchLog log = new WatchLog("the nodes", 1); // an empty store is at revision 1
        List<Stored> before = List.of();
        for (long at = 2; at <= revision; at++) {
            List<Stored> now = nodes.get((int) (at % nodes.size())).at(at);
            List<Change> changes = changes(before, now, at, violations);
            if (changes.isEmpty()) {
                violations.add("revision " + at + " has no write");
            }
            log.add(changes);
            before = now;
        }
        return log;
    }

    private static List<Change> changes(List<Stored> before, List<Stored> now, long revision, List<String> violations) {
        Map<String, Stored> old = new HashMap<>();
        before.forEach(each -> old.put(each.key(), each));
        List<Change> changes = new ArrayList<>();
        for (Stored stored : now) {
            Stored previous = old.remove(stored.key());
            if (stored.equals(previous)) {
                continue;
            }
            changes.add(new Change(revision, stored.key(), Long.toString(stored.number())));
            if (stored.modRevision() != revision
                    || stored.version() != (previous == null ? 1 : previous.version() + 1)) {
                violations.add(stored + " cannot follow " + previous + " at revision " + revision);
            }
        }
        old.keySet().forEach(deleted -> changes.add(new Change(revision, deleted, null)));
        return changes;
    }

    /**
     * Gives each read without a revision the lowest one that it can have: that of its value, or of a call that had ended
     * before it started. If the read was stale, the key has another value at that revision.
     */
    private void inferRevisionsOfReads() {
        Map<Change, Long> written = new HashMap<>();
        for (Change change : watchers.getFirst().changes()) {
            written.putIfAbsent(new Change(0, change.key(), change.value()), change.revision());
        }
        for (Call read : history.calls()) {
            if (read.revision == NO_REVISION) {
                long ofValue = read.seen == null ? 0 : written.getOrDefault(new Change(0, read.key, read.seen), 0L);
                read.revision = history.calls().stream()
                        .filter(earlier -> earlier.ended < read.started)
                        .mapToLong(Call::revision)
                        .reduce(ofValue, Math::max);
            }
        }
    }

    private void checkThatWatchersAgree() {
        for (WatchLog watcher : watchers) {
            watcher.violation().ifPresent(violations::add);
            watchers.getFirst().difference(watcher).ifPresent(violations::add);
        }
    }

    /** Each request has a value of its own, which it may write to several keys. */
    private void checkThatRevisionsAreUnique() {
        Map<Long, ClientWrite> owners = new HashMap<>();
        for (Call call : history.calls()) {
            ClientWrite write = call.acknowledged();
            if (write == null || write.value() == null) {
                continue;
            }
            ClientWrite other = owners.put(call.revision, write);
            if (other != null && !Objects.equals(other.value(), write.value())) {
                violations.add("revision " + call.revision + " was granted to " + other + " and to " + write);
            }
        }
    }

    private void checkThatWritesTakeEffectOnce() {
        Map<Change, Call> writes = new HashMap<>();
        for (Call call : history.calls()) {
            if (call.write != null) {
                writes.put(new Change(0, call.key, call.write.value()), call);
            }
        }
        Set<Change> seen = new HashSet<>();
        for (Change change : watchers.getFirst().changes()) {
            Change write = new Change(0, change.key(), change.value());
            Call call = writes.get(write);
            if (call == null) {
                violations.add(change + " was written by no client");
                continue;
            }
            if (change.value() == null) {
                continue; // all deletes of a key look the same
            }
            if (call.end == Call.End.NOTHING || (call.end == Call.End.ANSWERED && !call.succeeded)) {
                violations.add(change + " took effect, but its client was told that it did not: " + call);
            }
            if (!seen.add(write)) {
                violations.add(change + " took effect twice: " + call);
            }
        }
    }

    private void checkThatAcknowledgedWritesExist() {
        Set<Change> changes = new HashSet<>(watchers.getFirst().changes());
        for (Call call : history.calls()) {
            if (call.end != Call.End.ANSWERED || !call.succeeded || call.write == null) {
                continue;
            }
            String value = call.write.value();
            boolean isThere = value == null
                    ? past.value(call.key, call.revision) == null
                    : changes.contains(new Change(call.revision, call.key, value));
            if (!isThere) {
                violations.add("an acknowledged write is lost: " + call);
            }
        }
    }

    private void checkThatReadsShowCurrentValues() {
        for (Call call : history.calls()) {
            boolean read = call.end == Call.End.ANSWERED && call.kind != Call.Kind.WRITE;
            String value = past.value(call.key, call.revision);
            if (read && !Objects.equals(value, call.seen)) {
                violations.add("a read shows another value than " + value + ", which was there: " + call);
            }
        }
    }

    private void checkLinearizability() {
        try {
            history.checkOrder();
        } catch (Violation violation) {
            violations.add(String.valueOf(violation.getMessage()));
        }
    }
}
