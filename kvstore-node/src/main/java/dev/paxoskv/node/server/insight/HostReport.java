package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.platform.input.Times;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member knows about its machine. Only members see it; clients get the alarms and notices that follow from it.
 *
 * @param clockMillis the time of day at which it answered, since 1970
 * @param missing the optional features that its operating system lacks
 * @param kept the data that recoveries have moved aside
 * @param staleRootPassword whether its file with the password of root differs from the password that the cluster stores
 * @param impairment the name of its {@link dev.paxoskv.node.paxos.model.Impairment} in lower case; null if it reports none
 */
public record HostReport(
        long clockMillis,
        List<HostFeature.Missing> missing,
        List<KeptData> kept,
        boolean staleRootPassword,
        @Nullable String impairment) {
    /** Creates the report of a member without an impairment. */
    public HostReport(
            long clockMillis, List<HostFeature.Missing> missing, List<KeptData> kept, boolean staleRootPassword) {
        this(clockMillis, missing, kept, staleRootPassword, null);
    }

    /** Clocks that NTP sets differ by far less. */
    static final long TOLERATED_SKEW_MILLIS = 1000;

    /**
     * A report at the node that has asked for it.
     *
     * @param askedMillis when that node sent the question, by its own clock
     * @param answeredMillis when it got the answer
     */
    public record Received(String member, HostReport report, long askedMillis, long answeredMillis) {
        /** The member read its clock at some time between question and answer, so its lead is only known as a range. */
        private long leastLead() {
            return report.clockMillis() - Math.max(askedMillis, answeredMillis);
        }

        private long greatestLead() {
            return report.clockMillis() - Math.min(askedMillis, answeredMillis);
        }
    }

    /** One notice for each clock that differs from that of most members, one for each missing feature, and those about files. */
    static Stream<Alarm> notices(List<Received> reports) {
        return Stream.of(RecoveryNotices.of(reports), ofRootPasswords(reports), ofClocks(reports), ofFeatures(reports))
                .flatMap(notices -> notices);
    }

    private static Stream<Alarm> ofRootPasswords(List<Received> reports) {
        List<String> stale = reports.stream()
                .filter(each -> each.report().staleRootPassword())
                .map(Received::member)
                .toList();
        return stale.isEmpty()
                ? Stream.empty()
                : Stream.of(Alarm.warning(
                        "root_password_differs",
                        "On %s, the file with the password of root differs from the password that the cluster accepts."
                                .formatted(String.join(", ", stale)),
                        "Put the right password into the file of each member. A member applies its file only when the"
                                + " content changes."));
    }

    /** A slow answer cannot cause a notice, because only the gap between two ranges counts. */
    private static Stream<Alarm> ofClocks(List<Received> reports) {
        return reports.stream()
                .sorted(Comparator.comparingLong(Received::greatestLead))
                .skip(Math.max(0, reports.size() - 1) / 2)
                .limit(1)
                .flatMap(median -> reports.stream().flatMap(each -> ofClock(each, median)));
    }

    private static Stream<Alarm> ofClock(Received member, Received median) {
        long ahead = member.leastLead() - median.greatestLead();
        long behind = median.leastLead() - member.greatestLead();
        long skew = Math.max(ahead, behind);
        return skew <= TOLERATED_SKEW_MILLIS
                ? Stream.empty()
                : Stream.of(Alarm.warning(
                        "clock_skew",
                        "The clock of %s is %s %s the clock of %s."
                                .formatted(
                                        member.member(),
                                        Times.span(Duration.ofSeconds(Math.round(skew / 1000.0))),
                                        ahead > behind ? "ahead of" : "behind",
                                        median.member()),
                        "Synchronize the clocks, for example with NTP. With a wrong clock, a member can reject valid tokens"
                                + " and certificates, and gives revisions wrong times."));
    }

    private static Stream<Alarm> ofFeatures(List<Received> reports) {
        Map<HostFeature.Missing, List<String>> lacking = reports.stream()
                .flatMap(each -> each.report().missing().stream().map(feature -> Map.entry(feature, each.member())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        return lacking.entrySet().stream()
                .map(each -> Alarm.warning(
                        "host_lacks_" + each.getKey().name(),
                        "On %s, the node runs without %s."
                                .formatted(
                                        String.join(", ", each.getValue()),
                                        each.getKey().effect()),
                        each.getKey().remedy()));
    }
}
