package dev.paxoskv.node.api.limits;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.scope.Scope;
import dev.paxoskv.node.service.metrics.RequestMetrics;
import io.netty.channel.Channel;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** What the clients of one port share, whichever protocol they speak. Thread-safe. */
public final class PortBudgets {
    /** The limit for the watch streams of a connection, and that for its waiting calls. jetcd has a stream for each watcher. */
    public static final int LASTING_CALLS_OF_CONNECTION = 12_000;

    /** A connection can have this multiple of the lasting calls that are left. */
    private static final int LASTING_SHARE = 3;

    /** Each kind gets this fraction of its limit even if the node has no lasting calls left, so that none is crowded out. */
    private static final int ASSURED_FRACTION = 16;

    private static final Budget LASTING_OF_PROCESS = new Budget(MemoryPlan.ofProcess()::lastingCalls);
    private static final Budget CONNECTIONS_OF_PROCESS = new Budget(MemoryPlan.ofProcess()::connections);

    static {
        MemoryPlan.ofProcess().followLastingCalls(LASTING_OF_PROCESS::used);
        MemoryPlan.ofProcess().followConnections(CONNECTIONS_OF_PROCESS::used);
    }

    private final Budget lastingOfNode;
    private final Budget connections;
    private final Budget watchConnections;
    private final Map<CallKind, Budget> calls = new EnumMap<>(CallKind.class);
    private final int lastingCallsOfConnection;
    private final MemoryLimits memory;

    /** Creates the budgets. Both limits for calls apply to each {@link CallKind} separately. */
    public PortBudgets(int connections, int calls, int lastingCallsOfConnection, MemoryLimits memory) {
        this(connections, calls, lastingCallsOfConnection, memory, LASTING_OF_PROCESS);
    }

    PortBudgets(int connections, int calls, int lastingCallsOfConnection, MemoryLimits memory, Budget lastingOfNode) {
        this.lastingOfNode = lastingOfNode;
        this.connections = new Budget(connections);
        this.lastingCallsOfConnection = lastingCallsOfConnection;
        this.memory = memory;
        watchConnections = new Budget(connections - Math.ceilDiv(connections, 20));
        for (CallKind kind : CallKind.values()) {
            this.calls.put(kind, new Budget(calls));
        }
    }

    public MemoryLimits memory() {
        return memory;
    }

    /** Counts a connection that has no event loop yet. Closes it and returns false if the port or the node has too many. */
    public boolean admit(Channel accepted) {
        Scope scope = ClientConnection.of(accepted).scope();
        if (scope.take(connections, 1) && scope.take(CONNECTIONS_OF_PROCESS, 1)) {
            return true;
        }
        scope.end();
        accepted.unsafe().closeForcibly();
        return false;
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
        long share = kind == CallKind.SHORT ? left : Math.min(lastingCallsOfConnection, LASTING_SHARE * left);
        boolean fillsConnection = kind == CallKind.WATCH && !connection.isMultiplexed();
        boolean admitted = own.used() < share
                && (!fillsConnection || call.take(watchConnections, 1))
                && call.take(all, 1)
                && call.take(own, 1);
        if (admitted && kind != CallKind.SHORT) {
            var _ = call.take(lastingOfNode, 1); // an assured call can exceed it
            connection.keepRoomForShortCalls();
        }
        return admitted;
    }

    private long lastingLeft(Budget ofKind) {
        long assured = ofKind.limit() / ASSURED_FRACTION - ofKind.used();
        return Math.min(ofKind.left(), Math.max(assured, lastingOfNode.left()));
    }

    /** Registers the gauges of all budgets. */
    public void report(RequestMetrics metrics, String port) {
        BiConsumer<String, Budget> gauges = (name, budget) -> metrics.budget(port, name, budget::used, budget::limit);
        gauges.accept("connections", connections);
        gauges.accept("watch_connections", watchConnections);
        calls.forEach((kind, budget) -> gauges.accept(kind.budget(), budget));
        gauges.accept("lasting_calls", lastingOfNode);
        gauges.accept("request_bytes", memory.requests());
        metrics.budget(port, "unread_bytes", memory.answers()::bytes, memory.answers()::limit);
    }
}
