package dev.paxoskv.node.platform.executable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeClassInitialization;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/**
 * Runs in the builder of the native executable. It applies {@link OwnClasses}, and registers the providers of services. The
 * rules for libraries are in {@code src/native/resources}.
 */
public final class ExecutableFeature implements Feature {
    private static final Pattern OWN = Pattern.compile("dev/paxoskv/(client|node)/(?!executable/|cli/aot/).*\\.class");
    private static final Pattern OF_QUARKUS = Pattern.compile("_|\\$(\\$|quarkusrest|Generated|ExceptionMapper)");

    private static final List<String> SERVICES = List.of(
            "dev.paxoskv.node.data.storage.StorageEngine",
            "io.grpc.LoadBalancerProvider",
            "io.grpc.ManagedChannelProvider",
            "io.grpc.NameResolverProvider",
            "io.grpc.ServerProvider",
            "io.smallrye.config.ConfigSourceFactory",
            "io.vertx.core.spi.transport.Transport",
            "org.eclipse.microprofile.config.spi.Converter",
            "software.amazon.awssdk.http.SdkHttpService");

    private final List<Class<?>> handWritten = new ArrayList<>();

    @Override
    public void duringSetup(DuringSetupAccess access) {
        if (!"UTF-8".equals(System.getProperty("sun.jnu.encoding"))) {
            throw new IllegalStateException(
                    "the executable keeps this encoding for file names: build with LC_ALL=C.UTF-8");
        }
        ImageBuilder builder = ImageBuilder.ofProcess();
        builder.requireSupported();
        builder.writeNotices(Path.of("JAVA-NOTICES.txt")); // in target/paxoskv-native-image-source-jar
        RuntimeClassInitialization.initializeAtRunTime("dev.paxoskv.node", "dev.paxoskv.client");
        List<String> names = access.getApplicationClassPath().stream()
                .filter(entry -> entry.toString().endsWith(".jar"))
                .flatMap(jar -> ownClassesIn(jar).stream())
                .toList();
        for (String name : names) {
            Class<?> type = find(access, name);
            boolean generated = OF_QUARKUS.matcher(name).find();
            if (generated || OwnClasses.isInitializedByBuild(type)) {
                RuntimeClassInitialization.initializeAtBuildTime(type);
            }
            if (!generated) {
                handWritten.add(type);
            }
        }
    }

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        handWritten.forEach(ExecutableFeature::register);
        ClassLoader loader = access.getApplicationClassLoader();
        for (String service : SERVICES) {
            RuntimeResourceAccess.addResource(loader.getUnnamedModule(), "META-INF/services/" + service);
            ServiceLoader.load(find(access, service), loader).stream().forEach(provider -> {
                RuntimeReflection.register(provider.type());
                RuntimeReflection.register(provider.type().getConstructors());
            });
        }
    }

    private static void register(Class<?> type) {
        List<AccessibleObject> members = OwnClasses.reflected(type);
        if (!members.isEmpty() || type.getDeclaredAnnotations().length > 0) {
            RuntimeReflection.register(type);
        }
        for (AccessibleObject member : members) {
            if (member instanceof Field field) {
                RuntimeReflection.register(field);
            } else {
                RuntimeReflection.register((Executable) member);
            }
        }
        if (type.isRecord()) {
            RuntimeReflection.registerAllRecordComponents(type);
        }
    }

    private static Class<?> find(FeatureAccess access, String name) {
        return Objects.requireNonNull(access.findClassByName(name), name);
    }

    private static List<String> ownClassesIn(Path file) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(OWN.asMatchPredicate())
                    .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
