package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.EgressSpec;
import dev.paxoskv.operator.api.v1alpha1.FollowSpec;
import dev.paxoskv.operator.api.v1alpha1.MonitoringSpec;
import dev.paxoskv.operator.api.v1alpha1.NetworkPolicySpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.ReplacementSpec;
import dev.paxoskv.operator.api.v1alpha1.ServiceSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec.Mode;
import dev.paxoskv.operator.dependent.MemberEnvironment;
import dev.paxoskv.operator.dependent.MemberOptions;
import dev.paxoskv.operator.dependent.MemberSettings;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the parts of a valid spec that have no effect. No message contains a value, which may be a secret. */
public final class IgnoredFields {

    /** The reason of the condition SpecAccepted, and of the event. */
    public static final String REASON = "FieldsIgnored";

    /** The number of fields that a message names. */
    private static final int MAX_NAMED = 10;

    /** The schema does not limit the length of keys, but it limits that of a message. */
    private static final int MAX_NAME_LENGTH = 100;

    private final List<String> notes = new ArrayList<>();

    private IgnoredFields() {}

    static Optional<String> warning(Findings found) {
        StatefulSet set = found.seen().set();
        return warning(
                found.cluster(),
                found.tls().mode(),
                set == null
                        ? null
                        : MemberOptions.of(set.getSpec().getTemplate().getMetadata()));
    }

    /**
     * Returns the warning; empty if the whole spec has an effect.
     *
     * @param mode the mode of TLS, with its default
     * @param options those of the pod template; null if there is none yet
     */
    static Optional<String> warning(PaxosKVCluster cluster, Mode mode, @Nullable MemberOptions options) {
        PaxosKVClusterSpec spec = cluster.getSpec();
        IgnoredFields found = new IgnoredFields();
        found.checkConfig(spec);
        if (options != null) {
            MemberEnvironment.overridden(cluster, options)
                    .forEach(field ->
                            found.add(field, "is ignored, because the operator or another key sets its variable"));
        }
        Optional.ofNullable(spec.tls())
                .ifPresent(
                        tls -> found.checkTls(tls, mode, FollowSpec.of(cluster).isPresent()));
        Optional.ofNullable(spec.service()).ifPresent(found::checkService);
        Optional.ofNullable(spec.networkPolicy()).ifPresent(found::checkNetworkPolicy);
        Optional.ofNullable(spec.monitoring())
                .ifPresent(monitoring ->
                        found.checkMonitoring(monitoring, cluster.getMetadata().getName()));
        Optional.ofNullable(spec.replacement()).ifPresent(found::checkReplacement);
        return found.message();
    }

    /** Returns the warning if the new status is the first that has it, so that it needs an event. */
    public static Optional<String> news(Findings found, PaxosKVClusterStatus status) {
        return warning(found)
                .filter(text ->
                        mentions(status, text) && !mentions(found.cluster().getStatus(), text));
    }

    private static boolean mentions(@Nullable PaxosKVClusterStatus status, String text) {
        return status != null
                && status.conditions() != null
                && status.conditions().stream()
                        .anyMatch(condition -> condition.getMessage().contains(text));
    }

    private void checkConfig(PaxosKVClusterSpec spec) {
        String effect = MemberSettings.isNewer(spec)
                ? "is passed on unchecked, because the operator is older than spec.version and does not know it"
                : "is ignored, because it is not a setting";
        for (String key : MemberSettings.unknown(spec)) {
            String advice = key.matches("quarkus[.-].*")
                    ? "set the variables of Quarkus in spec.podTemplate.env"
                    : "the nearest setting is " + MemberSettings.nearest(shorten(key));
            add("spec.config." + key, effect + " (" + advice + ")");
        }
        for (String key : MemberSettings.removed(spec)) {
            add("spec.config." + key, "is ignored, because spec.version does not have this setting");
        }
        sorted(spec.config()).keySet().stream()
                .filter(key -> MemberSettings.find(key)
                        .filter(setting -> setting.reader() == MemberSettings.Reader.COMMANDS)
                        .isPresent())
                .forEach(key -> add(
                        "spec.config." + key,
                        "affects only commands that you run in the pods (the nearest setting is "
                                + MemberSettings.nearest(key) + ")"));
        sorted(spec.config())
                .forEach((key, value) -> unused(
                        "config." + key,
                        !MemberSettings.property(spec, key).orElse(value).equals(value),
                        "spec.jvmOptions gives this setting another value"));
    }

