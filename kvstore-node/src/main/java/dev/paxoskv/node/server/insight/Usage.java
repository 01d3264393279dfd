package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Rates;
import dev.paxoskv.node.server.browse.Grouping;
import dev.paxoskv.node.server.browse.Place;
import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The load of one or several members. The lists of keys, groups and clients have the top ones by each rate.
 *
 * @param sampled whether the rates are estimates
 * @param slow the newest first
 * @param flows who waits or is rejected, the worst first
 */
public record Usage(
        boolean sampled,
        Rates total,
        List<Row<Place>> groups,
        List<Row<Place>> keys,
        List<Row<Client>> clients,
        List<Slow> slow,
        List<Watched> watchers,
        List<FlowLoad> flows) {
    /** The maximum limit of a list. */
    public static final int MAX_ROWS = 100;

    private static final int LEAST_SAMPLES = 5;

    /** The same with the worst of these flows. */
    public Usage withFlows(List<FlowLoad> all, int limit) {
        return new Usage(sampled, total, groups, keys, clients, slow, watchers, Flows.worst(all.stream(), limit));
    }

    public record Row<T>(T of, Rates rates) {}

    /** A slow request, with its first key if it has one. */
    public record Slow(
            long endMillis,
            String member,
            String operation,
            @Nullable Place place,
            Client client,
            double millis,
            String outcome,
            String stages) {}

    /** The watchers of a client for the same keys. A range that is no prefix counts for its first key. */
    public record Watched(Place place, Client client, int count) {

        /** One watcher. */
        public static Watched of(byte[] from, byte @Nullable [] to, Client client) {
            boolean everything = to == null && (from.length == 0 || (from.length == 1 && from[0] == 0));
            return new Watched(
                    everything
                            ? new Place(new byte[0], true)
                            : Traffic.place(
                                    from,
                                    Arrays.equals(to, KeyRange.ofPrefix(from).to())),
                    client,
                    1);
        }
    }

    /** What a user asks for. It sees the keys that it may read. Only an administrator sees other clients. */
    public record Question(Grouping grouping, int limit, Authorization rights, String user) {

        private boolean covers(@Nullable Place place) {
            return place == null ? grouping.prefix().length == 0 : grouping.contains(place.bytes());
        }

        private boolean shows(@Nullable Place place) {
            return covers(place)
                    && (rights.isAdministrator()
                            || (place != null
                                    && rights.checkRead(
                                                    place.bytes(), place.range().to())
                                            == null));
        }

        private boolean shows(Client client, @Nullable Place place) {
            return covers(place) && (rights.isAdministrator() || client.user().equals(user));
        }

        private Place groupOf(Place place) {
            Place group = grouping.groupOf(place.bytes());
            return group.prefix() ? group : place;
        }
    }

    /** Answers a question about one node. */
    public static Usage of(Traffic traffic, long now, Stream<Watched> watchers, Question question) {
        Traffic.Recent recent = traffic.recent(now);
        Rates total = Rates.NONE;
        boolean sampled = false;
        Set<Place> rare = rare(recent.samples());
        List<Row<Place>> groups = new ArrayList<>();
        List<Row<Place>> keys = new ArrayList<>();
        List<Row<Client>> clients = new ArrayList<>();
        for (Traffic.Sample sample : recent.samples()) {
            Rates rates = rates(sample, sample.weight() / recent.seconds());
            Place place = sample.place();
            sampled |= sample.weight() > 1;
            if (question.shows(sample.client(), place)) {
                clients.add(new Row<>(sample.client(), rates));
            }
            if (question.shows(place)) {
                total = total.plus(rates);
                if (place != null) {
                    groups.add(new Row<>(question.groupOf(place), rates));
                    keys.add(new Row<>(place, rare.contains(place) ? rates(sample, 1 / recent.seconds()) : rates));
                }
            }
        }
        int limit = question.limit();
        return new Usage(
                sampled,
                total,
                top(groups.stream(), limit),
                top(keys.stream(), limit),
                top(clients.stream(), limit),
                recent.slow().stream()
                        .filter(slow -> question.shows(slow.client(), slow.place()))
                        .limit(limit)
                        .toList(),
                mostWatched(watchers.filter(watched -> question.shows(watched.client(), watched.place())), limit),
                List.of());
    }

    /** The keys with too few samples for an estimate. They count only for what was seen, or any key of a burst would look hot. */
    private static Set<Place> rare(List<Traffic.Sample> samples) {
        Map<Place, Long> seen = samples.stream()
                .filter(sample -> sample.weight() > 1)
                .map(Traffic.Sample::place)
                .filter(Objects::nonNull)
                .collect(Collectors.groupingBy(place -> place, Collectors.counting()));
        seen.values().removeIf(count -> count >= LEAST_SAMPLES);
        return seen.keySet();
    }

    private static Rates rates(Traffic.Sample sample, double rate) {
        return switch (sample.kind()) {
            case WRITE -> new Rates(0, rate, rate * sample.bytes(), 0);
            case READ -> new Rates(rate, 0, 0, rate * sample.bytes());
            case EVENTS -> new Rates(0, 0, 0, rate * sample.bytes());
        };
    }

    /** Adds the answers of members. */
    public static Usage merge(List<Usage> all, int limit) {
        return new Usage(
                all.stream().anyMatch(Usage::sampled),
                all.stream().map(Usage::total).reduce(Rates.NONE, Rates::plus),
                top(all.stream().flatMap(each -> each.groups.stream()), limit),
                top(all.stream().flatMap(each -> each.keys.stream()), limit),
                top(all.stream().flatMap(each -> each.clients.stream()), limit),
                all.stream()
                        .flatMap(each -> each.slow.stream())
                        .sorted(Comparator.comparingLong(Slow::endMillis).reversed())
                        .limit(limit)
                        .toList(),
                mostWatched(all.stream().flatMap(each -> each.watchers.stream()), limit),
                Flows.worst(all.stream().flatMap(each -> each.flows.stream()), limit));
    }

    private static <T> List<Row<T>> top(Stream<Row<T>> rows, int limit) {
        Map<T, Rates> sums = rows.collect(Collectors.toMap(Row::of, Row::rates, Rates::plus, LinkedHashMap::new));
        List<Row<T>> all = sums.entrySet().stream()
                .map(sum -> new Row<>(sum.getKey(), sum.getValue()))
                .toList();
        Comparator<Row<T>> byReads =
                Comparator.comparingDouble(row -> -row.rates().reads());
        Comparator<Row<T>> byWrites =
                Comparator.comparingDouble(row -> -row.rates().writes());
        return Stream.<ToDoubleFunction<Rates>>of(Rates::writes, Rates::reads, Rates::writtenBytes, Rates::readBytes)
                .flatMap(rate -> all.stream()
                        .filter(row -> rate.applyAsDouble(row.rates()) > 0)
                        .sorted(Comparator.comparingDouble(row -> -rate.applyAsDouble(row.rates())))
                        .limit(limit))
                .distinct()
                .sorted(byWrites.thenComparing(byReads))
                .toList();
    }

    private static List<Watched> mostWatched(Stream<Watched> watchers, int limit) {
        Map<Watched, Integer> counts = watchers.collect(
                Collectors.toMap(each -> new Watched(each.place(), each.client(), 0), Watched::count, Integer::sum));
        return counts.entrySet().stream()
                .map(sum -> new Watched(sum.getKey().place(), sum.getKey().client(), sum.getValue()))
                .sorted(Comparator.comparingInt(Watched::count).reversed())
                .limit(limit)
                .toList();
    }
}
