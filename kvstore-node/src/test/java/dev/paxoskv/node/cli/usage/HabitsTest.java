package dev.paxoskv.node.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.CommandLines;
import dev.paxoskv.node.main.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

/** Commands as the users of etcdctl, kubectl and Consul type them. */
@Tag("ci")
class HabitsTest {
    private final FakeNode node = new FakeNode();

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandLineRun run(String line) {
        return CommandLineRun.of(line.replace("URL", node.url()).split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --endpoints URL get k                           | GET /api/v1/kv/k
            --endpoints=URL -ojson --timeout 1m get k       | GET /api/v1/kv/k
            --endpoints URL put -- k --endpoints            | PUT /api/v1/kv/k
            --user put:x --endpoints URL set help ls        | PUT /api/v1/kv/help
            --endpoints URL rm k                            | DELETE /api/v1/kv/k
            delete k --endpoints URL                        | DELETE /api/v1/kv/k
            ls --endpoints URL app/                         | GET /api/v1/kv?prefix=app%2F&keys_only=true&limit=1000
            keys --endpoints URL app/ --prefix              | GET /api/v1/kv?prefix=app%2F&keys_only=true&limit=1000
            keys --endpoints URL --prefix -x                | GET /api/v1/kv?prefix=-x&keys_only=true&limit=1000
            watch app/ --prefix --endpoints URL             | GET /api/v1/watch?prefix=app%2F
            --endpoints URL role grant-permission r read a --prefix | PUT /api/v1/auth/roles/r/permissions?access=read&prefix=a
            --endpoints URL role grant-permission r --prefix=true read a  | PUT /api/v1/auth/roles/r/permissions?access=read&prefix=a
            --endpoints URL role grant-permission r --prefix=false read a | PUT /api/v1/auth/roles/r/permissions?access=read&key=a
            --endpoints URL role grant-permission r read --prefix=true    | PUT /api/v1/auth/roles/r/permissions?access=read&prefix=true
            --endpoints URL role revoke-permission r a --prefix=true      | DELETE /api/v1/auth/roles/r/permissions?prefix=a
            --endpoints URL watch --prefix=true app/        | GET /api/v1/watch?prefix=app%2F
            --endpoints URL watch --prefix=false app        | GET /api/v1/watch?key=app
            --endpoints URL keys --prefix=true app/         | GET /api/v1/kv?prefix=app%2F&keys_only=true&limit=1000
            --timeout 5 user --endpoints URL ls             | GET /api/v1/auth/users
            lease --endpoints URL timetolive 7              | GET /api/v1/leases/7
            --endpoints URL endpoint status                 | GET /api/v1/cluster
            --endpoints URL put k v --ttl 10                | PUT /api/v1/kv/k?ttl=10
            --endpoints URL put k v --ttl 1m30s             | PUT /api/v1/kv/k?ttl=90
            --endpoints URL quota set a --max-bytes 1GB     | PUT /api/v1/admin/quotas?prefix=a&max_bytes=1000000000
            --endpoints URL quota set a --max-bytes 16MiB   | PUT /api/v1/admin/quotas?prefix=a&max_bytes=16777216
            """)
    void sendsTheRequestThatIsMeant(String line, String request) {
        node.answeringProblem(400, "{}");

        CommandLineRun run = run(line);

        assertThat(node.requests()).as(run.errors()).containsExactly(request);
    }

    @Test
    void aRevertWithTheFlagOfEtcdctlStillNeedsAPrefix() {
        CommandLineRun run = CommandLineRun.of("revert", "--prefix=true", "", "--to", "2", "--endpoints", node.url());

        assertThat(run.errors()).contains("--all");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void anEmptyPrefixIsAValue() {
        CommandLineRun.of("keys", "--prefix", "", "--endpoints", node.url());

        assertThat(node.requests()).containsExactly("GET /api/v1/kv?prefix=&keys_only=true&limit=1000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            gte k                          | unknown command 'gte'; did you mean 'get'?
            GET k                          | unknown command 'GET'; did you mean 'get'
            member promot n1               | unknown command 'promot'; did you mean 'promote'?
            move-leader n1                 | did you mean 'leader transfer'?
            undo                           | did you mean 'revert'?
            help wacth                     | did you mean 'watch'?
            get k --endpoint=a:1           | unknown option '--endpoint'; did you mean '--endpoints'?
            --endpoint a:1 get k           | unknown option '--endpoint'; did you mean '--endpoints'?
            get k --rev=3                  | did you mean '--revision'?
            get k -w json                  | did you mean '--output'?
            --endpoints a:1 log dump d     | 'paxoskv log dump' has no option --endpoints
            --endpoints a:1 member         | Missing required subcommand
            get k --revision x             | "x" is not a whole number
            bench --clients 3000000000     | "3000000000" is too large
            put k v --ttl 1500ms           | "1500ms" is not a whole number of seconds
            get k --timeout 5000           | a number without a unit counts seconds
            quota set a --max-bytes 1,5GB  | is not a size
            role grant-permission r read --prefix | --prefix needs a value
            keys a --prefix b              | not both
            put k - --user a --password-file - | only one argument can read standard input
            get k --token=ä                | the token has
            """)
    void namesTheCauseOfWrongUsage(String line, String message) {
        CommandLineRun run = run(line);

        assertThat(run.errors()).contains(message);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            help                     | Usage: paxoskv [-hV]
            help put                 | Usage: paxoskv put
            help ls                  | Usage: paxoskv keys
            help member add          | Usage: paxoskv member add
            member help add          | Usage: paxoskv member add
            --endpoints a:1 help get | Usage: paxoskv get
            --endpoints a:1 version  | paxoskv 0.
            """)
    void helpAndVersionAreCommands(String line, String start) {
        CommandLineRun run = run(line);

        assertThat(run.text()).as(run.errors()).startsWith(start);
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lock a --ttl 2m                           | --ttl          | 120
            elect a --ttl 2m                          | --ttl          | 120
            lease grant 1h                            | 0              | 3600
            member promote a --wait-timeout 1m        | --wait-timeout | 60
            get a --timeout 500ms                     | --timeout      | PT0.5S
            get a --timeout 7                         | --timeout      | PT7S
            bench --seconds 1m                        | --seconds      | 60
            bench --warmup 5s                         | --warmup       | 5
            bench --value-size 4KiB                   | --value-size   | 4096
            bench --lease-ttl 2h                      | --lease-ttl    | 7200
            bench --timeout 250ms                     | --timeout      | PT0.25S
            snapshot restore f --data d --name n --peer a:1 --http a:2 --grpc a:3 | --data-dir     | d
            recover --data d --peer-addr a:1          | --peer         | a:1
            member update n --http-addr a:2           | --http         | a:2
            log dump --data d                         | --data-dir     | d
            """)
    void optionsHaveUnitsAndTheNamesOfOtherCommands(String line, String option, String value) {
        CommandSpec command = CommandLines.parse(line.split(" ", -1))
                .asCommandLineList()
                .getLast()
                .getCommandSpec();

        Object parsed = (option.equals("0") ? command.positionalParameters().getFirst() : command.findOption(option))
                .getValue();

        assertThat(parsed).hasToString(value);
    }

    /** The launcher script skips two arguments for each option before the command. */
    @Test
    void eachGlobalOptionHasAValue() {
        CommandSpec get = CommandLines.parse("get", "k").subcommand().commandSpec();

        assertThat(CommandWords.GLOBAL_OPTIONS)
                .allMatch(name -> get.findOption(name).arity().min() == 1);
    }
}
