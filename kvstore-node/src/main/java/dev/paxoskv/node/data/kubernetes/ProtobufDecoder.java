package dev.paxoskv.node.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.node.data.kubernetes.Schema.Field;
import dev.paxoskv.node.data.kubernetes.Schema.Message;
import dev.paxoskv.node.data.kubernetes.Schema.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decodes one object from protobuf into the JSON that Go would write for it.
 *
 * <p>A field that the schema lacks, or that does not match it, appears under its number. So it is never dropped, and
 * never shown under a wrong name.
 */
final class ProtobufDecoder {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Message UNKNOWN = new Message(JsonForm.OBJECT, List.of());
    private static final Set<String> CONTENT_TYPES = Set.of("", "application/vnd.kubernetes.protobuf");

    private final Schema schema = Schema.get();
    private final Budget budget;

    /** One occurrence of a field. It has either a number or bytes, depending on its wire type. */
    private record Wire(int type, long number, ByteString bytes) {
        Wire expect(int expected) throws IOException {
            if (type != expected) {
                throw new IOException("a field has another wire type");
            }
            return this;
        }

        ByteString content() throws IOException {
            return expect(WireFormat.WIRETYPE_LENGTH_DELIMITED).bytes;
        }
    }

    ProtobufDecoder(Budget budget) {
        this.budget = budget;
    }

    /** Decodes the envelope {@code runtime.Unknown}: the type, the object, its content encoding and its content type. */
    JsonNode object(ByteString bytes) throws IOException {
        Map<Integer, List<Wire>> envelope = split(bytes, 0);
        if (!envelope.containsKey(2) || !text(envelope, 3).isEmpty() || !CONTENT_TYPES.contains(text(envelope, 4))) {
            throw new IOException("the envelope holds no object in protobuf");
        }
        Map<Integer, List<Wire>> typeMeta = split(content(envelope, 1), 0);
        String apiVersion = text(typeMeta, 1);
        String kind = text(typeMeta, 2);
        ObjectNode object = NODES.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        message(schema.kind(apiVersion, kind), content(envelope, 2), 0).forEachEntry(object::set);
        return object;
    }

    private JsonNode message(Message type, ByteString bytes, int depth) throws IOException {
        Map<Integer, List<Wire>> unknown = split(bytes, depth);
        ObjectNode object = NODES.objectNode();
        for (Field field : type.fields()) {
            try {
                add(object, field, unknown.getOrDefault(field.number(), List.of()), depth + 1);
                unknown.remove(field.number());
            } catch (IOException _) {
                // The field keeps its number.
            }
        }
        if (unknown.isEmpty()) {
            return type.form().of(object, budget, depth);
        }
        unknown.forEach((number, wires) -> object.set(number.toString(), guess(wires, depth + 1)));
        return object;
    }

    private void add(ObjectNode object, Field field, List<Wire> wires, int depth) throws IOException {
        if (wires.isEmpty() && field.omitEmpty()) {
            return;
        }
        String type = field.type();
        JsonNode value = switch (field.shape()) {
            case VALUE, INLINE -> wires.isEmpty() ? zero(type, depth) : value(type, only(wires), depth);
            case POINTER -> wires.isEmpty() ? nil(depth) : value(type, only(wires), depth);
            case LIST -> wires.isEmpty() ? nil(depth) : list(type, wires, depth);
            case MAP -> wires.isEmpty() ? nil(depth) : map(type, wires, depth);
        };
        if (field.shape() == Shape.INLINE) {
            // The numbers of an inlined message could also be those of its owner, so they become 2.31, for example.
            value.forEachEntry((name, child) -> object.set(isNumber(name) ? field.number() + "." + name : name, child));
        } else if (!(field.omitEmpty() && field.shape() == Shape.VALUE && isZero(value))) {
            object.set(field.name(), value);
        }
    }

    /** Whether a field of a message in protobuf has a number for its name. */
    static boolean isNumber(String name) {
        return !name.isEmpty() && Character.isDigit(name.charAt(0));
    }

    private static boolean isZero(JsonNode value) {
        return value.isNull()
                || (value.isTextual() && value.asText().isEmpty())
                || (value.isBoolean() && !value.asBoolean())
                || (value.isNumber() && value.asDouble() == 0)
                || (value.isContainerNode() && value.isEmpty());
    }

    private JsonNode nil(int depth) {
        budget.spend(depth);
        return NODES.nullNode();
    }

