package dev.paxoskv.node.data.kubernetes;

import static dev.paxoskv.node.data.kubernetes.Examples.base64;
import static dev.paxoskv.node.data.kubernetes.Examples.entry;
import static dev.paxoskv.node.data.kubernetes.Examples.metadata;
import static dev.paxoskv.node.data.kubernetes.Examples.object;
import static dev.paxoskv.node.data.kubernetes.Examples.secret;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectViewTest {
    private static final int LIMIT = 1 << 20;

    private static ObjectView view(byte[]... versions) {
        return ObjectView.of(List.of(versions), false, LIMIT).getLast().orElseThrow();
    }

    @Test
    void aSecretShowsItsNamesAndWhichEntriesChanged() {
        assertThat(view(secret("old"), secret("new")).yaml()).isEqualTo("""
                apiVersion: v1
                data:
                  password: (hidden, changed)
                  user: (hidden)
                kind: Secret
                metadata:
                  annotations:
                    kubectl.kubernetes.io/last-applied-configuration: (hidden, changed)
                  name: db
                  namespace: shop
                """);
    }

    @Test
    void onlyTheTreeHasTheManagedFields() {
        ObjectView view = view("""
                {"apiVersion": "example.com/v1", "kind": "Widget", "spec": {"managedFields": 1},
                 "metadata": {"name": "w", "managedFields": [{"manager": "kubectl"}]}}""".getBytes(UTF_8));

        assertThat(view.yaml()).isEqualTo("""
                apiVersion: example.com/v1
                kind: Widget
                metadata:
                  name: w
                spec:
                  managedFields: 1
                """);
        assertThat(view.tree().at("/metadata/managedFields/0/manager").asText()).isEqualTo("kubectl");
        assertThat(view.hidesData()).isFalse();
    }

    @Test
    void showsTheDataOnRequestAndThatOfOtherKinds() {
        ObjectView revealed = ObjectView.of(List.of(secret("hunter2")), true, LIMIT)
                .getFirst()
                .orElseThrow();
        ObjectView map = view(object("v1", "ConfigMap", metadata("a"), entry(2, "password", "hunter2")));

        assertThat(revealed.yaml()).contains("password: " + base64("hunter2"));
        assertThat(map.yaml()).contains("password: hunter2");
        assertThat(revealed.hidesData() || map.hidesData()).isFalse();
    }

    @Test
    void noFormOfASecretRevealsItsData() {
        String json = "{\"kind\":\"Secret\",\"apiVersion\":\"v1\",\"metadata\":{},\"stringData\":{\"a\":\"hunter2\"}}";
        byte[] whole = secret("hunter2");
        List<byte[]> values = List.of(
                whole,
                Arrays.copyOf(whole, whole.length - 1),
                object("v9", "Secret", metadata("db"), entry(2, "a", "hunter2")),
                object("v1", "Secret", metadata("db", entry(12, "a", "hunter2"), entry(12, "a", "again"))),
                json.getBytes(UTF_8),
                json.replace("}}", "").getBytes(UTF_8),
                ("{\"kind\":\"List\",\"apiVersion\":\"v1\",\"metadata\":{},\"items\":[" + json + "]}").getBytes(UTF_8));
        for (byte[] value : values) {
            ObjectView view = view(value);

            assertThat(view.yaml() + view.tree()).doesNotContain("hunter2", base64("hunter2"));
            assertThat(view.hidesData()).as(view.yaml()).isTrue();
        }
    }

    @Test
    void saysWhyAnObjectCannotBeShown() {
        assertThat(view("k8s:enc:aescbc:v1:a\nb:data".getBytes(UTF_8)).yaml())
                .isEqualTo("# the API server has encrypted this object: k8s:enc:aescbc:v1:a\\nb:\n");
        assertThat(view("k8s\0\n".getBytes(UTF_8)).yaml()).startsWith("# cannot decode");
        assertThat(ObjectView.of(List.of("{\"kind\":\"cat\"}".getBytes(UTF_8)), false, LIMIT)
                        .getFirst())
                .isEmpty();
    }

    @Test
    void theLimitBoundsTheYamlAndTheValues() {
        String custom = "{\"apiVersion\":\"a/v1\",\"kind\":\"W\",\"metadata\":{},\"spec\":[%s]}";

        assertThat(view(custom.formatted('"' + "x".repeat(LIMIT - 100) + '"').getBytes(UTF_8))
                        .reason())
                .isNull();
        for (String spec : List.of('"' + "x".repeat(LIMIT) + '"', "0,".repeat(LIMIT / 32) + "0")) {
            assertThat(view(custom.formatted(spec).getBytes(UTF_8)).reason()).contains("too large");
        }
    }

    @Test
    void tooManyChangedLinesReplaceTheWholeText() {
        int half = ChangedLines.MAX_EDITS / 2;

        assertThat(ChangedLines.between(lines("a", half), lines("b", half)))
                .startsWith("@@ ")
                .contains("\n same\n");
        assertThat(ChangedLines.between(lines("a", half), lines("b", half + 1)))
                .startsWith("-same\n")
                .contains("\n+same\n");
    }

    @Test
    void tooManyLinesAreNotCompared() {
        String most = "a\n".repeat(ChangedLines.MAX_LINES);

        assertThat(ChangedLines.between("", most)).startsWith("+a\n");
        assertThat(ChangedLines.between("", most + "a\n")).isEqualTo(ChangedLines.TOO_LARGE);
        assertThat(ChangedLines.between(most + "a\n", "")).isEqualTo(ChangedLines.TOO_LARGE);
    }

    private static String lines(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.joining("\n", "same\n", "\n"));
    }
}
