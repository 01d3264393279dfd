package dev.paxoskv.node.platform.executable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchOptionsTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({
        "node, 256, '', 128",
        "node, 262144, '', 24576",
        "etcd, 8192, '', 4096",
        "snapshot, 8192, '', 4096",
        "get, 8192, '', 256",
        "get, 256, '', 128",
        "get, 256, -Xmx1g, 1024",
        "node, 1024, -XX:MaxRAMPercentage=75.0, 768",
        "node, 1024, -Xmx1g -Xmx100m -XX:MaxRAMPercentage=75, 100",
        "node, 1024, -XX:+UseZGC  -ea -Xlog:gc, 512"
    })
    void sizesTheHeap(String command, long memory, String given, long heap) {
        assertThat(new LaunchOptions(command, memory * MIB, 2, given).runtime)
                .containsEntry(LaunchOptions.HEAP, heap * MIB);
    }

    @Test
    void theOptionsOfTheUserWin() {
        LaunchOptions options = new LaunchOptions(
                "node", 1024 * MIB, 2, "-Xmn64m -XX:+PrintGC -XX:+UseZGC -Dsun.net.inetaddr.ttl=9 -Da=b=c");

        assertThat(options.runtime)
                .containsEntry(LaunchOptions.YOUNG, 64 * MIB)
                .containsEntry("PrintGC", true)
                .doesNotContainKey("UseZGC");
        assertThat(options.properties)
                .containsEntry("sun.net.inetaddr.ttl", "9")
                .containsEntry("a", "b=c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx", "-Xmx512", "-Xmnlots", "-XX:MaxRAMPercentage=101"})
    void rejectsInvalidValues(String given) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LaunchOptions("node", 1024 * MIB, 2, given))
                .withMessageContaining("PAXOSKV_JAVA_OPTS");
    }
}
