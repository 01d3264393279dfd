package dev.paxoskv.node.faults;

import dev.paxoskv.node.faults.WatchLog.Change;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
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
 * rejected write. The calls on each key must also be linearizable, apart from revisions.
 */
final class Judge {
    private final History history;
    private final List<WatchLog> watchers;
    private final WatchLog.Past past;
    private final List<String> violations = new ArrayList<>();

    private Judge(History history, List<WatchLog> watchers) {
        this.history = history;
        this.watchers = watchers;
        this.past = watchers.getFirst().past();
    }

    /** Returns all violations. */
    static List<String> judge(History history, List<WatchLog> watchers) {
        Judge judge = new Judge(history, watchers);
        judge.checkThatWatchersAgree();
        judge.checkThatWritesTakeEffectOnce();
        judge.checkThatAcknowledgedWritesExist();
        judge.checkThatReadsShowCurrentValues();
        judge.checkLinearizability();
        return judge.violations;
    }

    private void checkThatWatchersAgree() {
        for (WatchLog watcher : watchers) {
            watcher.violation().ifPresent(violations::add);
            watchers.getFirst().difference(watcher).ifPresent(violations::add);
        }
    }

    private void checkThatWritesTakeEffectOnce() {
        Map<Change, Call> writes = new HashMap<>();
        for (Call call : history.calls()) {
            if (call.write != null && call.write.value() != null) {
                writes.put(new Change(0, call.key, call.write.value()), call);
            }
        }
        Set<Change> seen = new HashSet<>();
        for (Change change : watchers.getFirst().changes()) {
            if (change.value() == null) {
                continue;
            }
            Change write = new Change(0, change.key(), change.value());
            Call call = writes.get(write);
            if (call == null) {
                violations.add(change + " was written by no client");
            } else if (call.end == Call.End.NOTHING || (call.end == Call.End.ANSWERED && !call.succeeded)) {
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
