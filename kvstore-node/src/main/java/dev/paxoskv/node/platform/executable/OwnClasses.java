package dev.paxoskv.node.platform.executable;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.stream.Stream;

/** What the build of the native executable does with each class of the project. */
public final class OwnClasses {
    /** Quarkus creates objects of these classes during the build. The build fails if one is missing here. */
    private static final Set<String> CREATED_BY_QUARKUS = Set.of(
            "dev.paxoskv.node.server.api.rest.request.JsonBody",
            "dev.paxoskv.node.server.api.rest.request.ResourceFilters");

    /** These are fast only if the compiler knows their values. */
    private static final Set<Class<?>> HANDLES = Set.of(
            VarHandle.class,
            MethodHandle.class,
            AtomicIntegerFieldUpdater.class,
            AtomicLongFieldUpdater.class,
            AtomicReferenceFieldUpdater.class);

    private static final List<String> REFLECTING_LIBRARIES =
            List.of("picocli.", "jakarta.ws.rs.", "com.fasterxml.jackson.");

    private OwnClasses() {}

    /** Whether the static initializer of a class runs during the build. All others run in each process, as on a JVM. */
    public static boolean isInitializedByBuild(Class<?> type) {
        return CREATED_BY_QUARKUS.contains(type.getName())
                || Stream.of(type.getDeclaredFields())
                        .anyMatch(
                                field -> Modifier.isStatic(field.getModifiers()) && HANDLES.contains(field.getType()));
    }

    /** Returns the fields, methods and constructors of a class that are found by reflection. */
    static List<AccessibleObject> reflected(Class<?> type) {
        List<AccessibleObject> members = new ArrayList<>();
        Stream.of(type.getDeclaredFields()).filter(OwnClasses::isAnnotated).forEach(members::add);
        Stream.of(type.getDeclaredMethods()).filter(OwnClasses::isAnnotated).forEach(members::add);
        if (type.isRecord()) {
            members.addAll(List.of(type.getDeclaredConstructors()));
            Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .forEach(members::add);
        } else if (type.isEnum()) {
            members.addAll(List.of(type.getFields()));
        } else if (type.isInterface() && type.getPackageName().equals("dev.paxoskv.node.server.config")) {
            members.addAll(List.of(type.getDeclaredMethods()));
        } else if (type.getName()
                .matches("dev\\.paxoskv\\.node\\.(main|cli|server\\.config)\\..*")) { // mixins and converters
            Stream.of(type.getDeclaredConstructors())
                    .filter(each -> each.getParameterCount() == 0)
                    .forEach(members::add);
        }
        return members;
    }

    private static boolean isAnnotated(AccessibleObject member) {
        return Stream.of(member.getDeclaredAnnotations())
                .map(annotation -> annotation.annotationType().getName())
                .anyMatch(name -> REFLECTING_LIBRARIES.stream().anyMatch(name::startsWith));
    }
}