    private void checkTls(TlsSpec tls, Mode mode, boolean followsEtcd) {
        String cause = "spec.tls.mode is " + mode;
        if (mode != Mode.Secret) {
            unused("tls.secretName", tls.secretName(), cause);
        }
        if (mode != Mode.CertManager) {
            unused("tls.issuerRef", tls.issuerRef(), cause);
            unused("tls.request", tls.request(), cause);
        }
        if (mode == Mode.Secret || mode == Mode.Disabled) {
            unused("tls.hosts", tls.hosts(), cause);
            // The addresses of a followed etcd can have the domain too.
            unused("tls.clusterDomain", followsEtcd ? null : tls.clusterDomain(), cause);
        }
        if (mode == Mode.Disabled) {
            unused("tls.trustIssuerForClients", tls.trustIssuerForClients(), cause);
            unused("tls.clientCaSecret", tls.clientCaSecret(), cause);
            unused("tls.clientCertAuth", tls.clientCertAuth(), cause);
            unused("tls.crlSecret", tls.crlSecret(), cause);
        }
    }

    private void checkService(ServiceSpec service) {
        if (service.type() != ServiceSpec.Type.LoadBalancer) {
            String cause = "spec.service.type is not LoadBalancer";
            unused("service.loadBalancerClass", service.loadBalancerClass(), cause);
            unused("service.loadBalancerSourceRanges", service.loadBalancerSourceRanges(), cause);
        }
    }

    private void checkNetworkPolicy(NetworkPolicySpec policy) {
        EgressSpec egress = policy.egress();
        boolean limitsEgress = egress != null && !Boolean.FALSE.equals(egress.enabled());
        if (Boolean.FALSE.equals(policy.enabled())) {
            String cause = "spec.networkPolicy.enabled is false";
            unused("networkPolicy.clients", policy.clients(), cause);
            unused("networkPolicy.from", policy.from(), cause);
            unused("networkPolicy.egress", limitsEgress, cause);
        }
        if (egress != null && !limitsEgress) {
            unused("networkPolicy.egress.rules", egress.rules(), "spec.networkPolicy.egress.enabled is false");
        }
    }

    private void checkMonitoring(MonitoringSpec monitoring, String cluster) {
        if (!Boolean.TRUE.equals(monitoring.serviceMonitor())) {
            String cause = "spec.monitoring.serviceMonitor is false";
            String interval = monitoring.interval();
            unused("monitoring.labels", monitoring.labels(), cause);
            unused("monitoring.interval", interval != null && !interval.equals(MonitoringSpec.DEFAULT_INTERVAL), cause);
            return;
        }
        Map<String, String> own = Names.labels(cluster);
        sorted(monitoring.labels())
                .forEach((key, value) -> unused(
                        "monitoring.labels." + key,
                        !own.getOrDefault(key, value).equals(value),
                        "the operator sets this label"));
    }

    private void checkReplacement(ReplacementSpec replacement) {
        String after = replacement.after();
        if (replacement.policy() != ReplacementSpec.Policy.Auto && after != null) {
            unused(
                    "replacement.after",
                    !after.equals(ReplacementSpec.DEFAULT_AFTER),
                    "spec.replacement.policy is Manual");
        }
    }

    /** Notes a field, unless its value asks for nothing: it is absent, false or empty. */
    private void unused(String field, @Nullable Object value, String cause) {
        boolean isSet = switch (value) {
            case null -> false;
            case Boolean flag -> flag;
            case Collection<?> list -> !list.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            default -> true;
        };
        if (isSet) {
            add("spec." + field, "is ignored, because " + cause);
        }
    }

    private void add(String field, String text) {
        notes.add(shorten(field) + " " + text);
    }

    private Optional<String> message() {
        String more = notes.size() > MAX_NAMED ? "; and " + (notes.size() - MAX_NAMED) + " more" : "";
        return notes.isEmpty()
                ? Optional.empty()
                : Optional.of(notes.stream().limit(MAX_NAMED).collect(Collectors.joining("; ")) + more);
    }

    private static String shorten(String name) {
        return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "...";
    }

    private static Map<String, String> sorted(@Nullable Map<String, String> map) {
        return new TreeMap<>(Objects.requireNonNullElse(map, Map.<String, String>of()));
    }
}
