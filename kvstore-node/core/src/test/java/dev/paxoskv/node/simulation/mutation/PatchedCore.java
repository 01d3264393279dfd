package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.paxos.PaxosNode;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Loads the core with a defect in its source, and a simulator that runs it. Compiles the patched files in memory. Loads new
 * copies of the core, the state machine and the simulator, so the original classes do not change.
 */
public class PatchedCore extends ClassLoader {
    private static final String ROOT = "dev.paxoskv.node.";
    private static final List<String> RELOADED = List.of(
            ROOT + "paxos.",
            ROOT + "statemachine.",
            ROOT + "apply.",
            ROOT + "data.storage.",
            ROOT + "server.replica.",
            ROOT + "server.watch.",
            ROOT + "server.service.lock.",
            ROOT + "simulation.",
            ROOT + "scenario.");

    private final List<String> reloaded;
    private final Map<String, byte[]> patched;

    /**
     * Compiles the patched files.
     *
     * @param libraries a class of each module or library that the patched files need, besides the core
     * @throws IllegalStateException if a patch does not match the source or does not compile
     */
    @SuppressWarnings("this-escape") // see the other constructor
    public PatchedCore(List<Patch> patches, Class<?>... libraries) {
        this(patches, RELOADED, libraries);
    }

    /**
     * Compiles the patched files.
     *
     * @param reloaded name prefixes of the classes to load again
     */
    @SuppressWarnings("this-escape") // no subclass overrides the setter
    protected PatchedCore(List<Patch> patches, List<String> reloaded, Class<?>... libraries) {
        super(PatchedCore.class.getClassLoader());
        // As in a node. Surefire enables assertions only in its own class loader.
        setPackageAssertionStatus("dev.paxoskv", true);
        this.reloaded = reloaded;
        patched = patches.isEmpty() ? Map.of() : compile(patches, classPath(libraries));
    }

    /** Switches off the product's assertions, so that only oracles can find a defect. Call it before a class is loaded. */
    public final void disableAssertions() {
        setPackageAssertionStatus("dev.paxoskv", false);
    }

    /** Whether this class comes from a patched file. */
    protected final boolean isPatched(String name) {
        return patched.containsKey(name);
    }

    /** Changes the bytecode of a reloaded class. */
    protected byte[] adapted(String name, byte[] bytes) {
        return bytes;
    }

    /** Creates an object of a simulator class that uses the patched core. */
    public <T> T create(Class<? extends T> like, Class<T> type) {
        try {
            return type.cast(loadClass(like.getName()).getDeclaredConstructor().newInstance());
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (reloaded.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null) {
                byte[] bytes = adapted(name, bytes(name));
                loaded = defineClass(name, bytes, 0, bytes.length);
            }
            return loaded;
        }
    }

    private byte[] bytes(String name) throws ClassNotFoundException {
        byte[] compiled = patched.get(name);
        if (compiled != null) {
            return compiled;
        }
        try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (original == null) {
                throw new ClassNotFoundException(name);
            }
            return original.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * Returns the texts of the patched files.
     *
     * @throws IllegalStateException if a patch does not match the source
     */
    public static Map<String, String> patchedTexts(List<Patch> patches) {
        Map<String, String> texts = new TreeMap<>();
        for (Patch patch : patches) {
            texts.put(patch.file(), patch.applied(texts.computeIfAbsent(patch.file(), PatchedCore::source)));
        }
        return texts;
    }

    private static Map<String, byte[]> compile(List<Patch> patches, String classPath) {
        List<JavaFileObject> sources = new ArrayList<>();
        patchedTexts(patches).forEach((file, text) -> sources.add(new Source(file, text)));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        try (Classes classes = new Classes(compiler)) {
            List<String> options = List.of("-proc:none", "-nowarn", "-cp", classPath);
            if (!compiler.getTask(messages, classes, null, options, null, sources)
                    .call()) {
                throw new IllegalStateException("a patch does not compile: " + messages);
            }
            return classes.compiled();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Tests run in the directory of their module. Those of the node also patch the core. */
    private static String source(String file) {
        Path own = Path.of("src/main/java/dev/paxoskv/node", file);
        try {
            return Files.readString(Files.exists(own) ? own : Path.of("core").resolve(own));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String classPath(Class<?>... libraries) {
        return Stream.concat(Stream.of(PaxosNode.class, NullMarked.class), Stream.of(libraries))
                .map(type -> location(type).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** The directory or archive that a class comes from. */
    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String file, String text) {
            super(URI.create("string:///dev/paxoskv/node/" + file), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /** Keeps compiled classes in memory. */
    private static final class Classes extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> written = new TreeMap<>();

        Classes(JavaCompiler compiler) {
            super(compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8));
        }

        Map<String, byte[]> compiled() {
            Map<String, byte[]> classes = new TreeMap<>();
            written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
            return classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, @Nullable FileObject sibling) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            written.put(className, bytes);
            return new SimpleJavaFileObject(
                    URI.create("memory:///" + StandardLocation.CLASS_OUTPUT + "/" + className), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return bytes;
                }
            };
        }
    }
}
