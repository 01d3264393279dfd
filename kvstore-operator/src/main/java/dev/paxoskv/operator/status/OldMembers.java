package dev.paxoskv.operator.status;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.api.v1alpha1.ArchiveSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.dependent.MemberSettings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the settings that members ignore or reject. Three releases report the version 0.1, so their feature level tells them apart. */
final class OldMembers {
    private static final int SECOND_RELEASE = 9;
    private static final int THIRD_RELEASE = 11;
    private static final int FOURTH_RELEASE = 14;
    private static final int FIFTH_RELEASE = 15;

    /** A release after 0.3 counts as this level plus its minor version. */
    private static final int LATER = 1000;

    /** The minor version of this build. */
    static final int OWN_MINOR = 5;

    /** The levels of the releases up to 0.3, by their names in {@link MemberSettings}. */
    private static final Map<String, Integer> LEVELS = Map.of(
            "0.1-a", 0, "0.1-b", SECOND_RELEASE, "0.1-c", THIRD_RELEASE, "0.2", FOURTH_RELEASE, "0.3", FIFTH_RELEASE);

    private record Setting(String name, int level, boolean isUsed) {}

    private OldMembers() {}

    /** Returns the warning; empty if the members that answer obey the whole spec. */
    static Optional<String> warning(PaxosKVClusterSpec spec, Collection<AdminWire.Status> members) {
        // the level is that of the cluster, and a member that lags reports an older one
        OptionalInt level = members.stream()
                .filter(member -> member.ready() && member.version().startsWith("0.1."))
                .mapToInt(AdminWire.Status::featureLevel)
                .max();
        int minor = IntStream.rangeClosed(1, OWN_MINOR)
                .filter(older -> members.stream()
                        .anyMatch(member -> member.ready() && member.version().startsWith("0." + older + ".")))
                .findFirst()
                .orElse(OWN_MINOR + 1);
        int oldest = minor > 3 ? LATER + minor : level.orElse(minor == 2 ? FOURTH_RELEASE : FIFTH_RELEASE);
        List<Setting> ignored = Stream.concat(settings(spec), config(spec))
                .filter(setting -> setting.isUsed() && oldest < setting.level())
                .toList();
        int needed =
                ignored.stream().mapToInt(setting -> setting.level() - LATER).reduce(OWN_MINOR, Math::max);
        String names = ignored.stream().map(setting -> "spec." + setting.name()).collect(Collectors.joining(", "));
        return ignored.isEmpty()
                ? Optional.empty()
                : Optional.of("members are too old to obey " + names + ": set spec.version to "
                        + IntStream.rangeClosed(minor + 1, needed)
                                .mapToObj(next -> "0." + next + ".x")
                                .collect(Collectors.joining(", and then to ")));
    }

    private static Stream<Setting> settings(PaxosKVClusterSpec spec) {
        ArchiveSpec archive = spec.archive();
        return Stream.concat(
                Stream.ofNullable(spec.tls())
                        .filter(tls -> tls.mode() != TlsSpec.Mode.Disabled)
                        .flatMap(OldMembers::settings),
                Stream.of(
                        new Setting(
                                "auth",
                                SECOND_RELEASE,
                                spec.auth() != null
                                        && !Boolean.FALSE.equals(spec.auth().enabled())),
                        new Setting("archive", THIRD_RELEASE, archive != null),
                        new Setting("classes", FOURTH_RELEASE, spec.classes() != null),
                        new Setting(
                                "archive.destination.encryptionSecret",
                                FOURTH_RELEASE,
                                archive != null && archive.destination().encryptionSecret() != null)));
    }

    private static Stream<Setting> config(PaxosKVClusterSpec spec) {
        return Objects.requireNonNullElse(spec.config(), Map.<String, String>of()).keySet().stream()
                .sorted()
                .flatMap(key -> MemberSettings.find(key).stream()
                        .map(known -> levelOf(known.release()))
                        .map(level -> new Setting("config." + key, level, true)));
    }

    private static int levelOf(String release) {
        return Objects.requireNonNullElseGet(
                LEVELS.get(release), () -> LATER + Integer.parseInt(release.substring("0.".length())));
    }

    private static Stream<Setting> settings(TlsSpec tls) {
        return Stream.of(
                new Setting("tls.mode", SECOND_RELEASE, tls.mode() != null),
                new Setting("tls.clientCertAuth", THIRD_RELEASE, Boolean.TRUE.equals(tls.clientCertAuth())),
                new Setting("tls.clientCaSecret", THIRD_RELEASE, tls.clientCaSecret() != null),
                new Setting("tls.crlSecret", THIRD_RELEASE, tls.crlSecret() != null),
                new Setting(
                        "tls.trustIssuerForClients", THIRD_RELEASE, Boolean.FALSE.equals(tls.trustIssuerForClients())));
    }
}
