package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of a data directory. */
class DirectorySizeTest {
    @Test
    void spareFilesBelongToTheLog(@TempDir Path directory) throws IOException {
        Files.write(directory.resolve("journal-0000000002000000"), new byte[1]);
        Files.write(directory.resolve("journal.spare-4"), new byte[20]);
        Files.write(directory.resolve("paxoskv.mv"), new byte[300]);
        DirectorySize size = new DirectorySize(directory);

        assertThat(size.bytes()).isEqualTo(321);
        assertThat(size.logBytes()).isEqualTo(21);
    }
}
