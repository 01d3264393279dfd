package dev.paxoskv.operator.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the dependencies between packages. The planner must be pure: it has no I/O, no clock and no randomness. */
@Tag("ci")
class ArchitectureTest {

    private static final String ROOT = "dev.paxoskv.operator";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    /** The packages that each package may use. {@code .} stands for the {@link #SHARED} classes of the root package. */
    private static final Map<String, Set<String>> MAY_USE = Map.ofEntries(
            Map.entry("api.v1alpha1", Set.of()),
            Map.entry("plan", Set.of()),
            Map.entry("admin", Set.of(".")),
            Map.entry("placement", Set.of(".", "api.v1alpha1", "admin", "observe")),
            Map.entry("job", Set.of(".")),
            Map.entry("observe", Set.of(".", "api.v1alpha1", "admin", "plan", "dependent", "job")),
            Map.entry("dependent", Set.of(".", "api.v1alpha1", "plan", "job")),
            Map.entry("act", Set.of(".", "api.v1alpha1", "admin", "plan", "observe", "dependent", "job")),
            Map.entry(
                    "status",
                    Set.of(
                            ".",
                            "api.v1alpha1",
                            "admin",
                            "plan",
                            "observe",
                            "act",
                            "dependent",
                            "tls",
                            "users",
                            "placement",
                            "takeover",
                            "archive")),
            Map.entry("archive", Set.of(".", "api.v1alpha1", "admin", "plan", "observe", "dependent", "job")),
            Map.entry("takeover", Set.of(".", "api.v1alpha1", "observe", "dependent", "job")),
            Map.entry("tls", Set.of(".", "api.v1alpha1", "admin", "plan", "dependent")),
            Map.entry("users", Set.of(".", "api.v1alpha1", "admin", "dependent", "tls")),
            Map.entry("metrics", Set.of("api.v1alpha1", "plan", "act", "archive")),
            Map.entry("backup", Set.of(".", "api.v1alpha1", "dependent", "job", "status", "metrics")));

    /** The classes of the root package that other packages may use. The root package itself may use all packages. */
    private static final Set<String> SHARED = Set.of(ROOT + ".Names", ROOT + ".OperatorSettings", ROOT + ".Rejection");

    static Stream<String> packages() {
        return MAY_USE.keySet().stream().sorted();
    }

    @Test
    void hasRuleForEveryPackage() {
        Set<String> found = CLASSES.stream()
                .map(JavaClass::getPackageName)
                .filter(name -> !name.equals(ROOT))
                .map(name -> name.substring(ROOT.length() + 1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(found).containsExactlyInAnyOrderElementsOf(MAY_USE.keySet());
    }

    @ParameterizedTest
    @MethodSource("packages")
    void usesOnlyAllowedPackages(String name) {
        Set<String> allowed = MAY_USE.getOrDefault(name, Set.of());
        noClasses()
                .that()
                .resideInAPackage(ROOT + "." + name)
                .should()
                .dependOnClassesThat(isForbidden(allowed, name))
                .check(CLASSES);
    }

    private static DescribedPredicate<JavaClass> isForbidden(Set<String> allowed, String self) {
        return DescribedPredicate.describe("belong to the operator, but not to " + allowed, target -> {
            String of = target.getPackageName();
            if (!of.startsWith(ROOT) || of.equals(ROOT + "." + self)) {
                return false;
            }
            return of.equals(ROOT)
                    ? !(allowed.contains(".") && SHARED.contains(target.getName()))
                    : !allowed.contains(of.substring(ROOT.length() + 1));
        });
    }

    @Test
    void plannerIsPure() {
        classes()
                .that()
                .resideInAPackage(ROOT + ".plan")
                .should()
                .onlyDependOnClassesThat(DescribedPredicate.describe("are plain values and collections", target -> {
                    String name = target.getPackageName();
                    return name.equals(ROOT + ".plan")
                            || name.equals("java.lang")
                            || name.equals("java.lang.runtime")
                            || name.equals("java.lang.invoke")
                            || name.equals("java.util")
                            || name.equals("java.util.function")
                            || name.equals("java.util.stream")
                            || name.startsWith("org.jspecify");
                }))
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".plan")
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "getenv", String.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(java.util.Random.class)
                .check(CLASSES);
    }

    @Test
    void readsNodesOnlyThroughTheClient() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + ".admin", ROOT + ".observe", ROOT + ".users", ROOT + ".backup", ROOT + ".archive")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.fasterxml.jackson..", "java.net.http")
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        SlicesRuleDefinition.slices()
                .matching(ROOT + ".(*)..")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    /** Checks that the rules detect forbidden dependencies. */
    @Test
    void detectsViolations() {
        DescribedPredicate<JavaClass> forbidden = isForbidden(Set.of(), "plan");
        assertThat(Arrays.asList(CLASSES.get(ROOT + ".Names"), CLASSES.get(ROOT + ".act.Actor")))
                .allMatch(forbidden);
        assertThat(forbidden.test(CLASSES.get(ROOT + ".plan.Planner"))).isFalse();
    }
}
