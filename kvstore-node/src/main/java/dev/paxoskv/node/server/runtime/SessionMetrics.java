package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.session.ClientSessionTable;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;

/** The metrics of the client sessions. */
record SessionMetrics(MeterRegistry registry, ReplicatedStore store) {

    void register() {
        gauge("paxoskv.client.sessions", "Open client sessions", ClientSessionTable::size);
        gauge(
                "paxoskv.client.sessions.bytes",
                "Estimated heap for the client sessions and their results; a part of paxoskv_memory_leases_bytes",
                ClientSessionTable::bytes);
        counter(
                "paxoskv.client.sessions.evicted",
                "Client sessions that were ended because a limit was reached",
                ClientSessionTable::evicted);
        counter(
                "paxoskv.client.sessions.retries",
                "Retried writes that got a stored result, through any member",
                ClientSessionTable::repeated);
    }

    private void gauge(String name, String description, ToDoubleFunction<ClientSessionTable> value) {
        Gauge.builder(name, () -> read(value)).description(description).register(registry);
    }

    private void counter(String name, String description, ToDoubleFunction<ClientSessionTable> value) {
        FunctionCounter.builder(name, store, _ -> read(value))
                .description(description)
                .register(registry);
    }

    private double read(ToDoubleFunction<ClientSessionTable> value) {
        ReadView state = store.applied();
        return state == null ? 0 : value.applyAsDouble(state.leases().sessions());
    }
}
