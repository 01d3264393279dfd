package dev.paxoskv.node.tools.desired;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.InvalidTextException;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a directory with one file for each key. It reads nothing outside the directory and no hidden file, also not through a
 * link, because a commit could otherwise copy the credentials of a pipeline into the store.
 */
public final class SourceDirectory extends SimpleFileVisitor<Path> {
    /** Kubernetes points this link at the current version of a mounted ConfigMap or Secret. */
    private static final String MOUNTED = "..data";

    /** Hidden names that are not worth a warning. */
    private static final Pattern USUAL = Pattern.compile("\\.(git.*|hg.*|svn|DS_Store)");

    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0b\\x0e-\\x1f]");
    private static final int MOST_WARNINGS = 10;

    private final Path root;
    private final boolean isExact;
    private final DesiredKeys keys;
    private final List<String> warnings = new ArrayList<>();
    private long visited;

    private SourceDirectory(Path root, boolean isExact, DesiredKeys keys) {
        this.root = root;
        this.isExact = isExact;
        this.keys = keys;
    }

    /**
     * Adds the keys of a directory, and returns warnings.
     *
     * @param isExact whether text files keep their line ends and their byte order mark
     */
    public static List<String> read(Path directory, boolean isExact, DesiredKeys keys) throws IOException {
        Path mounted = directory.resolve(MOUNTED);
        boolean isMounted = Files.isDirectory(mounted)
                && directory.toRealPath().equals(mounted.toRealPath().getParent())
                && mounted.toRealPath().getFileName().toString().startsWith("..");
        Path start = isMounted ? mounted : directory;
        SourceDirectory reader = new SourceDirectory(start.toRealPath(), isExact, keys);
        Files.walkFileTree(reader.root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, reader);
        if (!reader.root.equals(start.toRealPath())) {
            throw keys.invalid(0, "the directory was replaced while it was read; run the command again");
        }
        return reader.warnings;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        return directory.equals(root) || admits(directory) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (!admits(file)) {
            return FileVisitResult.CONTINUE;
        }
        if (!attributes.isRegularFile()) {
            throw invalid(file, "is not a regular file");
        }
        if (attributes.size() > RequestSize.MOST.bytes()) {
            throw keys.tooLarge(0, nameOf(file));
        }
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (IOException unreadable) {
            return visitFileFailed(file, unreadable);
        }
        keys.add(nameOf(file), isExact ? content : valueOf(content), 0);
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        if (!file.equals(root) && isHidden(file.getFileName())) {
            return FileVisitResult.CONTINUE;
        }
        throw invalid(
                file,
                failure instanceof FileSystemLoopException
                        ? "is a link to a directory that contains it"
                        : "cannot be read: " + Causes.of(failure));
    }

    /** Returns false for a hidden name, and fails for a link that must not be followed. */
    private boolean admits(Path path) throws IOException {
        keys.requireRoom(0, ++visited, 0);
        keys.requireDepth(0, path.getNameCount() - root.getNameCount());
        String name = path.getFileName().toString();
        if (isHidden(path.getFileName())) {
            if (!USUAL.matcher(name).matches() && warnings.size() < MOST_WARNINGS) {
                warnings.add("ignored " + DesiredKeys.quoted(nameOf(path)) + ", because its name starts with a dot");
            }
            return false;
        }
        if (name.contains("\ufffd")) {
            throw invalid(path, "has a name that cannot be decoded; use UTF-8 for the name and for the locale");
        }
        if (Files.isSymbolicLink(path)) {
            if (!Files.exists(path)) {
                throw invalid(path, "is a link to nothing");
            }
            Path target = path.toRealPath();
            if (!target.startsWith(root) || hasHiddenName(root.relativize(target))) {
                throw invalid(path, "is a link to a hidden file, or out of the directory; replace it with a copy");
            }
        }
        return true;
    }

    private static boolean hasHiddenName(Path relative) {
        for (Path name : relative) {
            if (isHidden(name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHidden(Path name) {
        return name.toString().startsWith(".");
    }

    private byte[] nameOf(Path path) {
        return root.relativize(path).toString().getBytes(UTF_8);
    }

    private OperationFailure invalid(Path path, String defect) {
        return keys.invalid(0, DesiredKeys.quoted(nameOf(path)) + " " + defect);
    }

    /**
     * Removes from a text what editors and git add to it. A single line loses its line end. Several lines keep their last one,
     * which formats such as PEM need. Other content stays as it is.
     */
    static byte[] valueOf(byte[] content) throws IOException {
        String text;
        try (TextReader reader = new TextReader(new ByteArrayInputStream(content), "")) {
            text = reader.readRest(content.length);
        } catch (InvalidTextException _) {
            return content;
        }
        if (CONTROL.matcher(text).find()) {
            return content;
        }
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\n') {
            end--;
        }
        boolean keepsLineEnd = end < text.length() && text.indexOf('\n') < end;
        return text.substring(0, keepsLineEnd ? end + 1 : end).getBytes(UTF_8);
    }
}
