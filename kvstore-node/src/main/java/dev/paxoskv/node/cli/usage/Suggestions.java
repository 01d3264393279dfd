package dev.paxoskv.node.cli.usage;

import dev.paxoskv.client.internal.input.Spelling;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds the commands or options that a user may have meant. */
final class Suggestions {
    private static final int MOST = 3;
    private static final int SHORTEST_ABBREVIATION = 2;

    private Suggestions() {}

    /** Returns the end of a message, such as {@code ; did you mean 'get'?}, or the empty string. */
    static String of(String word, Collection<String> names) {
        String typed = bare(word);
        List<String> close = names.stream()
                .filter(name -> isMistyped(typed, bare(name)) || abbreviates(typed, bare(name)))
                .sorted(Comparator.comparingInt(name -> Spelling.distance(typed, bare(name))))
                .limit(MOST)
                .toList();
        return close.isEmpty() ? "" : question(String.join("' or '", close));
    }

    static String question(String name) {
        return "; did you mean '" + name + "'?";
    }

    /** A wrong suggestion does no harm, so names of three letters get one too. */
    private static boolean isMistyped(String typed, String name) {
        return Spelling.distance(typed, name) <= 1
                || Spelling.closest(typed, List.of(name)).isPresent();
    }

    private static boolean abbreviates(String typed, String name) {
        return typed.length() >= SHORTEST_ABBREVIATION && name.startsWith(typed);
    }

    /** Word processors turn two hyphens into one dash. */
    private static String bare(String word) {
        return word.replaceFirst("^\\p{Pd}+", "").toLowerCase(Locale.ROOT);
    }
}
