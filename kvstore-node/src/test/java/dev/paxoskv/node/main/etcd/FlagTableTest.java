package dev.paxoskv.node.main.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.config.NodeSettings;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FlagTableTest {
    private static final List<Flag.Row> ROWS = Stream.concat(FlagTable.GENERAL.stream(), FlagTable.SECURITY.stream())
            .toList();

    @Test
    void copiedFlagsNameExistingSettings() {
        assertThat(ConfigMappings.getProperties(ConfigClass.configClass(NodeSettings.class))
                        .keySet())
                .map(name -> name.replace("[*]", ""))
                .containsAll(with(Flag.Treatment.COPIED)
                        .map(flag -> "paxoskv." + flag.effect())
                        .toList());
    }

    @Test
    void noSecurityFlagIsIgnored() {
        assertThat(with(Flag.Treatment.IGNORED))
                .noneMatch(FlagTable::isForSecurity)
                .noneMatch(flag -> flag.name().matches(".*(tls|cert|key|auth|crl|cipher|password).*"));
    }

    @Test
    void printsHelpVersionAndSettings() {
        for (String help : List.of("-h", "-help", "--help")) {
            assertThat(CommandLineRun.of("etcd", help).text()).contains("Usage:", "\n  --peer-cert-file\n");
        }
        assertThat(CommandLineRun.of("etcd", "--version").text())
                .startsWith("etcd Version: 3.7.")
                .contains("PaxosKV");
        assertThat(CommandLineRun.of("etcd", "-heartbeat-interval", "40", "--print-settings")
                        .text())
                .contains("paxoskv.protocol.heartbeat-ticks=2\n");
        assertThat(CommandLineRun.of("etcd", "--print-settings", "--force-new-cluster")
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    @Tag("full")
    void hasEveryFlagInTheHelpOfEtcd() throws IOException, InterruptedException {
        Process etcd = new ProcessBuilder("sh", "-c", "etcd --help")
                .redirectErrorStream(true)
                .start();
        String help = new String(etcd.getInputStream().readAllBytes(), UTF_8);
        assumeTrue(etcd.waitFor() == 0, "skipped: etcd is not on the PATH");
        assertThat(Pattern.compile("(?m)^ +--([a-z0-9-]+)")
                        .matcher(help)
                        .results()
                        .map(flag -> flag.group(1)))
                .hasSizeGreaterThan(80)
                .filteredOn(name -> FlagTable.find(name).isEmpty())
                .isEmpty();
    }

    private static Stream<Flag> with(Flag.Treatment treatment) {
        return ROWS.stream().flatMap(row -> row.flags().stream()).filter(flag -> flag.treatment() == treatment);
    }
}
