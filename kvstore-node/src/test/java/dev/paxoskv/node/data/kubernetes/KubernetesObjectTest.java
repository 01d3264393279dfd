package dev.paxoskv.node.data.kubernetes;

import static dev.paxoskv.node.data.kubernetes.Examples.entry;
import static dev.paxoskv.node.data.kubernetes.Examples.field;
import static dev.paxoskv.node.data.kubernetes.Examples.metadata;
import static dev.paxoskv.node.data.kubernetes.Examples.number;
import static dev.paxoskv.node.data.kubernetes.Examples.object;
import static dev.paxoskv.node.data.kubernetes.Examples.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.kubernetes.KubernetesObject.Encoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesObjectTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A custom resource up to the value of its spec, with byte strings. */
    private static final String CUSTOM_CBOR =
            "d9d9f7a44a61706956657273696f6e44612f7631446b696e644157486d65746164617461a04473706563";

    private static JsonNode tree(byte[] value) {
        return KubernetesObject.decode(value).orElseThrow().tree();
    }

    private static byte[] custom(String spec) {
        return "{\"apiVersion\":\"a/v1\",\"kind\":\"W\",\"metadata\":{},\"spec\":%s}"
                .formatted(spec)
                .getBytes(UTF_8);
    }

    /** Values that a real API server stored, with its answers. {@code KubernetesObjectsIT} records them. */
    private static List<JsonNode> recorded() throws IOException {
        List<JsonNode> all = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/kubernetes/recorded.jsonl"))) {
            all.add(JSON.readTree(line));
        }
        return all;
    }

    @Test
    void recordedObjectsLookAsTheApiServerShowsThem() throws IOException {
        List<Encoding> encodings = new ArrayList<>();
        for (JsonNode record : recorded()) {
            KubernetesObject object =
                    KubernetesObject.decode(record.get("stored").binaryValue()).orElseThrow();
            JsonNode expected = record.get("shown");

            assertThat(JSON.readTree(object.tree().toString())).isEqualTo(expected);
            assertThat(new YAMLMapper()
                            .readTree(YamlWriter.write(object.tree(), 1 << 20).orElseThrow()))
                    .isEqualTo(expected);
            assertThat(object.kind()).isEqualTo(expected.get("kind").asText());
            assertThat(object.apiVersion()).isEqualTo(expected.get("apiVersion").asText());
            encodings.add(object.encoding());
        }
        assertThat(encodings).contains(Encoding.PROTOBUF, Encoding.CBOR);
    }

    @Test
    void aZeroStaysOnlyBehindAPointer() {
        JsonNode spec = tree(object("apps/v1", "Deployment", field(2, number(1, 0), number(5, 0), number(7, 0))))
                .get("spec");

        assertThat(spec.get("replicas")).hasToString("0");
        assertThat(spec.fieldNames()).toIterable().doesNotContain("minReadySeconds", "paused");
    }

    @Test
    void anUnknownKindHasNamesOnlyInItsMetadata() {
        ByteString binary = field(4, ByteString.fromHex("ff00"));

        assertThat(tree(object(
                        "a/v9", "New", metadata("n"), field(2, number(1, -3), text(2, "a"), text(2, "b")), binary)))
                .hasToString("""
                        {"apiVersion":"a/v9","kind":"New","metadata":{"name":"n","namespace":"shop"},\
                        "2":{"1":-3,"2":["a","b"]},"4":"/wA="}""");
    }

    @Test
    void anUnknownFieldKeepsItsNumberAlsoInAnInlinedMessage() {
        ByteString volume = field(1, text(1, "v"), field(2, number(99, 1)), number(99, 2));

        assertThat(tree(object("v1", "Pod", field(2, volume))).at("/spec/volumes/0"))
                .hasToString("{\"name\":\"v\",\"2.99\":1,\"99\":2}");
    }

    @Test
    void aFieldWithUnexpectedContentKeepsItsNumber() {
        assertThat(metadataOf(number(1, 7))).isEqualTo("{\"1\":7}");
        assertThat(metadataOf(text(1, "a"), text(1, "b"))).isEqualTo("{\"1\":[\"a\",\"b\"]}");
        assertThat(metadataOf(field(1, ByteString.fromHex("ff")))).isEqualTo("{\"1\":\"/w==\"}");
        assertThat(metadataOf(field(8, number(1, Long.MAX_VALUE)))).isEqualTo("{\"8\":{\"1\":" + Long.MAX_VALUE + "}}");
        assertThat(metadataOf(entry(11, "a", "1"), entry(11, "a", "2"))).startsWith("{\"11\":[");
        assertThat(metadataOf(entry(11, "a", "1"), entry(11, "b", "2"))).startsWith("{\"labels\":");
        assertThat(metadataOf(field(8, number(1, 0)))).isEqualTo("{\"creationTimestamp\":\"1970-01-01T00:00:00Z\"}");
    }

    private static String metadataOf(ByteString... fields) {
        return tree(object("v1", "ConfigMap", field(1, fields))).get("metadata").toString();
    }

    @ParameterizedTest
    @CsvSource({"0,0s", "999,999ns", "1500,1.5µs", "-2000000,-2ms", "60000000000,1m0s", "3602500000000,1h0m2.5s"})
    void durationsLookAsInGo(long nanos, String text) {
        assertThat(JsonForm.duration(nanos)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"k8s:enc:aescbc:v1:key1:", "k8s:enc:kms:v2:my-kms:"})
    void anEncryptedValueIsRecognized(String prefix) {
        KubernetesObject object = KubernetesObject.decode((prefix + "\u00ff:\0").getBytes(ISO_8859_1))
                .orElseThrow();

        assertThat(object.encoding()).isEqualTo(Encoding.ENCRYPTED);
        assertThat(object.encryptionPrefix()).isEqualTo(prefix);
        assertThat(object.kind() + object.apiVersion() + object.tree()).isEqualTo("{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "k8s", "k8s\0", "k8s:enc:", "{}", "[]", "{\"apiVersion\":\"v1\",\"kind\":\"Pod\"}"})
    void otherValuesAreNoObjects(String value) {
        assertThat(KubernetesObject.decode(value.getBytes(UTF_8))).isEmpty();
    }

    @Test
    void jsonIsReadExactlyOrNotAtAll() {
        String numbers = "[0.10000000000000000001,123456789012345678901234567890]";

        assertThat(KubernetesObject.decode(custom("1")).orElseThrow().encoding())
                .isEqualTo(Encoding.JSON);
        assertThat(tree(custom(numbers)).get("spec")).hasToString(numbers);
        for (String spec : List.of("{\"a\":1,\"a\":2}", "1}{", "1e99999999999")) {
            assertThat(KubernetesObject.decode(custom(spec))).as(spec).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4161, '\"a\"'",
        "d641ff, '\"/w==\"'",
        "f93e00, 1.5",
        "41ff,", // not UTF-8
        "a141ff01,", // the same in a name
        "c101,", // a time
        "f97e00,", // not a number
        "5a7fffffff00,", // a string that claims 2 GiB
        "9a7fffffff00,"
    })
    void cborIsReadExactlyOrNotAtAll(String spec, String expected) {
        assertThat(KubernetesObject.decode(HexFormat.of().parseHex(CUSTOM_CBOR + spec))
                        .map(object -> object.tree().get("spec").toString())
                        .orElse(null))
                .isEqualTo(expected);
    }

    @Test
    void nestingIsLimited() {
        int most = Budget.MAX_DEPTH;
        assertThat(KubernetesObject.decode(custom("[".repeat(most) + "]".repeat(most))))
                .isPresent();
        assertThat(KubernetesObject.decode(custom("[".repeat(most + 1) + "]".repeat(most + 1))))
                .isEmpty();
        assertThat(KubernetesObject.decode(nested(most))).isPresent();
        assertThat(KubernetesObject.decode(nested(20_000))).isEmpty();
    }

    private static byte[] nested(int depth) {
        ByteString inner = number(1, 1);
        for (int i = 0; i < depth; i++) {
            inner = field(2, inner);
        }
        return object("a/v9", "New", inner);
    }

    @Test
    void theNumberOfValuesIsLimited() {
        assertThat(KubernetesObject.decode(emptyContainers(Budget.MAX_VALUES / 10)))
                .isPresent();
        assertThat(KubernetesObject.decode(emptyContainers(Budget.MAX_VALUES / 2)))
                .isEmpty();
        assertThat(KubernetesObject.decode(custom("[" + "0,".repeat(Budget.MAX_VALUES) + "0]")))
                .isEmpty();
    }

    private static byte[] emptyContainers(int count) {
        return object("v1", "Pod", field(2, ByteString.copyFrom(Collections.nCopies(count, field(2)))));
    }

    @Test
    void aTruncatedValueIsNeverAnotherObject() throws IOException {
        for (JsonNode record : recorded()) {
            byte[] value = record.get("stored").binaryValue();
            JsonNode whole = tree(value);
            for (int length = 0; length < value.length; length++) {
                KubernetesObject.decode(Arrays.copyOf(value, length))
                        .ifPresent(object -> assertThat(object.tree()).isEqualTo(whole));
            }
        }
    }

    @Test
    void changedBytesCauseNoException() throws IOException {
        Random random = new Random(1);
        List<Boolean> decoded = new ArrayList<>();
        for (JsonNode record : recorded()) {
            for (int i = 0; i < 300; i++) {
                byte[] value = record.get("stored").binaryValue();
                random.ints(1 + i % 3, 0, value.length).forEach(at -> value[at] = (byte) random.nextInt());
                decoded.add(ObjectView.of(List.of(value), false, 1 << 20)
                        .getFirst()
                        .filter(view -> view.reason() == null)
                        .isPresent());
            }
        }
        assertThat(decoded).contains(true, false);
    }
}
