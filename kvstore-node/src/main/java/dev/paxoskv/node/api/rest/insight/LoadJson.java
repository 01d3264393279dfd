package dev.paxoskv.node.api.rest.insight;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.browse.Place;
import dev.paxoskv.node.insight.Client;
import dev.paxoskv.node.insight.FlowLoad;
import dev.paxoskv.node.insight.Traffic;
import dev.paxoskv.node.insight.Usage;
import dev.paxoskv.node.service.Overview;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The load of a cluster in an answer. */
record LoadJson(
        int windowSeconds,
        boolean sampled,
        List<String> members,
        List<String> missingMembers,
        Usage.Rates total,
        List<OfKeys> prefixes,
        List<OfKeys> keys,
        List<OfClient> clients,
        List<Slow> slowRequests,
        List<Watched> watchers,
        List<Flow> flows) {

    LoadJson(Overview.Load load) {
        Usage usage = load.usage();
        this(
                Traffic.WINDOW_SECONDS,
                usage.sampled(),
                load.members(),
                load.missing(),
                usage.total().rounded(),
                usage.groups().stream().map(OfKeys::new).toList(),
                usage.keys().stream().map(OfKeys::new).toList(),
                usage.clients().stream()
                        .map(row -> new OfClient(
                                new Who(row.of()), row.of().api(), row.rates().rounded()))
                        .toList(),
                usage.slow().stream().map(Slow::new).toList(),
                usage.watchers().stream()
                        .map(each -> new Watched(
                                new KeysJson.KeyOrPrefix(each.place()), new Who(each.client()), each.count()))
                        .toList(),
                usage.flows().stream().map(Flow::new).toList());
    }

    record Who(@Nullable String user, String address) {
        Who(Client client) {
            this(orNull(client.user()), client.address());
        }
    }

    record Flow(
            @Nullable String className,
            @Nullable String user,
            @Nullable String address,
            String work,
            long waiting,
            long delayed,
            double meanWaitMillis,
            long rejected) {
        Flow(FlowLoad flow) {
            this(
                    orNull(flow.trafficClass()),
                    orNull(flow.user()),
                    orNull(flow.address()),
                    flow.work(),
                    flow.waiting(),
                    flow.delayed(),
                    Math.round(10.0 * flow.waitedMillis() / Math.max(1, flow.delayed())) / 10.0,
                    flow.rejected());
        }
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    record OfKeys(
            @JsonUnwrapped KeysJson.KeyOrPrefix place,
            @JsonUnwrapped Usage.Rates rates) {
        OfKeys(Usage.Row<Place> row) {
            this(new KeysJson.KeyOrPrefix(row.of()), row.rates().rounded());
        }
    }

    record OfClient(
            @JsonUnwrapped Who who,
            String api,
            @JsonUnwrapped Usage.Rates rates) {}

    record Slow(
            String time,
            String member,
            String api,
            String operation,
            @JsonUnwrapped KeysJson.@Nullable KeyOrPrefix place,
            @JsonUnwrapped Who who,
            double millis,
            String outcome,
            String stages) {
        Slow(Usage.Slow slow) {
            this(
                    Instant.ofEpochMilli(slow.endMillis()).toString(),
                    slow.member(),
                    slow.client().api(),
                    slow.operation(),
                    slow.place() == null ? null : new KeysJson.KeyOrPrefix(slow.place()),
                    new Who(slow.client()),
                    slow.millis(),
                    slow.outcome(),
                    slow.stages());
        }
    }

    record Watched(
            @JsonUnwrapped KeysJson.KeyOrPrefix place,
            @JsonUnwrapped Who who,
            int count) {}
}
