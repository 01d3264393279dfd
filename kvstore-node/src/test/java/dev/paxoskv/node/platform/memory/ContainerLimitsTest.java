package dev.paxoskv.node.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerLimitsTest {
    @TempDir
    Path root;

    private final List<Object> hidden = new ArrayList<>();

    private void write(String file, String... lines) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), String.join("\n", lines) + "\n");
    }

    private void assertLimits(long memory, long processors) {
        assertThat(new ContainerLimits(root, hidden::add).memory()).isEqualTo(memory);
        assertThat(new ContainerLimits(root, hidden::add).processors()).isEqualTo(processors);
    }

    @Test
    void takesTheLowestLimitOfAGroupAndItsParents() throws IOException {
        assertLimits(Long.MAX_VALUE, Long.MAX_VALUE);
        write("proc/self/mountinfo", "35 24 0:30 / /cg rw,nosuid shared:9 - cgroup2 cgroup2 rw,nsdelegate");
        write("proc/self/cgroup", "0::/pod/app:1");
        write("cg/pod/app:1/memory.max", "max");
        write("cg/pod/app:1/cpu.max", "max 100000");
        assertLimits(Long.MAX_VALUE, Long.MAX_VALUE);

        write("cg/memory.max", "9000");
        write("cg/pod/memory.max", "4096");
        write("cg/pod/app:1/cpu.max", "250000 100000");
        assertLimits(4096, 3);

        write("proc/self/cgroup", "0::/");
        assertLimits(9000, Long.MAX_VALUE);
    }

    @Test
    void readsVersionOneWhereOnlyTheContainerIsMounted() throws IOException {
        write(
                "proc/self/mountinfo",
                "1 0 0:1 /a\\134x2db /cg/memory ro - cgroup cgroup rw,memory",
                "2 0 0:2 /docker/c /cg/cpu,cpuacct ro master:3 - cgroup cgroup rw,cpu,cpuacct",
                "3 0 0:3 / /cg/unified ro - cgroup2 cgroup2 rw");
        write("proc/self/cgroup", "5:cpuset:/other", "4:memory:/a\\x2db/inner", "3:cpu,cpuacct:/docker/c", "0::/");
        write("cg/memory/memory.limit_in_bytes", "9223372036854771712");
        write("cg/cpu,cpuacct/cpu.cfs_quota_us", "-1");
        write("cg/cpu,cpuacct/cpu.cfs_period_us", "100000");
        assertLimits(Long.MAX_VALUE, Long.MAX_VALUE);

        write("cg/memory/inner/memory.limit_in_bytes", "268435456");
        write("cg/cpu,cpuacct/cpu.cfs_quota_us", "25000");
        assertLimits(256 << 20, 1);
    }

    @Test
    void distinguishesAGroupWithoutLimitsFromAHiddenOne() throws IOException {
        write("proc/self/mountinfo", "35 24 0:30 / /cg rw - cgroup2 cgroup2 rw");
        write("proc/self/cgroup", "0::/app");
        assertLimits(Long.MAX_VALUE, Long.MAX_VALUE);
        assertThat(hidden).containsOnly("no control group is visible");

        hidden.clear();
        write("cg/app/cgroup.procs", "1");
        assertLimits(Long.MAX_VALUE, Long.MAX_VALUE);
        assertThat(hidden).isEmpty();

        Files.createFile(root.resolve("cg/app/memory.max"));
        assertLimits(Long.MAX_VALUE, Long.MAX_VALUE);
        assertThat(hidden).singleElement().asString().contains("memory.max is empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1g", "1Gi", "1GiB", "1024M", "1024MB", "1073741824"})
    void readsSizes(String text) {
        assertThat(ContainerLimits.size("limit", text, 1 << 20)).isEqualTo(1 << 30);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "512", "-1g", "1.5g", "much", "16777217T"})
    void rejectsOtherSizes(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ContainerLimits.size("limit", text, 1 << 20))
                .withMessageStartingWith("invalid limit \"" + text + "\"");
    }
}
