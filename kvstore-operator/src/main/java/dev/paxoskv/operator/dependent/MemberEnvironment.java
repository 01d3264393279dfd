package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The environment variables of a member. They contain its name, but not its membership: only the volume stores that. */
final class MemberEnvironment {

    /** The pod's own namespace. With a fixed one, a pod that is restored elsewhere would pass for its original. */
    private static final String NAMESPACE = "$(POD_NAMESPACE)";

    private final PaxosKVClusterSpec spec;
    private final String name;
    private final String domain;
    private final String data;
    private final TlsStage tls;
    private final ClientChecks clients;
    private final boolean headroom;
    private final boolean gated;

    MemberEnvironment(PaxosKVCluster cluster, String data, MemberOptions options) {
        this.tls = options.tls();
        this.clients = options.clients();
        this.headroom = options.headroom();
        this.gated = options.gated();
        this.spec = cluster.getSpec();
        this.name = cluster.getMetadata().getName();
        this.domain = Names.domain(name, NAMESPACE);
        this.data = data;
    }

    /** The variables in a fixed order, because another order would change the pod template. */
    List<EnvVar> variables() {
        List<EnvVar> variables = new ArrayList<>();
        variables.add(field("POD_NAME", "metadata.name"));
        variables.add(field("POD_NAMESPACE", "metadata.namespace"));
        variables.add(variable("PAXOSKV_CLUSTER_MODE", "managed"));
        variables.add(variable("PAXOSKV_CLUSTER_SEEDS", seeds()));
        variables.add(variable("PAXOSKV_NAME", "$(POD_NAME)"));
        variables.add(variable("PAXOSKV_DATA", data));
        variables.add(variable("PAXOSKV_PEER_ADDR", address(Names.PEER_PORT)));
        variables.add(variable("PAXOSKV_HTTP_ADDR", address(Names.HTTP_PORT)));
        variables.add(variable("PAXOSKV_GRPC_ADDR", address(Names.GRPC_PORT)));
        variables.add(variable("PAXOSKV_READY_FILE", StartupProbe.READY_FILE));
        if (tls == TlsStage.OFF) {
            variables.add(variable("PAXOSKV_INSECURE", "true"));
        } else {
            variables.addAll(tls());
            variables.addAll(clientChecks());
        }
        variables.add(variable("PAXOSKV_JAVA_OPTS", javaOptions()));
        config().forEach((key, value) -> variables.add(variable("PAXOSKV_" + name(key), value)));
        if (spec.podTemplate() != null && spec.podTemplate().env() != null) {
            // The API server does not apply a name twice, and the addresses depend on the operator's values.
            List<String> own = variables.stream().map(EnvVar::getName).toList();
            spec.podTemplate().env().stream()
                    .filter(given -> !own.contains(given.getName()))
                    .forEach(variables::add);
        }
        return variables;
    }

    /**
     * A copy of etcd answers to any host name by default, as etcd does. Without a certificate, other members do not know the
     * short name of their Service for other namespaces.
     */
    private Map<String, String> config() {
        Map<String, String> config = new TreeMap<>(Objects.requireNonNullElse(spec.config(), Map.<String, String>of()));
        String key = config.containsKey("allowed.hosts") ? "allowed.hosts" : "allowed-hosts";
        boolean copiesEtcd = spec.bootstrap() != null && spec.bootstrap().follow() != null;
        if (copiesEtcd && !config.containsKey(key) && !hasVariable("PAXOSKV_ALLOWED_HOSTS")) {
            config.put(key, "*");
        } else if (tls == TlsStage.OFF) {
            config.merge(key, name + "." + NAMESPACE, (given, own) -> given.isBlank() ? own : given + "," + own);
        }
        if (gated) {
            config.remove("login-required"); // the same variable
            config.put("login.required", "true");
        }
        return config;
    }

    private boolean hasVariable(String variable) {
        return spec.podTemplate() != null
                && spec.podTemplate().env() != null
                && spec.podTemplate().env().stream().anyMatch(given -> variable.equals(given.getName()));
    }

