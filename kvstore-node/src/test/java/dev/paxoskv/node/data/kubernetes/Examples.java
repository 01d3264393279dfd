package dev.paxoskv.node.data.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.util.Base64;
import java.util.List;

/** Small objects in protobuf, and their parts. */
public final class Examples {
    private Examples() {}

    /** The Deployment shop/web. */
    public static byte[] deployment(int replicas) {
        return object("apps/v1", "Deployment", metadata("web"), field(2, number(1, replicas)));
    }

    /** The Secret shop/db, as {@code kubectl apply} creates it. */
    public static byte[] secret(String password) {
        ByteString applied =
                entry(12, "kubectl.kubernetes.io/last-applied-configuration", "{\"password\":\"" + password + "\"}");
        return object(
                "v1", "Secret", metadata("db", applied), entry(2, "password", password), entry(2, "user", "admin"));
    }

    public static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    static byte[] object(String apiVersion, String kind, ByteString... fields) {
        return ByteString.copyFromUtf8("k8s\0")
                .concat(field(1, text(1, apiVersion), text(2, kind)))
                .concat(field(2, fields))
                .toByteArray();
    }

    static ByteString metadata(String name, ByteString... more) {
        return field(1, text(1, name), text(3, "shop"), ByteString.copyFrom(List.of(more)));
    }

    static ByteString entry(int number, String key, String value) {
        return field(number, text(1, key), text(2, value));
    }

    static ByteString text(int number, String text) {
        return field(number, ByteString.copyFromUtf8(text));
    }

    static ByteString field(int number, ByteString... content) {
        return encode(
                number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFrom(List.of(content))));
    }

    static ByteString number(int number, long value) {
        return encode(number, UnknownFieldSet.Field.newBuilder().addVarint(value));
    }

    private static ByteString encode(int number, UnknownFieldSet.Field.Builder field) {
        return UnknownFieldSet.newBuilder()
                .addField(number, field.build())
                .build()
                .toByteString();
    }
}
