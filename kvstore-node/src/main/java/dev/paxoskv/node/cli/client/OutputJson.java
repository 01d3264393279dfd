package dev.paxoskv.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Bytes;
import java.util.Base64;

/** Builds the JSON that commands print. */
public final class OutputJson {

    private OutputJson() {}

    /** An empty object. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Puts {@code bytes} under {@code name} if they are UTF-8, else in base64 under {@code name_base64}. */
    public static void putBytes(ObjectNode target, String name, byte[] bytes) {
        putBytes(target, name, Bytes.of(bytes));
    }

    public static void putBytes(ObjectNode target, String name, Bytes bytes) {
        if (bytes.isText()) {
            target.put(name, bytes.text());
        } else {
            target.put(name + "_base64", Base64.getEncoder().encodeToString(bytes.toByteArray()));
        }
    }

    /** Returns a record as the REST API would send it. */
    public static ObjectNode of(Record content) {
        return (ObjectNode) Wire.tree(Wire.write(content));
    }

    /** Returns JSON as text on one line. */
    public static String print(JsonNode json) {
        return json.toString();
    }
}
