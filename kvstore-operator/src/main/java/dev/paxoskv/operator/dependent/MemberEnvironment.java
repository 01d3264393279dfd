package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PodTemplateSpec;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The environment variables of a member. They contain its name, but not its membership: only the volume stores that. */
public final class MemberEnvironment {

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
        List<EnvVar> variables = own();
        // The API server does not apply a name twice, and the addresses depend on the operator's values.
        config().forEach((key, value) -> {
            if (named(variables, MemberSettings.variable(key)).isEmpty()) {
                variables.add(variable(MemberSettings.variable(key), value));
            }
        });
        variables.addAll(extra().stream()
                .filter(given -> named(variables, given.getName()).isEmpty())
                .toList());
        return variables;
    }

    /** The fields of the spec whose variable has another value, from the operator or from another spelling of the key. */
    public static List<String> overridden(PaxosKVCluster cluster, MemberOptions options) {
        MemberEnvironment environment = new MemberEnvironment(cluster, MemberPod.DATA, options);
        List<EnvVar> variables = environment.variables();
        Map<String, String> wanted = environment.config();
        Stream<String> keys = MemberSettings.passed(cluster.getSpec()).entrySet().stream()
                .filter(given -> {
                    String key = given.getKey();
                    // The operator adds to the allowed hosts, and does not replace them.
                    String value = key.equals(hostsKey(wanted)) ? wanted.get(key) : given.getValue();
                    return named(variables, MemberSettings.variable(key))
                            .filter(used -> Objects.equals(used.getValue(), value))
                            .isEmpty();
                })
                .map(given -> "spec.config." + given.getKey());
        Stream<String> extra = environment.extra().stream()
                .filter(given -> !variables.contains(given))
                .map(given -> "spec.podTemplate.env[" + given.getName() + "]");
        return Stream.concat(keys, extra).toList();
    }

    private static Optional<EnvVar> named(List<EnvVar> variables, String name) {
        return variables.stream().filter(one -> one.getName().equals(name)).findFirst();
    }

    private List<EnvVar> extra() {
        PodTemplateSpec pod = Objects.requireNonNullElse(spec.podTemplate(), PodTemplateSpec.NONE);
        return Objects.requireNonNullElse(pod.env(), List.of());
    }

    private List<EnvVar> own() {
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
        return variables;
    }

    /**
     * A copy of etcd answers to any host name by default, as etcd does, but not with REST in plain text. Without a
     * certificate, other members do not know the short name of their Service for other namespaces.
     */
    private Map<String, String> config() {
        Map<String, String> config = MemberSettings.passed(spec);
        String key = hostsKey(config);
        boolean copiesEtcd = spec.bootstrap() != null && spec.bootstrap().follow() != null;
        if (copiesEtcd
                && !config.containsKey(key)
                && named(extra(), "PAXOSKV_ALLOWED_HOSTS").isEmpty()) {
            config.put(key, "*");
            if (tls != TlsStage.REQUIRED && !isSet("rest-allowed-hosts")) {
                config.put("rest-allowed-hosts", name + "." + NAMESPACE);
            }
        } else if (tls == TlsStage.OFF) {
            config.merge(key, name + "." + NAMESPACE, (given, own) -> given.isBlank() ? own : given + "," + own);
        }
        if (gated) {
            config.remove("login-required"); // the same variable
            config.put("login.required", "true");
        } else if (tls != TlsStage.OFF && !isSet("login.required") && !isSet("login.root-password-file")) {
            // The default of a node with TLS would turn away the clients of a cluster without authentication.
            config.put("login.required", "false");
        }
        return config;
    }

    private boolean isSet(String setting) {
        return MemberSettings.value(spec, setting).isPresent();
    }

    /** The spelling of the key for the allowed hosts that takes effect. */
    private static String hostsKey(Map<String, String> config) {
        return config.containsKey("allowed.hosts") && !config.containsKey("allowed-hosts")
                ? "allowed.hosts"
                : "allowed-hosts";
    }

    /** Whether the members read the keys for tokens of service accounts from the API server, which needs a login. */
    static boolean readsKeysOfKubernetes(PaxosKVClusterSpec spec) {
        Map<String, String> settings = new TreeMap<>();
        Objects.requireNonNullElse(spec.config(), Map.<String, String>of())
                .forEach((key, value) -> settings.put(MemberSettings.variable(key), value));
        String keys = settings.get("PAXOSKV_SERVICE_ACCOUNT_KEYS");
        return settings.containsKey("PAXOSKV_SERVICE_ACCOUNT_ISSUER")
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
