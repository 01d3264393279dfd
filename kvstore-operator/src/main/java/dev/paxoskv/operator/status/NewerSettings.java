package dev.paxoskv.operator.status;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.dependent.MemberSettings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the keys of {@code spec.config} that a release after that of the members has added. */
final class NewerSettings {

    private NewerSettings() {}

    /** Returns the warning; empty if the ready members have all settings of the spec. */
    static Optional<String> warning(PaxosKVClusterSpec spec, Collection<AdminWire.Status> members) {
        List<String> versions = members.stream()
                .filter(member -> member.ready() && !member.version().isEmpty())
                .map(AdminWire.Status::version)
                .toList();
        String lacking = Objects.requireNonNullElse(spec.config(), Map.<String, String>of()).keySet().stream()
                .sorted()
                .flatMap(key -> MemberSettings.find(key)
                        .filter(setting -> versions.stream().anyMatch(setting::isAddedAfter))
                        .map(setting -> "spec.config." + key + " (added in " + setting.release() + ")")
                        .stream())
                .collect(Collectors.joining(", "));
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of("members are too old to obey " + lacking + ": raise spec.version");
    }
}
