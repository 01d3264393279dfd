package dev.paxoskv.node.data.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.platform.input.Visible;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the command line and the console show of a Kubernetes object.
 *
 * @param tree a missing node if the object cannot be shown
 * @param yaml the tree without its {@code managedFields}, as kubectl shows it, or else the reason as a comment
 * @param reason why the object cannot be shown; null if it can
 * @param hidesData whether the view withholds data that the stored bytes would reveal
 */
public record ObjectView(
        JsonNode tree, String yaml, @Nullable String reason, boolean hidesData) {

    /** Recognizes an object that cannot be decoded: it is in protobuf, or has the fields of one in JSON or CBOR. */
    private static final Pattern LOOKS_LIKE_OBJECT = Pattern.compile("(?s)k8s\0|(\\s*+\\{|"
            + DocumentDecoder.CBOR_PREFIX + ")((?=.*?kind.{1,4}Secret)|(?=.*?apiVersion)(?=.*?kind)(?=.*?metadata))");

    /** A decoded value takes roughly this much memory. */
    private static final int BYTES_OF_VALUE = 64;

    /**
     * Returns the views of versions of a key, each empty if the value is no Kubernetes object. A hidden entry of a Secret
     * is marked if it differs from that of the version before.
     *
     * @param versions the oldest first
     * @param maxBytes limits the YAML of each, and in proportion the memory for decoding
     */
    public static List<Optional<ObjectView>> of(List<byte[]> versions, boolean showSecrets, int maxBytes) {
        List<Optional<ObjectView>> views = new ArrayList<>();
        JsonNode previous = MissingNode.getInstance();
        for (byte[] value : versions) {
            Optional<KubernetesObject> object = KubernetesObject.decode(value, new Budget(maxBytes / BYTES_OF_VALUE));
            if (object.isPresent()) {
                views.add(Optional.of(of(object.get(), previous, showSecrets, maxBytes)));
                previous = object.get().tree();
            } else {
                boolean isObject =
                        LOOKS_LIKE_OBJECT.matcher(new String(value, ISO_8859_1)).lookingAt();
                views.add(isObject ? Optional.of(undecodable(showSecrets)) : Optional.empty());
                previous = MissingNode.getInstance();
            }
        }
        return views;
    }

    private static ObjectView of(KubernetesObject object, JsonNode previous, boolean showSecrets, int maxBytes) {
        if (object.encoding() == KubernetesObject.Encoding.ENCRYPTED) {
            return without(
                    "the API server has encrypted this object: " + Visible.line(object.encryptionPrefix()), false);
        }
        JsonNode shown = showSecrets ? object.tree() : Secrets.hide(object.tree(), previous);
        return YamlWriter.write(withoutManagedFields(shown), maxBytes)
                .map(yaml -> new ObjectView(shown, yaml, null, !shown.equals(object.tree())))
                .orElseGet(() -> undecodable(showSecrets));
    }

    /** The API server rewrites them in most updates, and they are often longer than the rest of the object. */
    private static JsonNode withoutManagedFields(JsonNode tree) {
        if (!(tree instanceof ObjectNode object && tree.path("metadata") instanceof ObjectNode metadata)) {
            return tree;
        }
        ObjectNode copy = object.objectNode().setAll(object);
        copy.putObject("metadata").<ObjectNode>setAll(metadata).remove("managedFields");
        return copy;
    }

    private static ObjectView undecodable(boolean showSecrets) {
        return without("cannot decode this object: it is damaged, too large or nested too deeply", !showSecrets);
    }

    private static ObjectView without(String reason, boolean hidesData) {
        return new ObjectView(MissingNode.getInstance(), "# " + reason + "\n", reason, hidesData);
    }
}
