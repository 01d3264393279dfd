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
    private static final List<String> RELEASES = List.of("04b18252", "039cfb60", "daab74b1", "2d8d786d");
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
    void keepsTheSignaturesOfEachRelease() throws IOException {
        for (String commit : RELEASES) {
            assertThat(Files.readAllLines(Path.of("src/test/resources/released", commit, "public-api.txt")))
                    .isNotEmpty()
                    .filteredOn(line -> !signatures.contains(line))
                    .as("signatures of release %s that are gone; deprecate them instead", commit)
                    .isEmpty();
        }
    }

    @Test
    void keepsEachSignatureAndRecordsNewOnes() throws IOException {
        Files.write(CURRENT, signatures);
        List<String> recorded = Files.readAllLines(RECORDED);

        assertThat(recorded.stream().filter(line -> !signatures.contains(line)).toList())
                .as("signatures that programs may use are missing; deprecate them instead")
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