    private JsonNode zero(String type, int depth) throws IOException {
        budget.spend(depth);
        return switch (type) {
            case "string" -> NODES.textNode("");
            case "bytes" -> NODES.nullNode();
            case "bool" -> NODES.booleanNode(false);
            case "int", "double" -> NODES.numberNode(0);
            default -> message(schema.type(type), ByteString.EMPTY, depth);
        };
    }

    private JsonNode value(String type, Wire wire, int depth) throws IOException {
        return switch (type) {
            case "string" -> NODES.textNode(DocumentDecoder.text(wire.content()));
            case "bytes" ->
                NODES.textNode(Base64.getEncoder().encodeToString(wire.content().toByteArray()));
            case "bool" ->
                NODES.booleanNode(wire.expect(WireFormat.WIRETYPE_VARINT).number() != 0);
            case "int" ->
                DocumentDecoder.integer(wire.expect(WireFormat.WIRETYPE_VARINT).number());
            case "double" ->
                DocumentDecoder.fraction(Double.longBitsToDouble(
                        wire.expect(WireFormat.WIRETYPE_FIXED64).number()));
            default -> message(schema.type(type), wire.content(), depth);
        };
    }

    private JsonNode list(String type, List<Wire> wires, int depth) throws IOException {
        ArrayNode list = NODES.arrayNode();
        for (Wire wire : wires) {
            list.add(value(type, wire, depth + 1));
        }
        return list;
    }

    private JsonNode map(String type, List<Wire> wires, int depth) throws IOException {
        ObjectNode map = NODES.objectNode();
        for (Wire wire : wires) {
            Map<Integer, List<Wire>> entry = split(wire.content(), depth);
            String key = text(entry, 1);
            if (map.has(key) || !Set.of(1, 2).containsAll(entry.keySet())) {
                throw new IOException("an entry of a map is repeated, or has unknown fields");
            }
            List<Wire> value = entry.get(2);
            map.set(key, value == null ? zero(type, depth + 1) : value(type, only(value), depth + 1));
        }
        return map;
    }

    private JsonNode guess(List<Wire> wires, int depth) {
        List<JsonNode> values = wires.stream().map(wire -> guess(wire, depth)).toList();
        return values.size() == 1 ? values.getFirst() : NODES.arrayNode().addAll(values);
    }

    /** Without a schema, bytes are shown as a line of text, a message, lines of text, or binary data: the first that fits. */
    private JsonNode guess(Wire wire, int depth) {
        if (wire.type() != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            return DocumentDecoder.integer(wire.number());
        }
        ByteString bytes = wire.bytes();
        if (!isLine(bytes)) {
            try {
                return message(UNKNOWN, bytes, depth);
            } catch (IOException _) {
                // It is no message.
            }
        }
        return bytes.isValidUtf8() ? NODES.textNode(bytes.toStringUtf8()) : NODES.binaryNode(bytes.toByteArray());
    }

    private static boolean isLine(ByteString bytes) {
        return bytes.isValidUtf8() && bytes.toStringUtf8().chars().noneMatch(Character::isISOControl);
    }

    /** Returns the fields of a message by their numbers. Their bytes are views, not copies. */
    private Map<Integer, List<Wire>> split(ByteString bytes, int depth) throws IOException {
        Map<Integer, List<Wire>> fields = new TreeMap<>();
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            budget.spend(depth);
            int type = WireFormat.getTagWireType(tag);
            Wire wire = switch (type) {
                case WireFormat.WIRETYPE_VARINT -> new Wire(type, in.readInt64(), ByteString.EMPTY);
                case WireFormat.WIRETYPE_FIXED64 -> new Wire(type, in.readFixed64(), ByteString.EMPTY);
                case WireFormat.WIRETYPE_FIXED32 -> new Wire(type, in.readFixed32(), ByteString.EMPTY);
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> new Wire(type, 0, in.readBytes());
                default -> throw new IOException("a field has an unknown wire type");
            };
            fields.computeIfAbsent(WireFormat.getTagFieldNumber(tag), _ -> new ArrayList<>(1))
                    .add(wire);
        }
        return fields;
    }

    private static String text(Map<Integer, List<Wire>> fields, int number) throws IOException {
        return DocumentDecoder.text(content(fields, number));
    }

    private static ByteString content(Map<Integer, List<Wire>> fields, int number) throws IOException {
        List<Wire> wires = fields.get(number);
        return wires == null ? ByteString.EMPTY : only(wires).content();
    }

    private static Wire only(List<Wire> wires) throws IOException {
        if (wires.size() != 1) {
            throw new IOException("a field is repeated");
        }
        return wires.getFirst();
    }
}
