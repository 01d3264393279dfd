package dev.paxoskv.node.server.service.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFileTest {
    @TempDir
    Path directory;

    private Path path;

    @BeforeEach
    void choosePath() {
        path = directory.resolve("audit/audit.log");
    }

    private Path numbered(int number) {
        return path.resolveSibling("audit.log." + number);
    }

    @Test
    void closeWritesAllLines() throws IOException {
        List<String> lines = new ArrayList<>();
        try (AuditFile file = new AuditFile(path)) {
            for (int i = 0; i < 1000; i++) {
                lines.add("line " + i);
                file.add(lines.getLast());
            }
        }
        assertThat(path).hasContent(String.join("\n", lines));
    }

    @Test
    void onlyTheOwnerCanReadTheFile() throws IOException {
        new RotatedFile(path, 10, 3).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path.getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void fullFilesAreRotatedAndTheOldestIsDeleted() throws IOException {
        try (RotatedFile file = new RotatedFile(path, 10, 3)) {
            for (String line : List.of("1111", "2222", "3333", "longer than a file", "5555", "6666", "7777")) {
                file.append(line);
            }
        }
        assertThat(path).hasContent("7777");
        assertThat(numbered(1)).hasContent("5555\n6666");
        assertThat(numbered(2)).hasContent("longer than a file");
        assertThat(numbered(3)).doesNotExist();
    }

    @Test
    void theFileIsOpenedAgainAfterAFailure() throws IOException {
        try (RotatedFile file = new RotatedFile(path, 10, 3)) {
            file.append("1111");
            file.append("2222");
            Files.writeString(numbered(1), "older");
            Files.createDirectories(numbered(2).resolve("not empty"));
            assertThatIOException().isThrownBy(() -> file.append("3333"));
            Files.delete(numbered(2).resolve("not empty"));
            file.append("4444");
        }
        assertThat(path).hasContent("4444");
        assertThat(numbered(1)).hasContent("1111\n2222");
    }

    @Test
    void aFileThatCannotBeWrittenIsAnErrorAtTheStart() throws IOException {
        Files.createDirectories(path);
        assertThatIOException().isThrownBy(() -> AuditLog.to(path));
    }
}
