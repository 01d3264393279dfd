package dev.paxoskv.client.internal.input;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the name that a misspelled name stands for. */
public final class Spelling {
    /** Shorter names, such as {@code ID} and {@code IP}, differ by one character without being related. */
    private static final int SHORTEST_NAME = 4;

    private static final int CHARACTERS_FOR_TWO_TYPOS = 8;

    private Spelling() {}

    /** Returns the closest name that differs by one typo, or by two if it is long. Case matters. */
    public static Optional<String> closest(String typed, Collection<String> names) {
        return names.stream()
                .filter(name -> Math.abs(name.length() - typed.length()) <= tolerance(name))
                .filter(name -> distance(typed, name) <= tolerance(name))
                .min(Comparator.<String>comparingInt(name -> distance(typed, name))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static int tolerance(String name) {
        if (name.length() < SHORTEST_NAME) {
            return 0;
        }
        return name.length() < CHARACTERS_FOR_TWO_TYPOS ? 1 : 2;
    }

    /** Counts the insertions, deletions, replacements and swaps of neighbors that turn one text into the other. */
    public static int distance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                edits[i][j] = i == 0 || j == 0 ? i + j : cheapest(edits, from, to, i, j);
            }
        }
        return edits[from.length()][to.length()];
    }

    private static int cheapest(int[][] edits, String from, String to, int i, int j) {
        int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        int best = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        boolean swapped =
                i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
        return swapped ? Math.min(best, edits[i - 2][j - 2] + 1) : best;
    }
}
