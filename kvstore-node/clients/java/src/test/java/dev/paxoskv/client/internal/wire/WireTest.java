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
import org.junit.jupiter.api.Test;

class WireTest {
    private static <T> T read(String json, Class<T> type) {
        return Wire.read(json.replace('\'', '"').getBytes(UTF_8), type);
    }

    private static String write(Object record) {
        return new String(Wire.write(record), UTF_8).replace('"', '\'');
    }

    @Test
    void readsTheNamesOfTheFirstReleaseAndIgnoresThoseOfLaterOnes() {
        Cluster cluster = read(
                "{'applied_slot':'7','settled':true,'later':[{}],'members':[{'progress':{'heard':true}}]}",
                Cluster.class);
        assertThat(cluster.appliedIndex()).isEqualTo(7);
        assertThat(cluster.configuration().configCommitted()).isTrue();
        assertThat(cluster.configuration().members().get(0).progress())
                .isEqualTo(new MemberInfo.Progress(true, 0, 0, 0, 0));
        assertThat(cluster.space()).isNull();
        assertThat(cluster.version()).isEmpty();
    }

    @Test
    void onlyAnswersRepeatAFieldUnderItsAlias() {
        assertThat(write(new ClusterChange(2, 9))).isEqualTo("{'config_epoch':'2','log_index':'9','slot':'9'}");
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
