package dev.paxoskv.node.main.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class UpgradeJarTest {
    /** Fails also if picocli is no longer compiled for Java 5. Then the upgrade can go. */
    @Test
    void picocliNeedsTheUpgradeAndPassesTheVerifierAfterIt(@TempDir Path directory)
            throws IOException, URISyntaxException {
        Path picocli = Path.of(CommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path upgraded = directory.resolve("picocli.jar");
        UpgradeJar.main(picocli.toString(), upgraded.toString());
        try (ZipFile before = new ZipFile(picocli.toFile());
                ZipFile after = new ZipFile(upgraded.toFile())) {
            assertThat(versionOfCommandLine(before)).isEqualTo(ClassFile.JAVA_5_VERSION);
            assertThat(versionOfCommandLine(after)).isEqualTo(ClassFile.JAVA_8_VERSION);
            for (ZipEntry entry : Collections.list(after.entries())) {
                assertThat(ClassFile.of().verify(after.getInputStream(entry).readAllBytes()))
                        .as(entry.getName())
                        .isEmpty();
            }
        }
    }

    private static int versionOfCommandLine(ZipFile jar) throws IOException {
        return ClassFile.of()
                .parse(jar.getInputStream(jar.getEntry("picocli/CommandLine.class"))
                        .readAllBytes())
                .majorVersion();
    }
}
