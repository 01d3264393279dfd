package dev.paxoskv.client.internal.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.ClusterChange;
import dev.paxoskv.client.model.HistoryPage;
import dev.paxoskv.client.model.LeaseInfo;
import dev.paxoskv.client.model.MemberInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WireTest {
    private static <T> T read(String json, Class<T> type) {
        return Wire.read(json.replace('\'', '"').getBytes(UTF_8), type);
    }

    private static String write(Object record) {
        return new String(Wire.write(record), UTF_8).replace('"', '\'');
    }

    @Test
    void anAnswerMayLackFieldsAndHaveUnknownOnes() {
        Cluster cluster = read(
                "{'applied_index':'7','config_committed':true,'later':[{}],'members':[{'progress':{'connected':true}}]}",
                Cluster.class);
        assertThat(cluster.appliedIndex()).isEqualTo(7);
        assertThat(cluster.configuration().configCommitted()).isTrue();
        assertThat(cluster.configuration().members().get(0).progress())
                .isEqualTo(new MemberInfo.Progress(true, 0, 0, 0, 0));
        assertThat(cluster.space()).isNull();
        assertThat(cluster.version()).isEmpty();
    }

    @Test
    void aRequestOfTextsOmitsEmptyStrings() {
        assertThat(write(new ClusterChange(2, 9))).isEqualTo("{'config_epoch':'2','log_index':'9'}");
        assertThat(write(new MemberWire.Update("", "a:1", "", ""))).isEqualTo("{'peer_address':'a:1'}");
    }

    @Test
    void onlyInvalidTextIsBase64InAnAnswer() {
        assertThat(write(new LeaseInfo.Key(Bytes.of(new byte[] {-1})))).isEqualTo("{'key_base64':'/w=='}");
        assertThat(write(new LeaseInfo.Key(Bytes.of("\uFFFD\n\n")))).isEqualTo("{'key':'\uFFFD\\n\\n'}");
    }

    @Test
    void aTransactionAvoidsLongEscapes() {
        assertThat(write(new TxnBody.Put(Bytes.of("a"), Bytes.of(new byte[3]), null)))
                .isEqualTo("{'key':'a','value_base64':'AAAA'}");
    }

    private static <T> T strictly(String json, Class<T> type) {
        return Wire.readStrictly(Wire.tree(json.replace('\'', '"').getBytes(UTF_8)), type);
    }

    @Test
    void aRequestMayUseNumbersAndEitherAlphabet() {
        assertThat(strictly("{'key':'a','value_base64':'_/8\\r\\n','lease':10}", TxnBody.Put.class))
                .isEqualTo(new TxnBody.Put(Bytes.of("a"), Bytes.of(new byte[] {-1, -1}), "10"));
        assertThat(strictly("{'revision':999999999999999999}", AdminWire.Compaction.class)
                        .revision())
                .isEqualTo(999_999_999_999_999_999L);
    }

    @Test
    void onlyARequestMustBeExact() {
        Map.of(
                        "{'failure':[{'get':{'key':'a','limt':1}}]}",
                        "unknown field failure[0].get.limt: expected key, prefix, start, end, limit, keys_only",
                        "{'compare':null}",
                        "invalid compare: expected an array",
                        "{'compare':[{'version':1}]}",
                        "invalid compare[0].key: expected key or key_base64",
                        "{'success':[{'delete':{'key':'a','key_base64':'YQ=='}}]}",
                        "invalid success[0].delete.key: expected key or key_base64",
                        "{'compare':[{'key':'a','version':-1}]}",
                        "invalid compare[0].version -1: expected an integer of 0 or more",
                        "{'compare':[{'key':'a','version':1000000000000000000}]}",
                        "invalid compare[0].version 1000000000000000000: expected an integer of 0 or more")
                .forEach((json, message) -> {
                    assertThat(read(json, TxnBody.class)).isNotNull();
                    assertThatIllegalArgumentException()
                            .isThrownBy(() -> strictly(json, TxnBody.class))
                            .withMessage(message);
                });
        assertThatIllegalArgumentException()
                .isThrownBy(() -> strictly("{}", AdminWire.Compaction.class))
                .withMessage("invalid revision: expected an integer of 0 or more");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> strictly("{'key':'a','value':'','lease':10.0}", TxnBody.Put.class))
                .withMessage("invalid lease: expected a string");
    }

    @Test
    void rejectsWhatIsNoAnswer() {
        for (String json : List.of(
                "",
                "<html>",
                "[]",
                "{'items':[",
                "{'revision':",
                "{'revision':'x'}",
                "{'items':1}",
                "{'items':[null]}",
                "{'items':[{'time':'now'}]}",
                "{'items':[{'value_base64':'!'}]}",
                "[".repeat(100_000))) {
            assertThatIllegalArgumentException().isThrownBy(() -> read(json, HistoryPage.class));
        }
    }
}
