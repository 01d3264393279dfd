package dev.paxoskv.node.tools.imports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the formats through {@code import --dry-run}, which prints what it has read. */
class ExportReaderTest {
    private static final String READ = "a/\t\na/city\tKöln\na/logo\t\\base64:/w==\nwould import 3 keys\n";
    private static final String OWN = """
            {"key":"a/","value":""}
            {"key":"a/city","value":"Köln"}

            {"key":"a/logo","value_base64":"/w=="}
            {"end":true,"keys":3}
            """;
    private static final String CONSUL = """
            [
              {"key": "a/", "flags": 0, "value": ""},
              {"key": "a/city", "flags": 18446744073709551615, "value": "S8O2bG4="},
              {"key": "a/logo", "flags": 0, "value": "/w=="}
            ]
            """;
    private static final String ETCD = """
            {"header":{"cluster_id":14841639068965178418,"revision":4},"kvs":[
            {"key":"YS8=","create_revision":2,"mod_revision":2,"version":1},
            {"key":"YS9jaXR5","create_revision":3,"mod_revision":3,"version":1,"value":"S8O2bG4="},
            {"key":"YS9sb2dv","create_revision":4,"mod_revision":4,"version":1,"value":"/w=="}],"count":3}
            """;

    private static CommandLineRun read(byte[] input, String options) {
        return CommandLineRun.withInput(
                input, ("import - --dry-run " + options).strip().split(" ", -1));
    }

