package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Fields.text;
import static dev.paxoskv.node.tools.undo.kubernetes.Fields.texts;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The table of what Kubernetes gives to an object, and to another one after its deletion. Kubernetes allocates when an object
 * is created or scheduled, and does not notice if a restored object has the same allocation as another.
 */
final class Allocations {
    /** The kinds, each with the resource whose objects hold it, and with where they record it. */
    enum Kind {
        CLUSTER_IP("cluster IP", ObjectKey.SERVICES, Allocations::clusterIps),
        NODE_PORT("node port", ObjectKey.SERVICES, Allocations::nodePorts),
        DEVICE("device", ObjectKey.RESOURCE_CLAIMS, Allocations::devices),
        POD_IP("IP address", ObjectKey.PODS, Allocations::podIps),
        HOST_PORT("host port", ObjectKey.PODS, Allocations::hostPorts),
        REQUEST("request for", ObjectKey.PODS, Allocations::requests);

        private final String label;
        private final String resource;

        @SuppressWarnings("ImmutableEnumChecker") // a static method
        private final Function<JsonNode, Stream<Share>> reader;

        Kind(String label, String resource, Function<JsonNode, Stream<Share>> reader) {
            this.label = label;
            this.resource = resource;
            this.reader = reader;
        }
    }

    /** How much an object has of a thing. */
    sealed interface Share {
        String thing();

        record Whole(String thing) implements Share {}

        /** Others can have parts too, but not the whole. */
        record Part(String thing) implements Share {}

        /** The amounts of all pods must not exceed what their node can allocate of this resource. */
        record Amount(String thing, String resource, BigDecimal amount) implements Share {}
    }

    record Allocation(Kind kind, Share share) {
        /** Such as {@code cluster IP 10.96.0.5}. It is unique in the cluster. */
        String name() {
            return kind.label + " " + share.thing();
        }

        /** What users can do if it is taken. */
        String remedy() {
            return switch (kind) {
                case CLUSTER_IP, NODE_PORT -> "Delete that Service first, or create this one anew with another address";
                case DEVICE -> "Free that device first, or create this claim anew";
                case POD_IP, HOST_PORT, REQUEST -> "Create this pod anew";
            };
        }
    }

    private static final Set<String> ANY_HOST = Set.of("", "0.0.0.0");

    private Allocations() {}

    static List<Allocation> of(String resource, JsonNode object) {
        if (resource.equals(ObjectKey.PODS) && (nodeOf(object).isEmpty() || Run.hasEnded(object))) {
            return List.of();
        }
        return Stream.of(Kind.values())
                .filter(kind -> kind.resource.equals(resource))
                .flatMap(kind -> kind.reader.apply(object).map(share -> new Allocation(kind, share)))
                .toList();
    }

    private static Stream<Share> clusterIps(JsonNode service) {
        return texts(service, "/spec/clusterIP", "/spec/clusterIPs/[]").stream()
                .filter(address -> !address.equals("None"))
                .map(Share.Whole::new);
    }

    private static Stream<Share> nodePorts(JsonNode service) {
        return texts(service, "/spec/healthCheckNodePort", "/spec/ports/[]/nodePort").stream()
                .filter(port -> !port.equals("0"))
                .map(Share.Whole::new);
    }

    /** Administrative access takes nothing from other claims. */
    private static Stream<Share> devices(JsonNode claim) {
        return Fields.all(claim, "/status/allocation/devices/results/[]")
                .filter(result -> !result.path("adminAccess").asBoolean())
                .map(result -> {
                    String device =
                            text(result, "/driver") + "/" + text(result, "/pool") + "/" + text(result, "/device");
                    return result.hasNonNull("shareID") ? new Share.Part(device) : new Share.Whole(device);
                });
    }

    /** Services and network policies use the address in the status until the kubelet replaces it. */
    private static Stream<Share> podIps(JsonNode pod) {
        return pod.at("/spec/hostNetwork").asBoolean()
                ? Stream.of()
                : texts(pod, "/status/podIP", "/status/podIPs/[]/ip").stream().map(Share.Whole::new);
    }

    private static Stream<Share> hostPorts(JsonNode pod) {
        Stream<JsonNode> sidecars = Fields.all(pod, "/spec/initContainers/[]").filter(Allocations::isSidecar);
        return Stream.concat(sidecars, Fields.all(pod, "/spec/containers/[]"))
                .flatMap(container -> Fields.all(container, "/ports/[]"))
                .filter(port -> port.path("hostPort").asInt() > 0)
                .flatMap(port -> {
                    String name = text(port, "/hostPort") + "/"
                            + port.path("protocol").asText("TCP") + " on " + nodeOf(pod);
                    String host = text(port, "/hostIP");
                    return ANY_HOST.contains(host)
                            ? Stream.<Share>of(new Share.Whole(name))
                            : Stream.<Share>of(new Share.Part(name), new Share.Whole(name + " at " + host));
                });
    }

    /** Adds the requests as the kubelet does, which fails a pod that does not fit. */
    private static Stream<Share> requests(JsonNode pod) {
        Map<String, BigDecimal> total = new TreeMap<>(Map.of("pods", BigDecimal.ONE));
        Map<String, BigDecimal> peak = new HashMap<>();
        for (JsonNode container : pod.at("/spec/initContainers")) {
            Map<String, BigDecimal> own = requestsOf(container);
            own.forEach((name, amount) ->
                    peak.merge(name, amount.add(total.getOrDefault(name, BigDecimal.ZERO)), BigDecimal::max));
            if (isSidecar(container)) {
                add(own, total);
            }
        }
        pod.at("/spec/containers").forEach(container -> add(requestsOf(container), total));
        peak.forEach((name, amount) -> total.merge(name, amount, BigDecimal::max));
        total.putAll(requestsOf(pod.path("spec")));
        add(Fields.quantities(pod.at("/spec/overhead")), total);
        return total.entrySet().stream()
                .filter(each -> each.getValue().signum() > 0)
                .map(each -> new Share.Amount(each.getKey() + " on " + nodeOf(pod), each.getKey(), each.getValue()));
    }

    private static Map<String, BigDecimal> requestsOf(JsonNode holder) {
        return Fields.quantities(holder.at("/resources/requests"));
    }

    private static void add(Map<String, BigDecimal> amounts, Map<String, BigDecimal> total) {
        amounts.forEach((name, amount) -> total.merge(name, amount, BigDecimal::add));
    }

    private static boolean isSidecar(JsonNode container) {
        return text(container, "/restartPolicy").equals("Always");
    }

    private static String nodeOf(JsonNode pod) {
        return text(pod, "/spec/nodeName");
    }
}
