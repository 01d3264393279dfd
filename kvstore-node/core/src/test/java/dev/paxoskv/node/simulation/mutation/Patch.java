package dev.paxoskv.node.simulation.mutation;

/**
 * A change of one production source file. It replaces a text that occurs exactly once.
 *
 * @param file the file, relative to the root package of the node
 * @param before the text to replace
 * @param after the replacement
 */
public record Patch(String file, String before, String after) {

    /** Returns the text of the file with this change. */
    String applied(String text) {
        int at = text.indexOf(before);
        if (at < 0 || text.indexOf(before, at + 1) >= 0) {
            throw new IllegalStateException(file + " must contain this text exactly once: " + before);
        }
        return text.substring(0, at) + after + text.substring(at + before.length());
    }
}
