package dev.paxoskv.node.simulation.oracles;

import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.Operations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the calls on one key are linearizable. Then a single register could give the same answers, with each
 * call taking effect between its start and its end. The check uses neither revisions nor logs. Calls without an answer
 * may take effect at any time after their start, or never.
 *
 * <p>The search is Wing and Gong's (<em>Testing and Verifying Concurrent Objects</em>, 1993) with Lowe's cache of
 * visited configurations (<em>Testing for Linearizability</em>, 2017).
 */
public final class RegisterChecker {
    private static final int BUDGET = 200_000;

    /** Stands for all values that no call reads or expects. No answer can tell them apart. */
    private static final String UNOBSERVED = "a value that no call reads or expects";

    private final List<Call> calls;
    private final Set<@Nullable String> observed = new HashSet<>();
    private final BitSet done = new BitSet();
    private final Set<Configuration> seen = new HashSet<>();
    private int steps;

    /** The result of a check. */
    public enum Verdict {
        YES,
        NO,
        /** The search exceeded its budget. */
        TOO_LONG
    }

    /**
     * A state of the search: all calls before the first open one and these others are done, and the register has this
     * value.
     */
    private record Configuration(
            int first, BitSet others, @Nullable String value) {}

    /** What a write does at one place in the order. Open writes with the same effect can replace each other. */
    private record Effect(boolean conditional, @Nullable String value) {}

    /** One place in the order: the call that is there now, and the other calls to try there. */
    private static final class Step {
        final @Nullable String before;
        final Deque<Integer> choices;
        int taken = -1;

        Step(@Nullable String before, Deque<Integer> choices) {
            this.before = before;
            this.choices = choices;
        }
    }

    private RegisterChecker(List<Call> calls) {
        this.calls = calls;
        for (Call call : calls) {
            if (call.kind == Call.Kind.READ) {
                observed.add(call.seen);
            } else if (call.write instanceof Operations.CompareAndSet swap) {
                observed.add(swap.expected());
            }
        }
    }

    public static Verdict check(List<Call> history) {
        List<Call> relevant = new ArrayList<>();
        for (Call call : history) {
            if (constrains(call)) {
                relevant.add(call);
            }
        }
        relevant.sort(Comparator.comparingLong(call -> call.started));
        return new RegisterChecker(relevant).search();
    }

    /**
     * Whether a call says anything about the key. Reads without an answer, writes without an effect and rejected tokens
     * do not.
     */
    private static boolean constrains(Call call) {
        return switch (call.end) {
            case NOTHING -> false;
            case OPEN -> call.kind == Call.Kind.WRITE;
            case ANSWERED ->
                call.kind != Call.Kind.WRITE || call.succeeded || call.write instanceof Operations.CompareAndSet;
        };
    }

    private Verdict search() {
        Deque<Step> path = new ArrayDeque<>();
        path.push(new Step(null, choices(null)));
        while (!path.isEmpty()) {
            Step step = path.peek();
            if (step.taken >= 0) {
                done.clear(step.taken);
            }
            if (step.choices.isEmpty()) {
                path.pop();
                continue;
            }
            step.taken = step.choices.removeFirst();
            done.set(step.taken);
            String value = after(calls.get(step.taken), step.before);
            if (firstEndOfRemaining() == Long.MAX_VALUE) {
                return Verdict.YES;
            }
            if (++steps > BUDGET) {
                return Verdict.TOO_LONG;
            }
            path.push(new Step(value, isNew(value) ? choices(value) : new ArrayDeque<>()));
        }
        return firstEndOfRemaining() == Long.MAX_VALUE ? Verdict.YES : Verdict.NO;
    }

    private boolean isNew(@Nullable String value) {
        int first = done.nextClearBit(0);
        return seen.add(new Configuration(first, done.get(first, Math.max(first, done.length())), value));
    }

    /** The calls to try next: only one read-only call if one fits, otherwise writes, those with an answer first. */
    private Deque<Integer> choices(@Nullable String value) {
        List<Integer> concurrent = concurrent();
        Deque<Integer> choices = new ArrayDeque<>();
        for (int i : concurrent) {
            Call call = calls.get(i);
            if (call.end == Call.End.ANSWERED && possible(call, value)) {
                if (isReadOnly(call)) {
                    return new ArrayDeque<>(List.of(i));
                }
                choices.add(i);
            }
        }
        choices.addAll(usefulOpenWrites(concurrent, value));
        return choices;
    }

    /** The remaining calls that started before any remaining call ended. Only these can be the next one. */
    private List<Integer> concurrent() {
        List<Integer> concurrent = new ArrayList<>();
        long firstEnd = firstEndOfRemaining();
        for (int i = done.nextClearBit(0);
                i < calls.size() && calls.get(i).started < firstEnd;
                i = done.nextClearBit(i + 1)) {
            concurrent.add(i);
        }
        return concurrent;
    }

    /**
     * The writes without an answer that make another call possible, and only the first one for each effect. Such
     * writes have no end, so a skipped one can take effect later. Without this rule, each would double the search.
     */
    private List<Integer> usefulOpenWrites(List<Integer> concurrent, @Nullable String value) {
        List<Call> blocked = concurrent.stream()
                .map(calls::get)
                .filter(call -> !possible(call, value))
                .toList();
        List<Integer> useful = new ArrayList<>();
        Set<Effect> effects = new HashSet<>();
        for (int i : concurrent) {
            Call write = calls.get(i);
            if (write.end == Call.End.OPEN && possible(write, value)) {
                String next = after(write, value);
                if (blocked.stream().anyMatch(call -> possible(call, next))
                        && effects.add(new Effect(write.write instanceof Operations.CompareAndSet, next))) {
                    useful.add(i);
                }
            }
        }
        return useful;
    }

    /** Whether a call changes nothing. If it fits at this place, the search needs to try no other call there. */
    private static boolean isReadOnly(Call call) {
        return call.end == Call.End.ANSWERED && (call.kind == Call.Kind.READ || !call.succeeded);
    }

    private long firstEndOfRemaining() {
        long first = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0);
                i < calls.size() && calls.get(i).started < first;
                i = done.nextClearBit(i + 1)) {
            first = Math.min(first, calls.get(i).ended);
        }
        return first;
    }

    private static boolean possible(Call call, @Nullable String value) {
        if (call.kind == Call.Kind.READ) {
            return Objects.equals(call.seen, value);
        }
        if (call.requireWrite() instanceof Operations.CompareAndSet swap) {
            boolean holds = Objects.equals(swap.expected(), value);
            return call.end == Call.End.OPEN ? holds : holds == call.succeeded;
        }
        return true;
    }

    private @Nullable String after(Call call, @Nullable String value) {
        if (call.kind == Call.Kind.READ || (call.end == Call.End.ANSWERED && !call.succeeded)) {
            return value;
        }
        String written = call.requireWrite().value();
        return observed.contains(written) ? written : UNOBSERVED;
    }
}
