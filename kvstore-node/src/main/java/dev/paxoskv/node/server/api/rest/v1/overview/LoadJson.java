package dev.paxoskv.node.server.api.rest.v1.overview;

import dev.paxoskv.client.internal.wire.UsageWire;
import dev.paxoskv.client.internal.wire.UsageWire.KeyOrPrefix;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.browse.Place;
import dev.paxoskv.node.server.insight.Client;
import dev.paxoskv.node.server.insight.FlowLoad;
import dev.paxoskv.node.server.insight.Traffic;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.service.Overview;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts the load of a cluster to the records of an answer. */
final class LoadJson {
    private LoadJson() {}

    static UsageWire.Load encode(Overview.Load load) {
        Usage usage = load.usage();
        return new UsageWire.Load(
                Traffic.WINDOW_SECONDS,
                usage.sampled(),
                load.members(),
                load.missing(),
                usage.total().rounded(),
                usage.groups().stream().map(LoadJson::ofKeys).toList(),
                usage.keys().stream().map(LoadJson::ofKeys).toList(),
                usage.clients().stream()
                        .map(row -> new UsageWire.OfClient(
                                who(row.of()), row.of().api(), row.rates().rounded()))
                        .toList(),
                usage.slow().stream().map(LoadJson::slow).toList(),
                usage.watchers().stream()
                        .map(each -> new UsageWire.Watched(place(each.place()), who(each.client()), each.count()))
                        .toList(),
                usage.flows().stream().map(LoadJson::flow).toList());
    }

    static KeyOrPrefix place(@Nullable Place place) {
        Bytes bytes = place == null ? null : Bytes.of(place.bytes());
        return place != null && place.prefix() ? new KeyOrPrefix(null, bytes) : new KeyOrPrefix(bytes, null);
    }

    private static UsageWire.Who who(Client client) {
        return new UsageWire.Who(orNull(client.user()), client.address());
    }

    private static UsageWire.OfKeys ofKeys(Usage.Row<Place> row) {
        return new UsageWire.OfKeys(place(row.of()), row.rates().rounded());
    }

    private static UsageWire.Slow slow(Usage.Slow slow) {
        return new UsageWire.Slow(
                Instant.ofEpochMilli(slow.endMillis()),
                slow.member(),
                slow.client().api(),
                slow.operation(),
                place(slow.place()),
                who(slow.client()),
                slow.millis(),
                slow.outcome(),
                slow.stages());
    }

    private static UsageWire.Flow flow(FlowLoad flow) {
        return new UsageWire.Flow(
                orNull(flow.trafficClass()),
                orNull(flow.user()),
                orNull(flow.address()),
                flow.work(),
                flow.waiting(),
                flow.delayed(),
                Math.round(10.0 * flow.waitedMillis() / Math.max(1, flow.delayed())) / 10.0,
                flow.rejected());
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
