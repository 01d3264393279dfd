package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the answers to scripts of requests with those of etcd, field by field. The answers of etcd 3.7.4 are in files. To
 * record them again, run {@link #main} against an etcd with an empty store.
 *
 * <p>The results of Status, Hash, HashKV, Snapshot, MoveLeader and the service Cluster depend on the server, so only
 * their errors are compared.
 */
@Tag("ci")
class RecordedAnswersTest {

    /** Requests, and the file with etcd's answers. */
    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    enum Script {
        KEYS("/etcd-keys.txt", EtcdScript::run),
        JSON("/etcd-json.txt", JsonScript::run),
        WATCHES("/etcd-watch.txt", WatchScript::run),
        LEASES_LOCKS_AND_ELECTIONS("/etcd-leases.txt", LeaseScript::run);

        private final String file;
        private final Function<EtcdConnection, List<String>> requests;

        Script(String file, Function<EtcdConnection, List<String>> requests) {
            this.file = file;
            this.requests = requests;
        }

        /** Sends the requests and returns them with their answers. */
        List<String> run(int port) {
            try (EtcdConnection connection = new EtcdConnection(port)) {
                connection.status();
                return requests.apply(connection);
            }
        }

        private List<String> recorded() throws IOException {
            try (InputStream answers = Script.class.getResourceAsStream(file)) {
                assertThat(answers).isNotNull();
                return new String(answers.readAllBytes(), UTF_8).lines().toList();
            }
        }
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void answersEqualThoseOfEtcd(Script script) throws IOException {
        try (LocalEtcd local = new LocalEtcd(0)) {
            assertThat(differences(script.run(local.port), script.recorded())).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void etcdStillGivesTheRecordedAnswers(Script script) throws IOException {
        Optional<Path> binary = EtcdProcess.binary();
        assumeTrue(binary.isPresent(), "etcd is not installed");
        try (EtcdProcess etcd = new EtcdProcess(binary.orElseThrow(), directory)) {
            assertThat(differences(script.run(etcd.port), script.recorded())).isEmpty();
        }
    }

    /** Returns the lines that differ, each with its request. */
    private static List<String> differences(List<String> actual, List<String> expected) {
        List<String> differences = new ArrayList<>();
        String request = "";
        for (int i = 0; i < Math.max(actual.size(), expected.size()); i++) {
            String answer = i < actual.size() ? actual.get(i) : "nothing";
            String recorded = i < expected.size() ? expected.get(i) : "nothing";
            if (!answer.equals(recorded)) {
                differences.add(request + "\n" + answer + "\ninstead of\n" + recorded);
            }
            request = recorded.startsWith(" ") ? request : recorded;
        }
        return differences;
    }

    /** Prints the answers of a server on this machine: {@code PORT SCRIPT}. */
    public static void main(String[] arguments) {
        Script.valueOf(arguments[1]).run(Integer.parseInt(arguments[0])).forEach(System.out::println);
    }
}