    /** Whether the members read the keys for tokens of service accounts from the API server, which needs a login. */
    static boolean readsKeysOfKubernetes(PaxosKVClusterSpec spec) {
        Map<String, String> settings = new TreeMap<>();
        Objects.requireNonNullElse(spec.config(), Map.<String, String>of())
                .forEach((key, value) -> settings.put(name(key), value));
        String keys = settings.get("SERVICE_ACCOUNT_KEYS");
        return settings.containsKey("SERVICE_ACCOUNT_ISSUER")
                && (keys == null || keys.startsWith("https://kubernetes.default.svc"));
    }

    /** The variables of TLS for the node, and for commands that users run in the container. */
    private List<EnvVar> tls() {
        return List.of(
                variable("PAXOSKV_TLS_CERT_FILE", MemberContainer.TLS_PATH + "/tls.crt"),
                variable("PAXOSKV_TLS_KEY_FILE", MemberContainer.TLS_PATH + "/tls.key"),
                variable("PAXOSKV_TLS_CA_FILE", MemberContainer.TLS_PATH + "/ca.crt"),
                variable("PAXOSKV_TLS_MODE", tls.text()),
                variable("PAXOSKV_TLS_PROTECT_ADMINISTRATION", "true"),
                variable("PAXOSKV_CACERT", MemberContainer.TLS_PATH + "/ca.crt"),
                variable("PAXOSKV_CERT", MemberContainer.ROOT_TLS_PATH + "/tls.crt"),
                variable("PAXOSKV_KEY", MemberContainer.ROOT_TLS_PATH + "/tls.key"),
                variable("PAXOSKV_ENDPOINTS", "https://" + address(Names.HTTP_PORT)));
    }

    private List<EnvVar> clientChecks() {
        String directory = MemberContainer.TLS_PATH + "/";
        List<EnvVar> variables = new ArrayList<>();
        if (clients.ownAuthorities()) {
            variables.add(variable("PAXOSKV_TLS_CLIENT_CA_FILE", directory + ClientChecks.AUTHORITIES));
        }
        if (clients.requiresCertificate()) {
            variables.add(variable("PAXOSKV_TLS_CLIENT_CERT_AUTH", "true"));
        }
        if (clients.revocations()) {
            variables.add(variable("PAXOSKV_TLS_CRL_FILE", directory + ClientChecks.REVOCATIONS));
        }
        return variables;
    }

    /**
     * The addresses where an empty node looks for its cluster: those of all possible pods. A list of the current members
     * would change the pod template, and restart pods.
     */
    private String seeds() {
        return IntStream.range(0, PaxosKVClusterSpec.MAX_REPLICAS)
                .mapToObj(ordinal -> Names.pod(name, ordinal) + "." + domain + ":" + Names.PEER_PORT)
                .collect(Collectors.joining(","));
    }

    private String address(int port) {
        return "$(POD_NAME)." + domain + ":" + port;
    }

    /** Whether a StatefulSet has the template of an older operator, and was restored from another namespace. */
    static boolean namesOtherNamespace(StatefulSet set) {
        String name = set.getMetadata().getName();
        return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals("PAXOSKV_PEER_ADDR"))
                .limit(1)
                .map(EnvVar::getValue)
                .anyMatch(address -> address != null
                        && !address.contains(NAMESPACE)
                        && !address.contains(
                                Names.domain(name, set.getMetadata().getNamespace())));
    }

    private static EnvVar field(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef()
                .withFieldPath(path)
                .endFieldRef()
                .endValueFrom()
                .build();
    }

    private static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    /** Converts the name of a setting to that of an environment variable. */
    private static String name(String setting) {
        return setting.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    private String javaOptions() {
        List<String> options = Objects.requireNonNullElse(spec.jvmOptions(), List.of());
        boolean sized = options.stream()
                .anyMatch(option -> option.startsWith("-Xmx") || option.startsWith("-XX:MaxRAMPercentage"));
        String given = String.join(" ", options);
        // The headroom is not for the heap, which gets 512 MiB of either default limit.
        String share = headroom && spec.resources() == null ? "33.4" : "50";
        return sized ? given : ("-XX:MaxRAMPercentage=" + share + " " + given).strip();
    }
}
