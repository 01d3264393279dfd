package dev.paxoskv.operator.dependent;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.ServiceSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a protection or a retention that a spec requests, and that would not take effect. The operator rejects such a spec
 * before it restarts a member. No message contains a value, which may be a secret.
 */
public final class Protections {

    /** How the names of these settings begin, with any separator. */
    private static final Pattern GROUP =
            Pattern.compile("(tls|peer.tls|ssl|login|auth|oidc|service.account|audit|compaction|listen)([^a-z0-9].*)?");

    /** These close a way to the data, or limit it. */
    private static final Pattern OTHERS = Pattern.compile("console|swagger-ui|grpc-on-http-port|grpc-gateway|.*quota");

    private static final List<String> SETTINGS = MemberSettings.ofNode().stream()
            .filter(name ->
                    GROUP.matcher(name).matches() || OTHERS.matcher(name).matches())
            .toList();

    private static final Pattern WITHOUT_UNIT = Pattern.compile("0*[1-9][0-9]*");

    /** The schema does not limit the length of keys, but it limits that of a message. */
    private static final int MAX_KEY_LENGTH = 100;

    private Protections() {}

    /** Returns the first problem with its remedy; empty if there is none. */
    public static Optional<String> problem(PaxosKVCluster cluster) {
        PaxosKVClusterSpec spec = cluster.getSpec();
        return nearMiss(spec)
                .or(() -> emptyValue(spec))
                .or(() -> retentionWithoutUnit(spec))
                .or(() -> groupsAsUsers(spec))
                .or(() -> certificatesWithoutTls(cluster))
                .or(() -> rangesOfNodePort(spec));
    }

    /** Members that are newer than the operator get all keys, and check them themselves. */
    private static Optional<String> nearMiss(PaxosKVClusterSpec spec) {
        Stream<String> keys = MemberSettings.isNewer(spec) ? Stream.empty() : MemberSettings.unknown(spec).stream();
        return keys.map(key -> key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH)))
                .flatMap(key -> meant(key).stream()
                        .map(name -> "spec.config." + key
                                + " is not a setting, so it would have no effect: correct or remove it"
                                + " (the nearest setting is " + name + ")"))
                .findFirst();
    }

    /** A key may have a typing error, other separators or another prefix, or lack its group. */
    private static Optional<String> meant(String key) {
        String name = key.toLowerCase(Locale.ROOT).replaceFirst("^(paxoskv|auto)[^a-z0-9]", "");
        List<String> known = SETTINGS.stream().map(Protections::letters).toList();
        return Spelling.closest(letters(name), known)
                .map(closest -> SETTINGS.get(known.indexOf(closest)))
                .or(() -> SETTINGS.stream()
                        .filter(setting -> letters(setting.substring(setting.indexOf('.') + 1))
                                .equals(letters(name)))
                        .reduce((_, last) -> last))
                .or(() -> GROUP.matcher(name).matches() ? Optional.of(MemberSettings.nearest(name)) : Optional.empty());
    }

    private static String letters(String name) {
        return name.replaceAll("[^a-z0-9]", "");
    }

    private static Optional<String> emptyValue(PaxosKVClusterSpec spec) {
        return SETTINGS.stream()
                .filter(name ->
                        MemberSettings.value(spec, name).filter(String::isBlank).isPresent())
                .map(name -> "the setting " + name + " is empty: give it a value, or remove it")
                .findFirst();
    }

    private static Optional<String> retentionWithoutUnit(PaxosKVClusterSpec spec) {
        return Stream.of("compaction.retention", "undo.retention")
                .filter(name -> MemberSettings.value(spec, name)
                        .filter(value -> WITHOUT_UNIT.matcher(value.strip()).matches())
                        .isPresent())
                .findFirst()
                .map(name -> "the setting " + name + " has no unit: write a duration such as 8h or 30m");
    }

    /** The default prefix of groups depends on the image, whose release the operator cannot know before it runs. */
    private static Optional<String> groupsAsUsers(PaxosKVClusterSpec spec) {
        String users = MemberSettings.value(spec, "oidc.username-prefix").orElse("oidc:");
        boolean distinct = MemberSettings.value(spec, "oidc.groups-prefix")
                .filter(groups -> !groups.equals(users))
                .isPresent();
        return MemberSettings.value(spec, "oidc.groups-claim")
                .filter(_ -> !distinct)
                .map(_ -> "a group of oidc.groups-claim could log in as the user of its name: set oidc.groups-prefix in"
                        + " spec.config to a prefix of its own, such as oidc-group:. If groups log in already, first"
                        + " create their users with that prefix");
    }

    /** The schema cannot know that a cluster without a mode has no TLS. */
    private static Optional<String> certificatesWithoutTls(PaxosKVCluster cluster) {
        TlsSpec tls = cluster.getSpec().tls();
        boolean requested = tls != null && tls.mode() == null && Boolean.TRUE.equals(tls.clientCertAuth());
        return Optional.ofNullable(cluster.getStatus())
                .map(PaxosKVClusterStatus::tls)
                .filter(status -> requested && status.mode() == TlsSpec.Mode.Disabled)
                .map(_ -> "spec.tls.clientCertAuth needs TLS, which this cluster does not use: set spec.tls.mode");
    }

    private static Optional<String> rangesOfNodePort(PaxosKVClusterSpec spec) {
        return Optional.ofNullable(spec.service())
                .filter(service -> service.type() == ServiceSpec.Type.NodePort)
                .map(ServiceSpec::loadBalancerSourceRanges)
                .filter(ranges -> !ranges.isEmpty())
                .map(_ -> "spec.service.loadBalancerSourceRanges does not limit the clients of a NodePort: use the type"
                        + " LoadBalancer, or remove the ranges");
    }
}
