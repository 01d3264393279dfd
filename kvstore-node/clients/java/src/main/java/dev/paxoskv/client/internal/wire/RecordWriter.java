package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.client.internal.wire.Layout.Field;
import dev.paxoskv.client.model.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Writes records by the rules of {@link Wire}. */
final class RecordWriter {
    private RecordWriter() {}

    static void write(Object record, JsonGenerator json) throws IOException {
        json.writeStartObject();
        fields(record, json);
        json.writeEndObject();
    }

    private static void fields(Object record, JsonGenerator json) throws IOException {
        Layout layout = Layout.of(record.getClass());
        for (Field field : layout.fields()) {
            Object value = field.valueIn(record);
            if (value == null) {
                if (field.writesNull()) {
                    json.writeNullField(field.name());
                }
            } else if (!layout.isTexts() || !value.equals("")) {
                field(field, value, json);
            }
        }
    }

    private static void field(Field field, Object value, JsonGenerator json) throws IOException {
        if (field.unwrapped()) {
            fields(value, json);
        } else if (value instanceof Bytes bytes) {
            boolean text = bytes.isText() && !(field.shape() == JsonFormat.Shape.BINARY && isShorterInBase64(bytes));
            json.writeStringField(
                    text ? field.name() : field.name() + Wire.BASE64, text ? bytes.text() : base64(bytes));
        } else if (field.type() == Bytes.class) {
            byteStrings(field, (List<?>) value, json);
        } else {
            named(field.name(), field, value, json);
        }
    }

    private static void byteStrings(Field field, List<?> all, JsonGenerator json) throws IOException {
        List<String> texts = new ArrayList<>();
        List<String> encoded = new ArrayList<>();
        for (Object each : all) {
            Bytes bytes = (Bytes) each;
            if (bytes.isText()) {
                texts.add(bytes.text());
            } else {
                encoded.add(base64(bytes));
            }
        }
        named(field.name(), field, texts, json);
        if (!encoded.isEmpty()) {
            named(field.name() + Wire.BASE64, field, encoded, json);
        }
    }

    /** The escapes of control characters could make a valid request too large. */
    private static boolean isShorterInBase64(Bytes text) {
        long escapes = 0;
        for (byte each : text.toByteArray()) {
            if (each >= 0 && each < ' ') {
                escapes += 5;
            } else if (each == '"' || each == '\\') {
                escapes++;
            } else if ((each & 0xF8) == 0xF0) {
                escapes += 8; // four bytes become an escaped surrogate pair
            }
        }
        return escapes > text.size() / 3;
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static void named(String name, Field field, Object value, JsonGenerator json) throws IOException {
        json.writeFieldName(name);
        value(field, value, json);
    }

    private static void value(Field field, Object value, JsonGenerator json) throws IOException {
        if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                value(field, element, json);
            }
            json.writeEndArray();
        } else if (value instanceof Record) {
            write(value, json);
        } else if (value instanceof Boolean flag) {
            json.writeBoolean(flag);
        } else if (value instanceof Double fraction) {
            json.writeNumber(fraction);
        } else if (value instanceof Integer || field.shape() == JsonFormat.Shape.NUMBER) {
            json.writeNumber(((Number) value).longValue());
        } else {
            json.writeString(value.toString());
        }
    }
}
