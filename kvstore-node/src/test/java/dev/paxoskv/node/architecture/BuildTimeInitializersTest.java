package dev.paxoskv.node.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.paxoskv.node.platform.executable.OwnClasses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The few static initializers that run while the native executable is built must not read anything of that machine. */
@Tag("ci")
class BuildTimeInitializersTest {
    private static final Set<String> HARMLESS = Set.of("java.util.regex", "java.util.concurrent.atomic");

    private final Set<JavaCodeUnit> seen = new HashSet<>();
    private final List<String> impure = new ArrayList<>();

    static final class Seeded {
        static final long SEED = Clocked.START + 1;

        private Seeded() {}
    }

    static final class Clocked {
        static final long START = now();

        private Clocked() {}

        private static long now() {
            return System.nanoTime();
        }
    }

    @Test
    void arePure() {
        List<JavaClass> early = Stream.of("dev.paxoskv.node", "dev.paxoskv.client")
                .flatMap(root -> MainCode.classes(root).stream())
                .filter(type -> OwnClasses.isInitializedByBuild(type.reflect()))
                .toList();
        early.forEach(this::initialize);

        assertThat(early).extracting(JavaClass::getSimpleName).contains("Words", "ResourceFilters");
        assertThat(impure).isEmpty();
    }

    @Test
    void findsAClockBehindAnotherClass() {
        initialize(new ClassFileImporter()
                .importClasses(Seeded.class, Clocked.class)
                .get(Seeded.class));

        assertThat(impure).singleElement().asString().contains("System.nanoTime");
    }

    private void initialize(JavaClass type) {
        type.getAllClassesSelfIsAssignableTo().stream()
                .filter(BuildTimeInitializersTest::isOwn)
                .forEach(each -> each.getStaticInitializer().ifPresent(this::run));
    }

    private void run(JavaCodeUnit code) {
        if (seen.add(code)) {
            code.getAccessesFromSelf().forEach(this::follow);
        }
    }

    private void follow(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner().getBaseComponentType();
        if (isOwn(owner)) {
            initialize(owner);
            if (access.getTarget().resolveMember().orElse(null) instanceof JavaCodeUnit called) {
                run(called);
            }
        } else if (!HARMLESS.contains(owner.getPackageName())
                && !(Purity.permits(owner) && Purity.permits(access.getTarget()))) {
            impure.add(access.getDescription());
        }
    }

    private static boolean isOwn(JavaClass type) {
        return type.getName().startsWith("dev.paxoskv.");
    }
}
