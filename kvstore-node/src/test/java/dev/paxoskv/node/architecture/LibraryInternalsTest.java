package dev.paxoskv.node.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import java.lang.reflect.Field;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps each use of the internals of a library in its one place. The page on the design lists them with their tests. */
@Tag("ci")
class LibraryInternalsTest {
    private static final String ROOT = "dev.paxoskv.node.";
    private static final JavaClasses NODE = MainCode.classes("dev.paxoskv.node");

    /** Only Vert.x 4 has these methods of a context with any object as the key. */
    private static final List<String> LOCALS = List.of("putLocal", "getLocal", "removeLocal");

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            io\\.vertx\\.(.*\\.)?(impl|internal|spi\\.transport)\\..*; platform.network.HttpChannels
            io\\.vertx\\.core\\.spi\\.tls\\..*; server.runtime.HttpsPort
            io\\.grpc\\.(.*\\.)?(Internal|internal\\.).*; platform.network.PortProtocols
            io\\.quarkus\\.runtime\\.Application(LifecycleManager)?; server.runtime.QuarkusHost
            io\\.netty\\.channel\\.unix\\.\\w+UnixChannelOption; platform.network.FastRetransmission
            java\\.lang\\.classfile\\..*; main.aot.UpgradeJar
            org\\.h2\\.mvstore\\.RandomAccessStore; data.storage.mvstore.chunk.DiskFileStore
            """)
    void onlyOneClassUses(String internals, String owner) {
        assertThat(usersOf(internals)).containsExactly(owner);
    }

    @Test
    void onlyTheFileAndItsCompactionKnowChunks() {
        assertThat(usersOf("org\\.h2\\.mvstore\\.(SF)?Chunk"))
                .containsExactly(
                        "data.storage.mvstore.FileCompaction",
                        "data.storage.mvstore.chunk.DiskFileStore",
                        "data.storage.mvstore.chunk.SafeFileStore");
    }

    @Test
    void noClassUsesOtherInternals() {
        assertThat(
                        usersOf(
                                "(?!io\\.(vertx|grpc)\\.|dev\\.paxoskv\\.).*\\.(impl|internal)\\..*|sun\\..*|io\\.quarkus\\..+\\.runtime\\..*"))
                .isEmpty();
    }

    @Test
    void noClassKeepsStateInTheLocalsOfAVertxContext() {
        assertThat(NODE.stream().flatMap(LibraryInternalsTest::usesOfLocals)).isEmpty();
    }

    @Test
    void noClassOpensPrivateMembersOrUsesTheUnsafeOfAChannel() {
        assertThat(NODE.stream().flatMap(LibraryInternalsTest::intrusions)).isEmpty();
    }

    @Test
    void intrusionsAreFound() {
        assertThat(intrusions(new ClassFileImporter().importClass(Intruder.class)))
                .hasSize(2);
    }

    private static Stream<String> intrusions(JavaClass user) {
        return user.getAccessesFromSelf().stream()
                .filter(access -> access.getName().matches("setAccessible|trySetAccessible|privateLookupIn|unsafe"))
                .map(JavaAccess::getDescription);
    }

    @Test
    void aUseOfLocalsIsFound() {
        assertThat(usesOfLocals(new ClassFileImporter().importClass(UserOfLocals.class)))
                .hasSize(1);
    }

    private static Stream<String> usesOfLocals(JavaClass user) {
        return user.getAccessesFromSelf().stream()
                .filter(access -> access.getTargetOwner().getName().endsWith(".ContextLocals")
                        || (access.getTargetOwner().getName().startsWith("io.vertx.")
                                && LOCALS.contains(access.getName())))
                .map(JavaAccess::getDescription);
    }

    /** Returns the top-level classes that depend on a class with such a name. */
    private static List<String> usersOf(String names) {
        Pattern pattern = Pattern.compile(names);
        return NODE.stream()
                .filter(user -> user.getDirectDependenciesFromSelf().stream()
                        .anyMatch(use ->
                                pattern.matcher(use.getTargetClass().getName()).matches()))
                .map(user -> user.getName().substring(ROOT.length()).replaceAll("\\$.*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    interface Intruder {
        default void intrude(Channel channel, Field field) {
            channel.unsafe().closeForcibly();
            field.setAccessible(true);
        }
    }

    interface UserOfLocals {
        default void remember(Context context) {
            context.putLocal("key", "value");
        }
    }
}
