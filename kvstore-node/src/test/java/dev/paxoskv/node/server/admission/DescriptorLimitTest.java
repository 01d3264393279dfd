package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.memory.Build;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescriptorLimitTest {
    @ParameterizedTest
    @CsvSource({"1024,2,NATIVE,868", "1024,64,NATIVE,682", "1024,2,JVM,618", "256,2,JVM,32", "1048576,2,JVM,1048170"})
    void leavesAReserveOfTheSoftLimit(int files, int processors, Build build, long connections) {
        String limits = "Max processes   7   7   processes\nMax open files   " + files + "   2000000   files\n";
        assertThat(DescriptorLimit.connections(limits, processors, build)).isEqualTo(connections);
    }

    @Test
    void anUnknownLimitRefusesNobody() {
        assertThat(DescriptorLimit.connections("", 2, Build.JVM)).isEqualTo(Long.MAX_VALUE);
    }
}
