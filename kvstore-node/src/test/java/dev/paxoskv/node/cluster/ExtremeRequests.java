package dev.paxoskv.node.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates requests with extreme counts, nesting and lengths from a seed. Their texts consist of percent signs, so none of them is
 * an address. Not thread-safe.
 */
final class ExtremeRequests {
    private static final int UNKNOWN_FIELD = 1000;

    private final SplittableRandom random;
    private int names;

    enum Shape {
        /** One field fills the request with empty values. */
        REPEATED,
        LONG,
        UNKNOWN_FIELDS,
        /** Nested as deep as the size allows, in a field that no parser knows. */
        DEEP_UNKNOWN,
        /** Nested in known fields, as far as the type allows. */
        DEEP
    }

    ExtremeRequests(long seed) {
        random = new SplittableRandom(seed);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a message of at most this size. Its name is unique, so that no request for a lock waits for another. */
    byte[] protobuf(Descriptor type, Shape shape, int bytes) {
        FieldDescriptor name = type.findFieldByName("name");
        ByteString unique = name == null ? ByteString.EMPTY : field(name.getNumber(), text(names++ + "%"));
        ByteString rest = message(type, shape, bytes - 100, shape == Shape.DEEP ? oneOf(List.of(40, 299, 1000)) : 3);
        // the last value of a field counts, and a long one is unique too
        return (shape == Shape.LONG ? unique.concat(rest) : rest.concat(unique)).toByteArray();
    }

    private ByteString message(Descriptor type, Shape shape, int bytes, int levels) {
        List<FieldDescriptor> inner = type.getFields().stream()
                .filter(field -> field.getType() == FieldDescriptor.Type.MESSAGE)
                .filter(field -> shape != Shape.DEEP || isRecursive(field))
                .toList();
        if (levels > 0 && !inner.isEmpty() && (shape == Shape.DEEP || random.nextBoolean())) {
            FieldDescriptor field = oneOf(inner);
            return field(field.getNumber(), message(field.getMessageType(), shape, bytes - 6, levels - 1));
        }
        int number = type.getFields().isEmpty() ? UNKNOWN_FIELD : target(type).getNumber();
        return switch (shape) {
            case REPEATED, DEEP -> repeated(field(number, ByteString.EMPTY), bytes);
            case LONG -> field(number, text(names++ + "%".repeat(bytes - 20)));
            case UNKNOWN_FIELDS ->
                encode(out -> {
                    for (int i = 0; i < bytes / 5; i++) {
                        out.writeBool(UNKNOWN_FIELD + i, false);
                    }
                });
            case DEEP_UNKNOWN ->
                repeated(encode(out -> out.writeTag(UNKNOWN_FIELD, WireFormat.WIRETYPE_START_GROUP)), bytes);
        };
    }

    private static boolean isRecursive(FieldDescriptor field) {
        return List.of("TxnRequest", "RequestOp")
                .contains(field.getMessageType().getName());
    }

    /** Prefers a list. */
    private FieldDescriptor target(Descriptor type) {
        List<FieldDescriptor> lists =
                type.getFields().stream().filter(FieldDescriptor::isRepeated).toList();
        return oneOf(lists.isEmpty() ? type.getFields() : lists);
    }

    /**
     * Returns a JSON body of at most this size.
     *
     * @param opening the text before the value of a field
     * @param element a value for the list of that field, if it is one
     */
    String json(String opening, String element, Shape shape, int bytes) {
        String closing = "}".repeat(count(opening, '{'));
        int room = bytes - opening.length() - closing.length() - 100;
        return switch (shape) {
            case REPEATED -> opening + "[" + fill(element + ",", room) + element + "]" + closing;
            case LONG -> opening + oneOf(List.of("\"" + fill("%", room) + "\"", fill("9", room))) + closing;
            case UNKNOWN_FIELDS -> {
                StringBuilder fields = new StringBuilder("{");
                while (fields.length() < room) {
                    fields.append("\"f").append(fields.length()).append("\":0,");
                }
                yield fields + "\"last\":0}";
            }
            case DEEP_UNKNOWN -> "{\"other\":" + fill(oneOf(List.of("[", "{\"a\":")), room);
            case DEEP -> opening + fill(oneOf(List.of("[", "[{\"request_txn\":{\"success\":")), room);
        };
    }

    private static int count(String text, char character) {
        return (int) text.chars().filter(each -> each == character).count();
    }

    private static String fill(String part, int length) {
        return part.repeat(length / part.length());
    }

    private static ByteString repeated(ByteString part, int bytes) {
        return encode(out -> {
            for (int i = 0; i < bytes / part.size(); i++) {
                out.writeRawBytes(part);
            }
        });
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static ByteString field(int number, ByteString content) {
        return encode(out -> {
                    out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                    out.writeUInt32NoTag(content.size());
                })
                .concat(content);
    }

    private interface Writer {
        void write(CodedOutputStream out) throws IOException;
    }

    private static ByteString encode(Writer writer) {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            writer.write(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteString();
    }
}
