package dev.paxoskv.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the signatures that fall under the compatibility promise with their list. */
class PublicApiTest {
    private static final Path RECORDED = Path.of("src/test/resources/public-api.txt");
    private static final Path CURRENT = Path.of("target/public-api.txt");
    private static final Path RELEASED = Path.of("src/test/resources/released/2d8d786d/public-api.txt");
    private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString");

    private final Set<String> signatures = new TreeSet<>();

    @BeforeEach
    void collectSignatures() throws IOException, ClassNotFoundException {
        for (String name : List.of("dev.paxoskv.client", "dev.paxoskv.client.error", "dev.paxoskv.client.model")) {
            Path sources = Path.of("src/main/java", name.replace('.', '/'));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(sources, "[A-Z]*.java")) {
                for (Path file : files) {
                    collect(Class.forName(
                            name + "." + file.getFileName().toString().replace(".java", "")));
                }
            }
        }
    }

    /** The list of a release never changes. A record that gets a component keeps its old constructor. */
    @Test
    void keepsTheSignaturesOfTheLatestRelease() throws IOException {
        assertThat(Files.readAllLines(RELEASED))
                .isNotEmpty()
                .filteredOn(line -> !signatures.contains(line))
                .as("released signatures that are gone; restore them, or write an upgrade step")
                .isEmpty();
    }

    @Test
    void keepsEachSignatureAndRecordsNewOnes() throws IOException {
        Files.write(CURRENT, signatures);
        List<String> recorded = Files.readAllLines(RECORDED);

        assertThat(recorded.stream().filter(line -> !signatures.contains(line)).toList())
                .as("signatures that programs may use are missing; restore them, or write an upgrade step")
                .isEmpty();
        assertThat(signatures.stream().filter(line -> !recorded.contains(line)).toList())
                .as("to promise these new signatures, copy %s to %s", CURRENT, RECORDED)
                .isEmpty();
    }

    private void collect(Class<?> type) {
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        add(type, "extends " + type.getGenericSuperclass());
        List.of(type.getGenericInterfaces()).forEach(parent -> add(type, "implements " + parent.getTypeName()));
        for (Field field : type.getFields()) {
            add(type, field.toGenericString());
        }
        List<Executable> members = new ArrayList<>(List.of(type.getDeclaredMethods()));
        members.addAll(List.of(type.getConstructors()));
        for (Executable member : members) {
            if (Modifier.isPublic(member.getModifiers())
                    && !member.isSynthetic()
                    && !OF_OBJECT.contains(member.getName())) {
                add(type, member.toGenericString());
            }
        }
        List.of(type.getDeclaredClasses()).forEach(this::collect);
    }

    private void add(Class<?> type, String signature) {
        if (!signature.contains(".internal.")) {
            String line = type.getName() + ": " + signature.replace(type.getName() + ".", "");
            signatures.add(line.replaceAll("public |class |dev\\.paxoskv\\.client\\.|java\\.lang\\.", ""));
        }
    }
}
