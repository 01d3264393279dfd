package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.server.admission.Ledger;
import dev.paxoskv.node.server.admission.MemoryWaits;
import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.fairness.Scheduler;
import dev.paxoskv.node.server.fairness.Waits;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.service.PortMemory;
import dev.paxoskv.node.server.service.Turns;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Shows which limits reject, and which classes wait. Users and connections are no labels, because clients choose their number. */
public record FairnessMetrics(MeterRegistry registry) implements Turns.Listener {

    public void follow(Turns turns) {
        Gauge.builder("paxoskv.fairness.window.bytes", turns::writeWindow)
                .description("Current limit for the writes of this node's clients that are in the log,"
                        + " but not applied yet")
                .register(registry);
        for (Limit limit : Limit.values()) {
            FunctionCounter.builder("paxoskv.rejections", turns.rejections(), all -> (double) all.total(limit))
                    .description("Requests, streams and connections that a limit has rejected")
                    .tag("limit", limit.label())
                    .register(registry);
        }
        FunctionCounter.builder("paxoskv.requests.overloaded", turns.rejections(), Rejections::overloaded)
                .description("Sum of paxoskv_rejections_total, without the rejections by the limits of classes")
                .register(registry);
        turns.reportTo(this);
        for (PortMemory.Use use : PortMemory.Use.values()) {
            follow(turns.memory(), use);
        }
    }

    /** Waits for memory count like those for a turn. A port knows no classes. */
    private void follow(PortMemory memory, PortMemory.Use use) {
        Function<ToDoubleFunction<MemoryWaits>, ToDoubleFunction<PortMemory>> sum = figure ->
                all -> all.ledgers(use).map(Ledger::waits).mapToDouble(figure).sum();
        waits(
                Tags.of("work", use.label(), "class", "default"),
                memory,
                sum.apply(MemoryWaits::waiting),
                sum.apply(MemoryWaits::delayed),
                sum.apply(MemoryWaits::seconds));
        Gauge.builder(
                        "paxoskv.fairness.largest.holder.bytes",
                        () -> memory.ledgers(use)
                                .mapToLong(ledger -> ledger.largestHolder().bytes())
                                .max()
                                .orElse(0))
                .description("Memory of the connection that holds the most")
                .tag("work", use.label())
                .register(registry);
    }

    private <T> void waits(
            Tags tags,
            T counts,
            ToDoubleFunction<T> waiting,
            ToDoubleFunction<T> delayed,
            ToDoubleFunction<T> seconds) {
        Gauge.builder("paxoskv.fairness.waiting", counts, waiting)
                .strongReference(true)
                .description("Requests and streams that wait in a queue of the scheduler, or for memory")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.delayed", counts, delayed)
                .description("Waits for memory, and waits of at least a millisecond in a queue of the scheduler")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.wait.seconds", counts, seconds)
                .description("Total time of the waits in paxoskv_fairness_delayed_total")
                .tags(tags)
                .register(registry);
    }

    @Override
    public void counts(Scheduler.Series series, Waits waits) {
        Tags tags = Tags.of(
                "work",
                series.work().label(),
                "class",
                series.requestClass().isEmpty() ? "default" : series.requestClass());
        waits(tags, waits, Waits::waiting, Waits::delayed, its -> its.micros() / 1e6);
        FunctionCounter.builder("paxoskv.fairness.rejected", waits, Waits::rejected)
                .description("Requests that the scheduler rejected before they ran, so that they had no effect")
                .tags(tags)
                .register(registry);
    }
}
