package dev.paxoskv.node.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the node's classes against the package rules, and shows that each rule can fail. The tree under {@code broken} has
 * the layout of the node, and breaks the rules on purpose.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class PackageRulesTest {

    private static final String ROOT = "dev.paxoskv.node";
    private static final String BROKEN = ROOT + ".architecture.broken";

    private final JavaClasses node = MainCode.classes(ROOT);
    private final JavaClasses broken = new ClassFileImporter().importPackages(BROKEN);

    private final PackageRules rules = new PackageRules(ROOT);
    private final PackageRules rulesOfBroken = new PackageRules(BROKEN);

    @Test
    void topPackagesUseOnlyThoseBelow() {
        rules.topPackagesUseOnlyThoseBelow().check(node);
        assertThat(failures(rulesOfBroken.topPackagesUseOnlyThoseBelow()))
                .anyMatch(uses("tools.ToolThatDrives", "server.replica.Driver"))
                .anyMatch(uses("server.ServerWithTool", "tools.ToolThatDrives"))
                .anyMatch(uses("data.storage.StorageThatDrives", "server.replica.Driver"))
                .noneMatch(uses("server.replica.Driver", "data.storage.StorageThatDrives"));
    }

    @Test
    void packagesUseWhatTheTablePermits() {
        rules.packagesUseWhatTheTablePermits().check(node);
    }

    @Test
    void theTablePermitsOnlyWhatIsUsed() {
        assertThat(rules.unusedPermissions(node)).isEmpty();
        assertThat(rulesOfBroken.unusedPermissions(broken)).contains("server.runtime -> server.service");
    }

    @Test
    void adaptersUseOnlyServices() {
        rules.adaptersUseOnlyServices().check(node);
        assertThat(failures(rulesOfBroken.adaptersUseOnlyServices()))
                .anyMatch(uses("server.api.rest.RouteThatStores", "data.storage.StorageThatDrives"));
    }

    @Test
    void onlyOneClassSchedulesPeriodicWork() {
        rules.onlyOneClassSchedulesPeriodicWork().check(node);
        assertThat(failures(rulesOfBroken.onlyOneClassSchedulesPeriodicWork()))
                .singleElement()
                .asString()
                .contains("OwnTimer.repeat");
    }

    @Test
    void packagesAreFreeOfCycles() {
        rules.packagesAreFreeOfCycles().check(node);
        rules.upperPackagesAreFreeOfCycles().check(node);
    }

    @Test
    void theClientIsFreeOfCyclesAndNullMarked() {
        JavaClasses client = MainCode.classes("dev.paxoskv.client");
        PackageRules ofAllModules = new PackageRules("dev.paxoskv");

        ofAllModules.packagesAreFreeOfCycles().check(client);
        ofAllModules.packagesAreNullMarked().check(client);
    }

    @Test
    void theCoreAndTheStateMachineArePure() {
        rules.theCoreAndTheStateMachineArePure().check(node);
    }

    @Test
    void packagesAreNullMarked() {
        rules.packagesAreNullMarked().check(node);
    }

    @Test
    void checksOnlyProductionClasses() {
        assertThat(node).anyMatch(type -> type.getPackageName().equals(ROOT + ".paxos.model"));
        assertThat(node).noneMatch(type -> type.getPackageName().startsWith(ROOT + ".architecture"));
        assertThat(node).noneMatch(type -> type.getPackageName().startsWith(ROOT + ".simulation"));
    }

    @ParameterizedTest
    @MethodSource("impureClasses")
    void eachImpurityIsReported(JavaClass impure) {
        assertThat(failures(rulesOfBroken.theCoreAndTheStateMachineArePure()))
                .as("failures that name %s", impure.getName())
                .anyMatch(failure -> failure.contains("<" + impure.getName() + "."));
    }

    Stream<JavaClass> impureClasses() {
        return broken.stream()
                .filter(type -> type.getEnclosingClass()
                        .map(JavaClass::getSimpleName)
                        .filter("Impurities"::equals)
                        .isPresent());
    }

    @Test
    void pureCodeIsNotReported() {
        assertThat(failures(rulesOfBroken.theCoreAndTheStateMachineArePure()))
                .noneMatch(failure -> failure.contains("PureCode"));
    }

    @Test
    void forbiddenUsesAreReported() {
        assertThat(failures(rulesOfBroken.packagesUseWhatTheTablePermits()))
                .anyMatch(uses("data.storage.StorageThatDrives", "server.replica.Driver"))
                .anyMatch(uses("server.api.rest.RouteThatStores", "data.storage.StorageThatDrives"))
                .anyMatch(failure ->
                        failure.contains("StateThatKnowsTheWire") && failure.contains("com.google.protobuf.ByteString"))
                .anyMatch(failure -> failure.contains("unlisted.Stray") && failure.contains("does not name"))
                .noneMatch(uses("server.replica.Driver", "data.storage.StorageThatDrives"));
    }

    private static Predicate<String> uses(String user, String used) {
        return failure ->
                failure.matches("(?s)\\S+ <" + BROKEN + "\\." + user + "\\b.*" + BROKEN + "\\." + used + "\\b.*");
    }

    @Test
    void aCycleIsReported() {
        assertThat(failures(rulesOfBroken.packagesAreFreeOfCycles()))
                .anyMatch(failure -> failure.contains("storage") && failure.contains("replica"));
        assertThat(failures(rulesOfBroken.upperPackagesAreFreeOfCycles()))
                .anyMatch(failure -> failure.contains("storage") && failure.contains("replica"));
    }

    @Test
    void aPackageWithoutNullMarkIsReported() {
        assertThat(failures(rulesOfBroken.packagesAreNullMarked()))
                .anyMatch(failure -> failure.contains("unlisted.Stray"))
                .noneMatch(failure -> failure.contains("PureCode"));
    }

    private List<String> failures(ArchRule rule) {
        return rule.evaluate(broken).getFailureReport().getDetails();
    }
}
