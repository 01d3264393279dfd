package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * What the clients of one port share, whichever protocol they speak. Thread-safe.
 *
 * <p>Each open call takes one <em>place</em>. Of the places that other connections do not use, one connection can take
 * three quarters for its watch streams, likewise for its waiting calls, and half for its short calls.
 * While a crowded port reads its busy connections one after the other, the last share is eight ninths.
 */
public final class PortBudgets {
    /** The limit for the watch streams of a connection, and that for its waiting calls. jetcd has a stream for each watcher. */
    public static final int LASTING_CALLS_OF_CONNECTION = 12_000;

    /** A connection can have this multiple of the lasting calls that are left. */
    private static final int LASTING_SHARE = 3;

    /** Each kind gets this fraction of its limit even if the node has no lasting calls left, so that none is crowded out. */
    private static final int ASSURED_FRACTION = 16;

    private static final long DRAIN_NANOS = 1_000_000_000;

    private static final Budget LASTING_OF_PROCESS = new Budget(MemoryPlan.ofProcess()::lastingCalls);
    private static final Budget CONNECTIONS_OF_PROCESS =
            new Budget(() -> Math.min(MemoryPlan.ofProcess().connections(), DescriptorLimit.OF_NODE));

    static {
        MemoryPlan.ofProcess().followLastingCalls(LASTING_OF_PROCESS::used);
        MemoryPlan.ofProcess().followConnections(CONNECTIONS_OF_PROCESS::used);
    }

    private final Budget lastingOfNode;
    private final Budget connections;
    private final Budget watchConnections;
    private final Budget draining = new Budget(1);
    private final Map<CallKind, Budget> calls = new EnumMap<>(CallKind.class);
    private final int lastingCallsOfConnection;
    private final MemoryLimits memory;
    private final LongSupplier clock;
    private volatile long lastDrain;

    /** Creates the budgets. Both limits for calls apply to each {@link CallKind} separately. */
    public PortBudgets(int connections, int calls, int lastingCallsOfConnection, MemoryLimits memory) {
        this(connections, calls, lastingCallsOfConnection, memory, LASTING_OF_PROCESS, System::nanoTime);
    }

    PortBudgets(
            int connections,
            int calls,
            int lastingCallsOfConnection,
            MemoryLimits memory,
            Budget lastingOfNode,
            LongSupplier clock) {
        this.clock = clock;
        lastDrain = clock.getAsLong();
        this.lastingOfNode = lastingOfNode;
        long most = Math.min(connections, DescriptorLimit.OF_PORT);
        this.connections = new Budget(most);
        this.lastingCallsOfConnection = lastingCallsOfConnection;
        this.memory = memory;
        watchConnections = new Budget(most - Math.ceilDiv(most, 20));
        for (CallKind kind : CallKind.values()) {
            this.calls.put(kind, new Budget(calls));
        }
    }

    public MemoryLimits memory() {
        return memory;
    }

    boolean admit(ClientConnection connection) {
        return connection.scope().take(connections, 1) && connection.scope().take(CONNECTIONS_OF_PROCESS, 1);
    }

    /**
     * Counts a call until its scope ends. The share of a connection depends on what is left, so that a few clients cannot use
     * all. On the event loop of the connection.
     *
     * @return false if the call must be rejected
     */
    public boolean admit(ClientConnection connection, Scope call, CallKind kind) {
        Budget all = Objects.requireNonNull(calls.get(kind));
        Budget own = connection.calls(kind);
        long left = (kind == CallKind.SHORT ? all.left() : lastingLeft(all)) - 1;
        // the connection that a crowded port is reading needs places for all its calls
        long share = kind == CallKind.SHORT
                ? left * (draining.used() > 0 ? 8 : 1)
                : Math.min(lastingCallsOfConnection, LASTING_SHARE * left);
        boolean fillsConnection = kind == CallKind.WATCH && !connection.isMultiplexed();
        boolean admitted = own.used() < share
                && (!fillsConnection || call.take(watchConnections, 1))
                && call.take(all, 1)
                && call.take(own, 1);
        if (!admitted) {
            connection.rejected(kind.limit());
            return false;
        }
        if (kind != CallKind.SHORT) {
            var _ = call.take(lastingOfNode, 1); // an assured call can exceed it
        }
        Http2Intake intake = connection.intake();
        if (intake != null) {
            intake.limits().admitted(this);
        }
        return true;
    }

    /** Whether a third of the places for short calls are taken. */
    boolean isCrowded() {
        Budget all = Objects.requireNonNull(calls.get(CallKind.SHORT));
        return all.used() > all.limit() / 3;
    }

    /**
     * Lets one connection of a crowded port be read until a scope ends. It waits for places for its calls, but not for long, because
     * the calls that have them may wait for such a turn too.
     */
    boolean drains(Scope turn) {
        Budget all = Objects.requireNonNull(calls.get(CallKind.SHORT));
        long now = clock.getAsLong();
        boolean starts = (all.left() > all.limit() / 4 || now - lastDrain > DRAIN_NANOS) && turn.take(draining, 1);
        if (starts) {
            lastDrain = now;
        }
        return starts;
    }

    private long lastingLeft(Budget ofKind) {
        long assured = ofKind.limit() / ASSURED_FRACTION - ofKind.used();
        return Math.min(ofKind.left(), Math.max(assured, lastingOfNode.left()));
    }

    /** Registers the two gauges of a budget. */
    public interface Gauges {
        void budget(String port, String name, LongSupplier used, LongSupplier limit);
    }

    /** Registers the gauges of all budgets. */
    public void report(Gauges metrics, String port) {
        BiConsumer<String, Budget> gauges = (name, budget) -> metrics.budget(port, name, budget::used, budget::limit);
        gauges.accept("connections", connections);
        gauges.accept("watch_connections", watchConnections);
        calls.forEach((kind, budget) -> gauges.accept(kind.limit().label(), budget));
        gauges.accept("lasting_calls", lastingOfNode);
        Ledger answers = memory.answers().ledger();
        metrics.budget(port, Limit.REQUEST_BYTES.label(), memory.requests()::used, memory.requests()::capacity);
        metrics.budget(port, Limit.UNREAD_BYTES.label(), answers::used, answers::capacity);
    }
}
