package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadyFileTest {

    @Test
    void isWrittenOnlyWhenTheNodeIsReady(@TempDir Path directory) {
        Path file = directory.resolve("ready");
        List<Boolean> existed = new ArrayList<>();
        try (ReadyFile ready = new ReadyFile(file.toString(), () -> {
            existed.add(Files.exists(file));
            return existed.size() == 2;
        })) {
            ready.writeWhenReady();
        }
        assertThat(existed).containsExactly(false, false);
        assertThat(file).hasContent("ready");
    }
}
