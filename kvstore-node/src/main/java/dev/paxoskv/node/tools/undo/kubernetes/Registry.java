package dev.paxoskv.node.tools.undo.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The layout of an API server's keys: {@code PREFIX/DIRECTORY/[NAMESPACE/]NAME}. The directory is a built-in resource, or
 * {@code GROUP/PLURAL}. Only a group has a dot, and no name has a slash.
 *
 * @param prefix begins and ends with a slash
 */
record Registry(String prefix) {
    /** The directories that are not named after their resource. */
    private static final Map<String, String> RESOURCES = Map.of(
            "services/specs", ObjectKey.SERVICES,
            "services/endpoints", "endpoints",
            "controllers", "replicationcontrollers",
            "ingress", "ingresses",
            "minions", ObjectKey.NODES);

    /** Reads {@code --etcd-prefix} as the API server does, which adds and removes slashes. */
    static Registry at(String etcdPrefix) {
        return new Registry(("/" + etcdPrefix + "/").replaceAll("/+", "/"));
    }

    /** Returns null for a key that has no object. */
    @Nullable ObjectKey parse(byte[] key) {
        String text = new String(key, UTF_8);
        if (!text.startsWith(prefix)) {
            return null;
        }
        List<String> parts = List.of(text.substring(prefix.length()).split("/", -1));
        boolean hasGroup = parts.getFirst().contains(".");
        int depth = hasGroup || parts.getFirst().equals(ObjectKey.SERVICES) ? 2 : 1;
        int names = parts.size() - depth;
        if (names < 1 || names > 2 || parts.contains("")) {
            return null;
        }
        String directory = String.join("/", parts.subList(0, depth));
        String resource =
                hasGroup ? parts.get(1) + "." + parts.getFirst() : RESOURCES.getOrDefault(directory, directory);
        return new ObjectKey(resource, names == 2 ? parts.get(depth) : "", parts.getLast());
    }

    byte[] keyOf(ObjectKey object) {
        String namespace = object.namespace().isEmpty() ? "" : object.namespace() + "/";
        return (directoryOf(object.resource()) + namespace + object.name()).getBytes(UTF_8);
    }

    /** Returns the prefix of all objects of a resource. */
    String directoryOf(String resource) {
        int dot = resource.indexOf('.');
        String directory = RESOURCES.entrySet().stream()
                .filter(each -> each.getValue().equals(resource))
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(dot < 0 ? resource : resource.substring(dot + 1) + "/" + resource.substring(0, dot));
        return prefix + directory + "/";
    }
}
