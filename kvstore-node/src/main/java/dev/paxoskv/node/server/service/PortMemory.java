package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.admission.Ledger;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.insight.Pressure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** The ledgers of all client ports, for the metrics and the status of the node. Thread-safe. */
public final class PortMemory {
    private final Map<String, MemoryLimits> ports = new ConcurrentSkipListMap<>();

    /** What a ledger counts. */
    public enum Use {
        REQUESTS("requests", "request_memory"),
        ANSWERS("answers", "answer_memory");

        private final String text;
        private final String label;

        Use(String text, String label) {
            this.text = text;
            this.label = label;
        }

        /** Its name in the metrics. */
        public String label() {
            return label;
        }

        private Ledger of(MemoryLimits port) {
            return this == REQUESTS ? port.requests() : port.answers().ledger();
        }
    }

    public void add(String port, MemoryLimits memory) {
        ports.put(port, memory);
    }

    public Stream<Ledger> ledgers(Use use) {
        return ports.values().stream().map(use::of);
    }

    /** The ledgers in which a wait has taken a second within the last minute. */
    List<Pressure.Shortage> shortages() {
        return Stream.of(Use.values())
                .flatMap(use -> ports.entrySet().stream()
                        .flatMap(port -> shortage(port.getKey(), use, use.of(port.getValue()))))
                .toList();
    }

    private static Stream<Pressure.Shortage> shortage(String port, Use use, Ledger ledger) {
        return ledger.waits().recentCause().stream()
                .map(most -> new Pressure.Shortage(port, use.text, most.client(), most.bytes(), ledger.capacity()));
    }
}
