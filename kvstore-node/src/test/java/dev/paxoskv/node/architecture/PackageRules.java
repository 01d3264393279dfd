package dev.paxoskv.node.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.Timer;
import org.jspecify.annotations.NullMarked;

/** The package rules as ArchUnit rules, for any tree of packages laid out by {@link PackageTable}. */
final class PackageRules {

    private static final Set<String> BELOW_SERVICES = Set.of(
            "server.replica",
            "statemachine",
            "server.watch",
            "data.snapshot",
            "data.storage",
            "server.service.auth",
            "server.service.lock",
            "server.service.members");

    /** What a service returns after it has checked the permission, and classes with only functions on data. */
    private static final Set<String> HANDED_TO_ADAPTERS =
            Set.of("Watcher", "KeyChange", "Quota", "VersionCursor", "EntryEncoding", "Keys");

    /** The methods of the JDK, Netty and Vert.x that repeat a task. */
    private static final Set<String> REPEATING =
            Set.of("scheduleAtFixedRate", "scheduleWithFixedDelay", "setPeriodic", "periodicStream");

    private final PackageTable table;

    PackageRules(String root) {
        this.table = new PackageTable(root);
    }

    /** The six top packages. {@code server} never meets {@code tools} or {@code cli}. */
    ArchRule topPackagesUseOnlyThoseBelow() {
        LayeredArchitecture layers = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (String top : List.of("main", "cli", "tools", "server", "data", "platform")) {
            layers = layers.optionalLayer(top).definedBy(table.root() + "." + top + "..");
        }
        return layers.whereLayer("cli")
                .mayOnlyAccessLayers("tools", "data", "platform")
                .whereLayer("tools")
                .mayOnlyAccessLayers("data", "platform")
                .whereLayer("server")
                .mayOnlyAccessLayers("data", "platform")
                .whereLayer("data")
                .mayOnlyAccessLayers("platform")
                .whereLayer("platform")
                .mayNotAccessAnyLayer();
    }

    /** Each package has a row in the table, and uses only what the row permits. */
    ArchRule packagesUseWhatTheTablePermits() {
        return classes()
                .should(new ArchCondition<>("use what the table of packages permits") {
                    @Override
                    public void check(JavaClass user, ConditionEvents events) {
                        checkTable(user, events);
                    }
                })
                .as("packages use what the table of packages permits");
    }

    private void checkTable(JavaClass user, ConditionEvents events) {
        Optional<String> row = table.rowOf(user.getPackageName());
        if (row.isEmpty()) {
            report(events, user, user.getName() + " lies in a package that the table does not name");
            return;
        }
        for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
            String target = dependency.getTargetClass().getBaseComponentType().getPackageName();
            if (!table.permits(row.get(), target)) {
                report(events, user, dependency.getDescription());
            }
        }
    }

    /** The permissions of the table that no class needs, as {@code user -> used}. */
    Set<String> unusedPermissions(JavaClasses classes) {
        Set<String> unused = table.permissions();
        for (JavaClass user : classes) {
            table.rowOf(user.getPackageName())
                    .ifPresent(row -> user.getDirectDependenciesFromSelf().stream()
                            .map(dependency -> dependency
                                    .getTargetClass()
                                    .getBaseComponentType()
                                    .getPackageName())
                            .forEach(target -> unused.removeAll(table.permissionsFor(row, target))));
        }
        return unused;
    }

    /**
     * Adapters only decode, call a service and encode. Of the packages below the services they see data, but nothing that
     * reads or writes the store, or decides about a permission.
     */
    ArchRule adaptersUseOnlyServices() {
        return noClasses()
                .that(resideInAnyPackage(
                        table.root() + ".server.api.rest..",
                        table.root() + ".server.api.etcd..",
                        table.root() + ".server.port.."))
                .should()
                .dependOnClassesThat(describe("work below the services", this::worksBelowServices))
                .allowEmptyShould(true);
    }

    private boolean worksBelowServices(JavaClass type) {
        if (table.rowOf(type.getPackageName()).filter(BELOW_SERVICES::contains).isEmpty()) {
            return false;
        }
        boolean isData = type.isRecord()
                || type.isEnum()
                || Throwable.class.isAssignableFrom(type.reflect())
                || type.reflect().isSealed();
        return !isData && !HANDED_TO_ADAPTERS.contains(type.getSimpleName());
    }

    /** Elsewhere, the first exception would end a periodic task without a trace. */
    ArchRule onlyOneClassSchedulesPeriodicWork() {
        return noClasses()
                .that()
                .doNotHaveFullyQualifiedName(table.root() + ".platform.scope.PeriodicTasks")
                .should()
                .accessTargetWhere(describe(
                        "a task is repeated",
                        access -> REPEATING.contains(access.getName())
                                || access.getTargetOwner().isEquivalentTo(Timer.class)));
    }

    ArchRule packagesAreFreeOfCycles() {
        return slices().matching(table.root() + ".(**)")
                .should()
                .beFreeOfCycles()
                .allowEmptyShould(true);
    }

    /**
     * Counts a package of the first two levels and its subpackages as one, so that {@code a} cannot use {@code b.c} if
     * {@code b} uses {@code a}.
     */
    ArchRule upperPackagesAreFreeOfCycles() {
        return CompositeArchRule.of(
                        slices().matching(table.root() + ".(*)..").should().beFreeOfCycles())
                .and(slices().matching(table.root() + ".(*).(*)..").should().beFreeOfCycles());
    }

    /**
     * The core and the state machine are deterministic. They use no clock, randomness, threads, logs, disks, network or
     * libraries, and no collections whose order differs between runs.
     */
    ArchRule theCoreAndTheStateMachineArePure() {
        return classes()
                .that(resideInAnyPackage(
                        table.root() + ".paxos..",
                        table.root() + ".statemachine..",
                        table.root() + ".apply..",
                        table.root() + ".feature..",
                        table.root() + ".shell..",
                        table.root() + ".undo..",
                        table.root() + ".server.fairness.."))
                .should(new ArchCondition<>("be pure") {
                    @Override
                    public void check(JavaClass user, ConditionEvents events) {
                        checkPurity(user, events);
                    }
                })
                .allowEmptyShould(true)
                .as("the core and the state machine are pure");
    }

    private void checkPurity(JavaClass user, ConditionEvents events) {
        for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
            JavaClass target = dependency.getTargetClass().getBaseComponentType();
            boolean own = target.getPackageName().startsWith(table.root() + ".");
            if (!own && !target.isPrimitive() && !Purity.permits(target)) {
                report(events, user, dependency.getDescription());
            }
        }
        for (JavaAccess<?> access : user.getAccessesFromSelf()) {
            if (!Purity.permits(access.getTarget())) {
                report(events, user, access.getDescription());
            }
        }
    }

    /** Each package is {@code @NullMarked}, so the compiler checks the use of null. */
    ArchRule packagesAreNullMarked() {
        return classes()
                .should(new ArchCondition<>("lie in a package marked @NullMarked") {
                    @Override
                    public void check(JavaClass user, ConditionEvents events) {
                        if (!user.getPackage().isAnnotatedWith(NullMarked.class)) {
                            report(events, user, user.getName() + " lies in a package that is not @NullMarked");
                        }
                    }
                })
                .as("packages are null-marked");
    }

    private static void report(ConditionEvents events, JavaClass user, String message) {
        events.add(SimpleConditionEvent.violated(user, message));
    }
}
