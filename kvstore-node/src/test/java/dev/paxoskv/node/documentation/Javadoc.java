package dev.paxoskv.node.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the comments of enum constants, and of interface methods without parameters, from their source file. */
final class Javadoc {
    private static final Pattern TYPE_OR_MEMBER = Pattern.compile("(?:interface|enum) (?<type>\\w+) \\{"
            + "|/\\*\\*(?<comment>(?:[^*]|\\*(?!/))*+)\\*/\\s+(?:@.*\\s+)*"
            + "(?:[\\w<>]+ )?(?<member>\\w+)(?:\\(\\);|,?\n)");

    private Javadoc() {}

    /** Returns the source file that declares a class. */
    static String source(Class<?> type) throws IOException {
        return Files.readString(
                Path.of("src/main/java", type.getNestHost().getName().replace('.', '/') + ".java"));
    }

    /**
     * Returns the comments in the file of a class as Markdown, in their order, by keys such as {@code Tls.mode}. A
     * member counts for the last interface or enum that begins before it.
     */
    static Map<String, String> ofFile(Class<?> type) throws IOException {
        Map<String, String> comments = new LinkedHashMap<>();
        String owner = "";
        for (Matcher match = TYPE_OR_MEMBER.matcher(source(type)); match.find(); ) {
            if (match.group("type") != null) {
                owner = match.group("type");
            } else {
                comments.put(owner + "." + match.group("member"), markdown(match.group("comment")));
            }
        }
        return comments;
    }

    private static String markdown(String comment) {
        return comment.replaceAll("(\\s*\n *\\*)+", "")
                .replaceAll("\\{@code ([^}]*)}", "`$1`")
                .strip();
    }
}
