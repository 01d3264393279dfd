package dev.paxoskv.node.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A block of shell commands in the documentation. A mark after the language says how the build treats it:
 *
 * <ul>
 *   <li>{@code ```sh}: runs it
 *   <li>{@code ```sh background}: starts it and continues, as in a second terminal
 *   <li>{@code ```sh alone}: the same, but stops all other nodes first, and this one when it has started
 *   <li>{@code ```sh zsh}, {@code ```sh fish}: runs it in that shell
 *   <li>{@code ```sh kubernetes}: does not run it, because it needs a Kubernetes cluster
 *   <li>{@code ```sh not-run: REASON}: does not run it, for one of the {@link #REASONS}
 * </ul>
 *
 * @param page the path in the repository
 * @param line the number of its first line
 * @param mark what follows the language
 * @param text the commands
 */
record ShellBlock(String page, int line, String mark, String text) {

    static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```sh\\b([^\n]*)\n(.*?)^ *```");
    private static final String NOT_RUN = "not-run: ";

    /** Why the build does not run a block, with a pattern that finds the reason in the commands. */
    private static final Map<String, Pattern> REASONS = Map.of(
            "starts a build", Pattern.compile("\\./mvnw |deploy/(?:images/|release|local/up --native)"),
            "runs a long test", Pattern.compile("/src/(?:bench|e2e)/|/check-kernels "),
            "needs other software", Pattern.compile("\\b(?:consul|docker|openapi-generator-cli|spin)\\b"),
            "installs a service", Pattern.compile("\\bsudo "));

    /** Commands that need Kubernetes, other software or root, that take minutes, and a placeholder for arguments. */
    private static final Pattern IMPOSSIBLE =
            Pattern.compile("(?m)^ *(?:kubectl|helm|docker|sudo|\\./mvnw|\\S*src/bench/)\\b| \\.\\.\\.(?: |$)");

    /** A command that runs nodes until it is stopped. */
    private static final Pattern NODE =
            Pattern.compile("(?m)^ *(?:deploy/local/)?(?:paxoskv (?:node|local)\\b|up --(?!detach))");

    boolean runs() {
        return mark.isEmpty() || isBackground() || isAlone() || needsOtherShell();
    }

    boolean needsOtherShell() {
        return mark.equals("zsh") || mark.equals("fish");
    }

    boolean isBackground() {
        return mark.equals("background");
    }

    boolean isAlone() {
        return mark.equals("alone");
    }

    boolean startsNode() {
        return NODE.matcher(text).find();
    }

    /** Whether the block begins with the start of the local cluster. */
    boolean startsCluster() {
        return text.startsWith("deploy/local/up");
    }

    boolean hasKnownMark() {
        return runs() || mark.equals("kubernetes") || hasReason();
    }

    private boolean hasReason() {
        return mark.startsWith(NOT_RUN)
                && Optional.ofNullable(REASONS.get(mark.substring(NOT_RUN.length())))
                        .filter(reason -> reason.matcher(text).find())
                        .isPresent();
    }

    /** Whether the block contains a command that the build cannot run, or that would never end. */
    boolean isImpossible() {
        return IMPOSSIBLE.matcher(text).find() || (mark.isEmpty() && startsNode());
    }

    /** Returns all blocks: first those of README.md, then those of each page in the order of their paths. */
    static List<ShellBlock> all() throws IOException {
        List<ShellBlock> blocks = new ArrayList<>(in("README.md"));
        try (Stream<Path> pages = Files.walk(REPOSITORY.resolve("src-docs"))) {
            for (Path page : pages.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                blocks.addAll(in(REPOSITORY.relativize(page).toString()));
            }
        }
        return blocks;
    }

    static List<ShellBlock> in(String page) throws IOException {
        String content = Files.readString(REPOSITORY.resolve(page));
        List<ShellBlock> blocks = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(content); block.find(); ) {
            int line = 2 + (int) content.substring(0, block.start()).lines().count();
            blocks.add(new ShellBlock(page, line, block.group(1).strip(), block.group(2)));
        }
        return blocks;
    }

    @Override
    public String toString() {
        return page + ":" + line;
    }
}
