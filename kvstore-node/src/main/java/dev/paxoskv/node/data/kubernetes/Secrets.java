package dev.paxoskv.node.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Hides the data of a Secret, also of one that another object embeds. The names of its entries stay visible. */
final class Secrets {
    /** Neither is base64, so an API server rejects the data if a user applies it by mistake. */
    static final String HIDDEN = "(hidden)";

    static final String CHANGED = "(hidden, changed)";

    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private Secrets() {}

    /**
     * Returns a tree without such data, and does not change its arguments.
     *
     * @param previous the version to compare with, or a missing node
     */
    static JsonNode hide(JsonNode tree, JsonNode previous) {
        if (!tree.findValuesAsText("kind").contains("Secret")) {
            return tree;
        }
        JsonNode copy = tree.deepCopy();
        search(copy, previous);
        return copy;
    }

    private static void search(JsonNode node, JsonNode previous) {
        if (node instanceof ObjectNode object && object.path("kind").asText().equals("Secret")) {
            hideIn(object, previous);
        }
        node.forEachEntry((name, child) -> search(child, previous.path(name)));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            search(node.get(i), previous.path(i));
        }
    }

    private static void hideIn(ObjectNode secret, JsonNode previous) {
        for (String name : List.of("data", "stringData")) {
            if (secret.path(name) instanceof ObjectNode entries) {
                names(entries).forEach(entry -> replace(entries, entry, previous.path(name)));
            } else {
                replace(secret, name, previous);
            }
        }
        // A field that did not match the schema can be the data, or the annotations.
        hideNumbered(secret, previous);
        if (secret.path("metadata") instanceof ObjectNode metadata) {
            hideNumbered(metadata, previous.path("metadata"));
            if (metadata.path("annotations") instanceof ObjectNode annotations) {
                replace(annotations, LAST_APPLIED, previous.at("/metadata/annotations"));
            }
        }
    }

    private static void hideNumbered(ObjectNode owner, JsonNode previous) {
        names(owner).stream().filter(ProtobufDecoder::isNumber).forEach(name -> replace(owner, name, previous));
    }

    private static void replace(ObjectNode owner, String name, JsonNode previous) {
        if (owner.has(name)) {
            boolean isChanged = previous.has(name) && !previous.get(name).equals(owner.get(name));
            owner.put(name, isChanged ? CHANGED : HIDDEN);
        }
    }

    private static List<String> names(ObjectNode object) {
        return object.propertyStream().map(field -> field.getKey()).toList();
    }
}
