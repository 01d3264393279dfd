package dev.paxoskv.node.simulation.clients;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import dev.paxoskv.node.simulation.oracles.ReferenceStore;
import dev.paxoskv.node.simulation.oracles.RegisterChecker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The requests and answers of all clients in real time. Checks that they are linearizable. */
public final class History {
    private final List<Call> calls = new ArrayList<>();
    private long instants;
    private long undecided;

    /** A client sends a write. */
    public Call write(long number, ClientWrite write) {
        return add(Call.writing(number, write, ++instants));
    }

    /** A client sends a read. */
    public Call read(long number, boolean stale, String key) {
        return add(Call.reading(number, stale, key, ++instants));
    }

    private Call add(Call call) {
        calls.add(call);
        return call;
    }

    /** The client receives an answer. */
    public void answered(Call call, long revision, boolean succeeded, @Nullable String seen) {
        call.end = Call.End.ANSWERED;
        call.ended = ++instants;
        call.revision = revision;
        call.succeeded = succeeded;
        call.seen = seen;
    }

    /** The client learns that the call had no effect and never will. */
    public void nothing(Call call) {
        call.end = Call.End.NOTHING;
        call.ended = ++instants;
    }

    /** All calls, in the order of their starts. */
    public List<Call> calls() {
        return calls;
    }

    /** The number of keys whose check exceeded its budget. */
    public long undecided() {
        return undecided;
    }

    /** Checks all calls so far. */
    public void check(ReferenceStore reference) {
        valuesAtRevisions(reference);
        checkOrder();
    }

    /** Checks the calls against real time and against each other. */
    public void checkOrder() {
        revisionsFollowRealTime();
        everyKeyIsARegister();
    }

    private void valuesAtRevisions(ReferenceStore reference) {
        for (Call call : calls) {
            if (call.end == Call.End.ANSWERED && call.kind != Call.Kind.WRITE) {
                String value = reference.value(call.key, call.revision);
                require(
                        Objects.equals(value, call.seen),
                        "read shows the value of its revision",
                        () -> call + ", but the value was " + value);
            }
        }
    }

    /** A call that starts after another has ended sees a revision at least as high, and a higher one if it writes. */
    private void revisionsFollowRealTime() {
        List<Call> answered = new ArrayList<>();
        for (Call call : calls) {
            if (call.end == Call.End.ANSWERED && call.kind != Call.Kind.STALE_READ) {
                answered.add(call);
            }
        }
        List<Call> byEnd = new ArrayList<>(answered);
        byEnd.sort(Comparator.comparingLong(call -> call.ended));
        answered.sort(Comparator.comparingLong(call -> call.started));
        int ended = 0;
        Call highest = null;
        for (Call call : answered) {
            while (ended < byEnd.size() && byEnd.get(ended).ended < call.started) {
                Call candidate = byEnd.get(ended++);
                highest = highest == null || candidate.revision > highest.revision ? candidate : highest;
            }
            follows(highest, call);
        }
    }

    private static void follows(@Nullable Call before, Call call) {
        if (before == null) {
            return;
        }
        require(call.revision >= before.revision, "real time", () -> call + " after " + before);
        boolean advances = call.succeeded && call.write != null && !(call.write instanceof Operations.Delete);
        require(!advances || call.revision > before.revision, "real time", () -> call + " after " + before);
    }

    private void everyKeyIsARegister() {
        Map<String, List<Call>> byKey = new TreeMap<>();
        for (Call call : calls) {
            if (call.kind != Call.Kind.STALE_READ) {
                byKey.computeIfAbsent(call.key, absent -> new ArrayList<>()).add(call);
            }
        }
        for (Map.Entry<String, List<Call>> key : byKey.entrySet()) {
            switch (RegisterChecker.check(key.getValue())) {
                case YES -> {}
                case TOO_LONG -> undecided++;
                case NO ->
                    throw new Violation(
                            "linearizable",
                            "no order explains the answers for key " + key.getKey() + ": " + key.getValue());
            }
        }
    }
}
