package dev.paxoskv.node.data.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value that a Kubernetes API server stored. The first value in protobuf loads the {@link Schema}. */
public final class KubernetesObject {
    /** How the API server stored an object. */
    public enum Encoding {
        PROTOBUF,
        JSON,
        CBOR,
        ENCRYPTED
    }

    private static final String PROTOBUF_PREFIX = "k8s\0";
    private static final Pattern ENCRYPTED_PREFIX = Pattern.compile("k8s:enc:[a-z0-9]+:v[0-9]+:[^:]*:");
    private static final int MAX_PREFIX_BYTES = 512;

    private final Encoding encoding;
    private final JsonNode tree;
    private final String encryptionPrefix;

    private KubernetesObject(Encoding encoding, JsonNode tree, String encryptionPrefix) {
        this.encoding = encoding;
        this.tree = tree;
        this.encryptionPrefix = encryptionPrefix;
    }

    /** Decodes a value. The result is empty if it is no Kubernetes object, is damaged, or exceeds the {@link Budget}. */
    public static Optional<KubernetesObject> decode(byte[] value) {
        return decode(value, new Budget(Budget.MAX_VALUES));
    }

    static Optional<KubernetesObject> decode(byte[] value, Budget budget) {
        String start = new String(value, 0, Math.min(value.length, MAX_PREFIX_BYTES), ISO_8859_1);
        Matcher encrypted = ENCRYPTED_PREFIX.matcher(start);
        if (encrypted.lookingAt()) {
            return Optional.of(
                    new KubernetesObject(Encoding.ENCRYPTED, JsonNodeFactory.instance.objectNode(), encrypted.group()));
        }
        try {
            if (start.startsWith(PROTOBUF_PREFIX)) {
                ByteString envelope = ByteString.copyFrom(value).substring(PROTOBUF_PREFIX.length());
                return of(Encoding.PROTOBUF, new ProtobufDecoder(budget).object(envelope));
            }
            boolean isCbor = start.startsWith(DocumentDecoder.CBOR_PREFIX);
            if (isCbor || start.stripLeading().startsWith("{")) {
                JsonNode tree = DocumentDecoder.decode(ByteString.copyFrom(value), budget, 0);
                return tree.path("metadata").isObject()
                        ? of(isCbor ? Encoding.CBOR : Encoding.JSON, tree)
                        : Optional.empty();
            }
            return Optional.empty();
        } catch (IOException | Budget.ExceededException _) {
            return Optional.empty();
        }
    }

    private static Optional<KubernetesObject> of(Encoding encoding, JsonNode tree) {
        boolean isTyped = isName(tree.path("apiVersion")) && isName(tree.path("kind"));
        return isTyped ? Optional.of(new KubernetesObject(encoding, tree, "")) : Optional.empty();
    }

    private static boolean isName(JsonNode node) {
        return node.isTextual() && !node.asText().isEmpty();
    }

    public Encoding encoding() {
        return encoding;
    }

    /** Returns the group and version, such as {@code apps/v1}. It is empty for an encrypted object. */
    public String apiVersion() {
        return tree.path("apiVersion").asText();
    }

    /** Returns the kind, such as {@code Deployment}. It is empty for an encrypted object. */
    public String kind() {
        return tree.path("kind").asText();
    }

    /**
     * Returns the object as {@code kubectl get -o json} shows it, with the data of a Secret. Callers must not change it.
     *
     * <p>A field that the schema lacks, or that does not match the schema, has its protobuf number as its name. An
     * encrypted object has no fields. The API server does not store {@code metadata.resourceVersion}.
     */
    public JsonNode tree() {
        return tree;
    }

    /** Returns {@code k8s:enc:PROVIDER:VERSION:KEY:} for an encrypted object, and otherwise an empty string. */
    String encryptionPrefix() {
        return encryptionPrefix;
    }
}
