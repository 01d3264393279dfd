package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonRequestsTest {
    private static Message parse(String name, String body) {
        MethodDescriptor<?, ?> method = RandomMessages.METHODS.stream()
                .filter(each -> name.equals(each.getBareMethodName()))
                .findFirst()
                .orElseThrow();
        return JsonRequests.parse(method, body.getBytes(UTF_8), TestPorts.ELEMENTS)
                .messages()
                .getFirst();
    }

    @Test
    void readsEachRequestThatProtobufPrints() throws IOException {
        RandomMessages messages = new RandomMessages();
        for (MethodDescriptor<?, ?> method : RandomMessages.METHODS) {
            for (Message message : messages.of(method.getRequestMarshaller())) {
                byte[] body = JsonFormat.printer().print(message).getBytes(UTF_8);
                assertThat(JsonRequests.parse(method, body, TestPorts.ELEMENTS).messages())
                        .containsExactly(message);
            }
        }
    }

    /** Programs rely on these forms, because releases parse with {@link JsonFormat}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Put | {"key": "YQ", "value": "8080"}
            Put | {"key": "+/8=", "value": "-_8"}
            Put | {key: 'YQ==', value: "true", prev_kv: True} // a comment
            Put | {key:Zm9v,value:YmFy,lease:7}
            Put | {"key" = "YQ=="; "value" => "YmFy"}
            Put | {"key": ["YQ=="], "lease": [7], "prevKv": "true"}
            Put | {"key": "YQ==", "key": "YQ==", "other": 1, "other": 2}
            Put | {"key": "YQ==", "value": null, "value": "YmFy"}
            Put | {"value": "YmFy", "other": {"value": 1, "note": "value: None"}}
            Put | {"key": "YQ=="}}
            Range | {"rangeEnd": null, "range_end": "YQ==", "sort_order": "none", "sort_target": "2"}
            Txn | {"compare": [{"version": 0, "value": null, target: VERSION}], "failure": null}
            Watch | {"create_request": {"filters": ["NOPUT", 1, "other", null]}}
            LeaseGrant | {"TTL": 60.0, "ID": "6e1"}
            LeaseGrant | {"TTL": +060, "ID": 9007199254740993}
            MemberRemove | {"ID": 18446744073709551615}
            UserAdd | {"name": alice, "password": 12.50}
            """)
    void readsLenientJsonThatHasOneMeaning(String method, String body) throws IOException {
        Message read = parse(method, body);
        Message.Builder expected = read.newBuilderForType();
        JsonFormat.parser().ignoringUnknownFields().merge(body, expected);
        assertThat(read).isEqualTo(expected.build()).isNotEqualTo(read.getDefaultInstanceForType());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Put | {"value": 8080} | value must be base64 in quotes
            Put | {"value": true} | value must be base64 in quotes
            Put | {"value": [8080]} | value must be base64 in quotes
            Put | {"value": 0755} | value must be base64 in quotes
            Put | {'key': 'YQ==', 'value': None} | value must be base64 in quotes
            Put | {key:Zm9v,value:0755} | value must be base64 in quotes
            DeleteRange | {"key": "YQ==", "rangeEnd": NaN} | range_end must be base64 in quotes
            Txn | {"success": [{"request_put": {"key": 30}}]} | key must be base64 in quotes
            Watch | {} {"create_request": {"key": 30}} | key must be base64 in quotes
            Put | {"value": "YQ==YQ=="} | value is not valid base64
            Put | {"value": ["YQ==", "Yg=="]} | value has the wrong type
            Put | {"value": "YQ==", "value": "Yg=="} | value has two different values
            Put | {"value": "YQ==", "value": null} | value has two different values
            DeleteRange | {"range_end": "", "rangeEnd": "AA=="} | range_end has two different values
            Txn | {"compare": [{"key": "YQ=="}], "compare": []} | compare has two different values
            Txn | {"compare": [{"version": 1, "lease": 1}]} | lease cannot be combined with version
            Txn | {"compare": [null]} | null or missing
            Txn | {"compare": {}} | must be an array
            Put | {"key": "YQ=="} {"key": "Yg=="} | several messages
            Put | {"prev_kv": 1} | true or false
            LeaseGrant | {"TTL": 1.5} | a signed 64-bit integer
            LeaseGrant | {"ID": 9223372036854775808} | a signed 64-bit integer
            MemberRemove | {"ID": -1} | an unsigned 64-bit integer
            MemberRemove | {"ID": 18446744073709551616} | an unsigned 64-bit integer
            MemberRemove | {"ID": 1e99999999} | an unsigned 64-bit integer
            """)
    void rejectsWhatItWouldHaveToGuess(String method, String body, String error) {
        assertThatThrownBy(() -> parse(method, body)).hasMessageContainingAll("INVALID_ARGUMENT", error);
    }

    /** The bodies above the limit are incomplete, so only a parser that stops in time names the limit. */
    @Test
    void stopsAtTheLimitForTheElementsOfAllLists() {
        String nested = "{\"success\":[{\"request_txn\":{\"compare\":[" + "{},".repeat(8190) + "{}]}}";
        assertThat(parse("Txn", nested + "]}").getSerializedSize()).isGreaterThan(2 * 8191);
        assertThatThrownBy(() -> parse("Txn", nested + ",{"))
                .hasMessage("INVALID_ARGUMENT: etcdserver: too many operations in txn request");

        String stream = "{\"create_request\":{\"filters\":[0]}}".repeat(500);
        assertThat(parse("Watch", stream).getSerializedSize()).isPositive();
        assertThatThrownBy(() -> parse("Watch", stream + "{")).hasMessageContaining("more than 1000 elements");
    }

    @Test
    void limitsTheDepth() {
        String level = "{\"success\":[{\"request_txn\":";
        assertThat(parse("Txn", level.repeat(49) + "{}" + "}]}".repeat(49)).getSerializedSize())
                .isPositive();
        assertThatThrownBy(() -> parse("Txn", level.repeat(51) + "{}" + "}]}".repeat(51)))
                .hasMessageContaining("nested");
        assertThatThrownBy(() -> parse("Put", "{\"key\":" + "[".repeat(50_000)))
                .hasMessageContaining("INVALID_ARGUMENT");
    }
}
