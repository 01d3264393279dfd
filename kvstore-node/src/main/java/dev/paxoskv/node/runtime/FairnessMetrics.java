package dev.paxoskv.node.runtime;

import dev.paxoskv.node.admission.Ledger;
import dev.paxoskv.node.admission.MemoryWaits;
import dev.paxoskv.node.admission.Rejections;
import dev.paxoskv.node.fairness.Scheduler;
import dev.paxoskv.node.fairness.Waits;
import dev.paxoskv.node.replica.request.Limit;
import dev.paxoskv.node.service.PortMemory;
import dev.paxoskv.node.service.Turns;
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
                .description("The limit for the cost of this node's writes between admission and apply")
                .register(registry);
        for (Limit limit : Limit.values()) {
            FunctionCounter.builder("paxoskv.rejections", turns.rejections(), all -> (double) all.total(limit))
                    .description("Requests, streams and connections that a limit has rejected")
                    .tag("limit", limit.label())
                    .register(registry);
        }
        FunctionCounter.builder("paxoskv.requests.overloaded", turns.rejections(), Rejections::overloaded)
                .description("The rejections of all limits but those of classes")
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
                .description("The most memory that one connection holds")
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
                .description("Requests and streams that wait for their turn or for memory")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.delayed", counts, delayed)
                .description("Waits for memory, and waits for a turn that took a millisecond or longer")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.wait.seconds", counts, seconds)
                .description("The sum of the waits for a turn or for memory")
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
                .description("Requests that got no turn, and had no effect")
                .tags(tags)
                .register(registry);
    }
}
