package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.MemberStatus.Certificate;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.TextTable;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The certificates that the members have loaded. */
record CertificateReport(List<StatusReport.Reported> members) {
    private static final int SHORT_FINGERPRINT = 16;

    /** Null if the member has not said. */
    private static @Nullable List<Certificate> of(StatusReport.Reported member) {
        StatusReport.Own own = member.status();
        MemberStatus.Security security = own == null ? null : own.report().security();
        return security == null ? null : security.certificates();
    }

    private static String silence(StatusReport.Reported member) {
        return member.status() == null ? "does not answer" : "is too old to report its certificates";
    }

    boolean isComplete() {
        return members.stream().allMatch(member -> of(member) != null);
    }

    Optional<Instant> firstExpiry() {
        return members.stream()
                .map(CertificateReport::of)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .map(each -> Instant.parse(each.expires()))
                .min(Comparator.naturalOrder());
    }

    TextTable table(boolean isWide) {
        TextTable table = new TextTable("NODE", "USE", "SUBJECT", "ISSUER", "SHA-256", "EXPIRES");
        for (StatusReport.Reported member : members) {
            List<Certificate> loaded = of(member);
            if (loaded == null || loaded.isEmpty()) {
                table.add(member.name(), loaded == null ? silence(member) : "has no TLS");
                continue;
            }
            for (Certificate each : loaded) {
                table.add(
                        member.name(),
                        each.use(),
                        each.subject(),
                        each.issuer(),
                        isWide ? each.fingerprint() : each.fingerprint().substring(0, SHORT_FINGERPRINT),
                        each.expires());
            }
        }
        return table;
    }

    ArrayNode json() {
        ArrayNode all = OutputJson.object().arrayNode();
        for (StatusReport.Reported member : members) {
            var json = all.addObject().put("name", member.name());
            List<Certificate> loaded = of(member);
            if (loaded == null) {
                json.put("error", silence(member));
            } else {
                ArrayNode certificates = json.putArray("certificates");
                loaded.forEach(each -> certificates.add(Wire.tree(Wire.write(each))));
            }
        }
        return all;
    }
}
