package dev.paxoskv.node.runtime;

import dev.paxoskv.node.admission.Rejections;
import dev.paxoskv.node.fairness.Scheduler;
import dev.paxoskv.node.fairness.Waits;
import dev.paxoskv.node.replica.request.Limit;
import dev.paxoskv.node.service.Turns;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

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
    }

    @Override
    public void counts(Scheduler.Series series, Waits waits) {
        Tags tags = Tags.of(
                "work",
                series.work().label(),
                "class",
                series.requestClass().isEmpty() ? "default" : series.requestClass());
        Gauge.builder("paxoskv.fairness.waiting", waits::waiting)
                .description("Requests and streams that wait for their turn")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.delayed", waits, Waits::delayed)
                .description("Waits for a turn that took a millisecond or longer")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.wait.seconds", waits, its -> its.micros() / 1e6)
                .description("The sum of the waits for a turn")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("paxoskv.fairness.rejected", waits, Waits::rejected)
                .description("Requests that got no turn, and had no effect")
                .tags(tags)
                .register(registry);
    }
}
