package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.input.Times;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The alarms about what does not disturb a cluster yet: TLS files that expire, open access, placement, and the archive. */
final class Dangers {
    // the limits of the alerts for Prometheus
    private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(7);
    private static final Duration CRL_NOTICE = Duration.ofDays(1);

    private static final Duration ARCHIVE_SILENCE = Duration.ofMinutes(2);

    private Dangers() {}

    /** The TLS files that have expired, or else those that will soon. */
    static Stream<Alarm> ofTls(ClusterStatus.Reported reported, boolean expired) {
        MemberStatus.Security security = securityOf(reported);
        return Stream.concat(
                expiry(security.certificateMillisLeft(), CERTIFICATE_NOTICE, expired)
                        .map(when -> ClusterStatus.alarm(
                                reported.member(),
                                "certificate_expires",
                                "has a certificate that " + when,
                                "Replace its files, which needs no restart. Members and clients reject an expired certificate."
                                        + " The date may be that of a CA in its chain.")),
                expiry(security.crlMillisLeft(), CRL_NOTICE, expired)
                        .map(when -> ClusterStatus.alarm(
                                reported.member(),
                                "crl_expires",
                                "has a revocation list that " + when,
                                "Get a current list from the CA. An expired one stays in force.")));
    }

    private static MemberStatus.Security securityOf(ClusterStatus.Reported reported) {
        return Optional.ofNullable(reported.status())
                .map(MemberStatus::security)
                .orElse(MemberStatus.Security.UNKNOWN);
    }

    private static Stream<String> expiry(@Nullable Long millisLeft, Duration notice, boolean expired) {
        return Stream.ofNullable(millisLeft)
                .filter(left -> expired ? left <= 0 : left > 0 && left < notice.toMillis())
                .map(left -> left > 0 ? "expires in " + span(left) + "." : "expired " + span(-left) + " ago.");
    }

    static List<Alarm> ofAccess(List<ClusterStatus.Reported> members) {
        List<String> open = members.stream()
                .filter(each -> securityOf(each).openAccess())
                .map(each -> each.member().name())
                .toList();
        return open.isEmpty()
                ? List.of()
                : List.of(Alarm.warning(
                        "open_access",
                        "Anyone who can connect to " + String.join(", ", open) + " can read and change all data.",
                        "Enable authentication, or use TLS with --client-cert-auth."));
    }

    /** A host or a zone whose loss leaves no quorum. Nobody expects more of a single voter. */
    static Stream<Alarm> ofPlacement(List<Member> voters, Map<MemberId, Placed> placements) {
        Function<Member, Placed> placed = voter -> placements.getOrDefault(voter.id(), Placed.NOWHERE);
        return voters.size() < 2
                ? Stream.empty()
                : Stream.concat(
                        ofPlace("host", voters, voter -> hostOf(voter, placed.apply(voter))),
                        ofPlace("zone", voters, placed.andThen(Placed::zone)));
    }

    /** A cluster on the loopback interface is on one host on purpose. */
    private static String hostOf(Member member, Placed placed) {
        String addressed = Hosts.of(member.peerAddress());
        return placed.host().isEmpty() && !Hosts.isLoopback(addressed) ? addressed : placed.host();
    }

    private static Stream<Alarm> ofPlace(String kind, List<Member> voters, Function<Member, String> placeOf) {
        return Placed.holdingQuorum(voters.stream().map(placeOf).toList()).stream()
                .map(place -> {
                    List<String> names = voters.stream()
                            .filter(voter -> placeOf.apply(voter).equals(place))
                            .map(Member::name)
                            .toList();
                    return Alarm.warning(
                            kind + "_holds_quorum",
                            "The loss of %s %s would leave no quorum: it has %d of %d voters (%s)."
                                    .formatted(kind, place, names.size(), voters.size(), String.join(", ", names)),
                            "Spread the voters over at least three " + kind
                                    + "s, so that each has fewer than half of them.");
                });
    }

    /** An archiver can change its member, so the newest report counts. */
    static Optional<Alarm> ofArchive(Stream<MemberStatus> statuses) {
        return statuses.map(MemberStatus::archiver)
                .filter(Objects::nonNull)
                .min(Comparator.comparingLong(MemberStatus.Archiver::seenMillisAgo))
                .flatMap(Dangers::ofArchiver);
    }

    private static Optional<Alarm> ofArchiver(MemberStatus.Archiver archiver) {
        if (archiver.seenMillisAgo() > ARCHIVE_SILENCE.toMillis()) {
            return Optional.of(Alarm.warning(
                    "archive_stale",
                    "No archiver has reported for " + span(archiver.seenMillisAgo())
                            + ", so the archive lacks the newest changes.",
                    "Start the archiver. If you stopped it for good, run: paxoskv archive retire"));
        }
        return Optional.ofNullable(archiver.error())
                .map(error -> Alarm.warning(
                        "archive_failing",
                        "The archiver fails: " + error,
                        "Check its log and its storage. If this lasts, the archive gets a gap."));
    }

    private static String span(long millis) {
        return Times.span(Duration.ofMillis(millis));
    }
}