    private static CommandLineRun read(String input, String options) {
        return read(input.getBytes(UTF_8), options);
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN, CONSUL, ETCD})
    void readsEachFormatHoweverItWasSaved(String export) {
        assertThat(read(export, "").text()).isEqualTo(READ);
        assertThat(read(export.replace('\n', '\r'), "").text()).isEqualTo(READ);
        for (String encoding : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE"}) {
            byte[] saved = ("\ufeff" + export.replace("\n", "\r\n")).getBytes(Charset.forName(encoding));
            assertThat(read(saved, "").text()).as(encoding).isEqualTo(READ);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN, CONSUL, ETCD})
    void rejectsEachFormatIfItIsCutOff(String export) {
        for (int length : new int[] {export.length() / 2, export.length() - 2}) {
            CommandLineRun run = read(export.substring(0, length), "");

            assertThat(run.errors()).contains("is truncated");
            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        }
    }

    @Test
    void rejectsAnEntryThatNoClusterAccepts() {
        String line = "{\"key\":\"k\",\"value\":\"%s\"}";
        int room = RequestSize.MOST.bytes() - 1;

        assertThat(read(line.formatted("a".repeat(room)), "--partial -o raw").exitCode())
                .isZero();
        assertThat(read(line.formatted("a".repeat(room - 1) + "ö"), "--partial").errors())
                .contains("line 1: the key and the value are larger than 10 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"key\":\"k\",%s}", "{\"key\":\"k\",\"more\":[{%s}]}", "{\"header\":{%s}}"})
    void rejectsAnObjectWithVeryManyFields(String shape) {
        String fields =
                IntStream.range(0, 200_000).mapToObj(i -> "\"f" + i + "\":1").collect(Collectors.joining(","));

        assertThat(read(shape.replace("%s", fields), "--partial").errors()).contains("too many fields");
        assertThat(CommandLineRun.withInput(shape.replace("%s", fields).getBytes(UTF_8), "txn", "-")
                        .errors())
                .contains("more than 100 fields");
    }

    @Test
    void warnsAboutWhatIsNotImported() {
        assertThat(read(OWN, "").errors()).isEmpty();
        assertThat(read(CONSUL, "").errors()).contains("keys with flags: 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN, ETCD})
    void aKeyWithALeaseNeedsADecision(String export) {
        String leased = export.replaceFirst("(\"Köln\"|\"S8O2bG4=\")", "$1,\"lease\":75878");

        assertThat(read(leased, "").exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(read(leased, "").errors()).contains("\"a/city\" has a lease", "--skip-leased", "--include-leased");
        assertThat(read(leased, "--include-leased").text()).isEqualTo(READ);
        assertThat(read(leased, "--skip-leased").text()).doesNotContain("city").endsWith("would import 2 keys\n");
        assertThat(read(leased, "--skip 2").exitCode()).isZero();
        assertThat(read(leased.replace("75878", "0"), "").text()).isEqualTo(READ);
    }

    @Test
    void anExportThatLacksALineIsPartial() {
        String lacking = OWN.substring(OWN.indexOf('\n') + 1);

        for (String options : new String[] {"", "--skip 1"}) {
            assertThat(read(lacking, options).errors()).contains("had 3 keys, but 2 are here", "--partial");
            assertThat(read(lacking, options).exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(read(OWN, options).exitCode()).isZero();
        }
        assertThat(read(lacking, "--partial").exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"flags", "version", "create_revision", "mod_revision"})
    void aLineWithAFieldOfConsulOrEtcdNeedsItsFormat(String field) {
        String line = "{\"key\":\"a\",\"" + field + "\":1,\"value\":\"Yg==\"}\n";

        assertThat(read(line, "--partial").errors()).contains("line 1: the entry can be text or base64");
        assertThat(read(line + "{\"end\":true}", "").exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(read(line, "--partial --format paxoskv").text()).startsWith("a\tYg==\n");
        assertThat(read(line.replace(field, "note"), "--partial").text()).startsWith("a\tYg==\n");
    }

    @Test
    void skipsLinesOfJsonLinesAndKeysOfOtherFormats() {
        String last = "a/logo\t\\base64:/w==\nwould import 1 keys\n";

        assertThat(read("not JSON\n" + OWN, "--skip 3").text()).isEqualTo(last);
        assertThat(read(CONSUL, "--skip 2").text()).isEqualTo(last);
        assertThat(read(ETCD, "--skip 2").text()).isEqualTo(last);
        assertThat(read("x\ny\n{\"key\":1}", "--skip 2").errors()).contains("line 3: ");
    }

    @Test
    void rejectsBytesThatAreNotUtf8() {
        assertThat(read(OWN.getBytes(ISO_8859_1), "").errors())
                .contains("line 2: found a NUL character or a byte that is not valid UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"key":"a","flags":0,"value":"MTI="}                  | --partial --format consul  | a=12
            [{"key":"YQ==","mod_revision":2,"value":"MTI="}]      | --format etcd              | a=12
            {"key":"name","value":"MTI="}                         | --partial                  | name=MTI=
            {"key":"YQ==","mod_revision":"2","value":"MTI="}      | --partial --format etcd    | a=12
            [{"key":"a","value":"MTI="}]                          | --format consul            | a=12
            [{"key":"a","value":"MTI="}]                          | --format paxoskv           | a=MTI=
            [{"key":"a","flags":0,"value":null}]                  | --if-absent                | a=
            {"kvs":[{"key":"YQ=="}],"count":1}                    | --format etcd              | a=
            {"kvs":[{"key":"YQ==","value":"MTI="}],"more":true}   | --partial                  | a=12
            {"key":"a","value":"\\ud83d\\ude00"}                  | --partial                  | a=😀
            """)
    void decodesOnlyWhatIsBase64(String input, String options, String entry) {
        CommandLineRun run = read(input, options);

        assertThat(run.text()).as(run.errors()).startsWith(entry.replaceFirst("=", "\t") + "\nwould import 1 keys");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                    | standard input is empty
            key,value                                             | does not start with JSON
            {"key":"a","value":"b",}                              | line 1: invalid JSON: Unexpected character ('}'
            {"key":"a","value":NaN}                               | invalid JSON: Non-standard token 'NaN'
            {"key":"a",/*b*/"value":"b"}                          | invalid JSON: Unexpected character ('/'
            {"key":"a","value":"b"]                               | invalid JSON: Unexpected close marker
            [{"key":"a","key":"b","value":"c"}]                   | Duplicate field 'key'
            {"key":"a","value":"b","value":"c"}                   | Duplicate field 'value'
            {"key":"a","value":80}                                | "value" is a number
            {"key":"","value":"b"}                                | the key is empty
            {"Key":"a","value":"b"}                               | unknown field "Key"
            [{"key":"mode","value":"true","version":1}]           | the entry can be text or base64
            {"key":"a","value":"b","value_base64":"Yg=="}         | found both "value" and "value_base64"
            {"key":"a","value":"\\ud83d"}                         | "value" has \\ud83d, which is only half of a character
            {"key":"YQ==","mod_revision":"2","value":"Yg=="}      | the entry can be text or base64
            ["a"]                                                 | found a string
            [{"key":"a","value":"Yg=="}]                          | the entry can be text or base64
            [{"key":"a","flags":0,"value":"hello"}]               | "value" is not valid base64
            [{"LockIndex":0,"Key":"a","Flags":0,"Value":"Yg=="}]  | Consul's HTTP API
            [{"key":"a","flags":0,"value":"","namespace":"x"},{"key":"a","flags":0,"value":""}] | several Consul namespaces
            [] {}                                                 | something else follows
            {"header":{},"kvs":[{"key":"YQ==","version":1}],"count":1} | without --keys-only
            {"header":{},"kvs":[{"key":"YQ==","value":"Yg=="}],"more":true,"count":5} | it has 1 of 5 keys
            {"header":{},"count":5}                               | it has 0 of 5 keys
            {"header":{},"members":[]}                            | unknown field "members"
            """)
    void namesTheCause(String input, String cause) {
        CommandLineRun run = read(input, "");

        assertThat(run.errors()).contains(cause).doesNotContain("Feature", "Source", "Exception");
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
    }
}
