package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Figures;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.Rates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link Figures} of the time between two reports. */
final class Intervals {
    private Intervals() {}

    private record Interval(MemberStatus before, MemberStatus after) {
        long growth(ToLongFunction<MemberStatus.Counters> counter) {
            return Math.max(0, counter.applyAsLong(after.counters()) - counter.applyAsLong(before.counters()));
        }

        double seconds() {
            return (after.uptimeMillis() - before.uptimeMillis()) / 1000.0;
        }
    }

    /** Leaves out the members that did not answer both times, or have restarted. */
    static Figures between(ClusterStatus before, ClusterStatus after) {
        List<Interval> all = new ArrayList<>();
        for (ClusterStatus.Reported each : after.members()) {
            MemberStatus old = before.find(each.member())
                    .map(ClusterStatus.Reported::status)
                    .orElse(null);
            MemberStatus now = each.status();
            if (old != null && now != null && now.uptimeMillis() > old.uptimeMillis()) {
                all.add(new Interval(old, now));
            }
        }
        return new Figures(
                rate(all, MemberStatus.Counters::reads),
                rate(all, MemberStatus.Counters::writes),
                rate(all, MemberStatus.Counters::failures),
                quantile(all, 0.5),
                quantile(all, 0.99),
                meanSync(all).orElse(null),
                all.stream()
                        .flatMap(each -> meanSync(List.of(each)).stream())
                        .max(Double::compare)
                        .orElse(null));
    }

    private static double rate(List<Interval> all, ToLongFunction<MemberStatus.Counters> counter) {
        return Rates.round(all.stream()
                .mapToDouble(each -> each.growth(counter) / each.seconds())
                .sum());
    }

    private static long sum(List<Interval> all, ToLongFunction<MemberStatus.Counters> counter) {
        return all.stream().mapToLong(each -> each.growth(counter)).sum();
    }

    private static Optional<Double> meanSync(List<Interval> all) {
        long syncs = sum(all, MemberStatus.Counters::syncs);
        return syncs == 0
                ? Optional.empty()
                : Optional.of(Vitals.millis(1000 * sum(all, MemberStatus.Counters::syncMicros) / syncs));
    }

    /** Interpolates within a bucket. */
    private static @Nullable Double quantile(List<Interval> all, double fraction) {
        List<MemberStatus.Bucket> buckets =
                all.isEmpty() ? List.of() : all.getFirst().after().counters().latency();
        long[] counts = IntStream.range(0, buckets.size())
                .mapToLong(i -> sum(all, counters -> counters.latency().get(i).count()))
                .toArray();
        double rank = fraction * Arrays.stream(counts).sum();
        double lower = 0;
        for (int i = 0; i < counts.length; i++) {
            double upper = Objects.requireNonNullElse(buckets.get(i).leMillis(), lower);
            if (counts[i] > 0 && rank <= counts[i]) {
                return Rates.round(lower + (upper - lower) * rank / counts[i]);
            }
            rank -= counts[i];
            lower = upper;
        }
        return null;
    }
}
