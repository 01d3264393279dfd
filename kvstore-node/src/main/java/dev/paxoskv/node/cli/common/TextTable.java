package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.platform.input.Visible;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Aligns rows in columns, separated by two spaces. Not thread-safe. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();
    private Set<String> onlyWide = Set.of();

    public TextTable(String... header) {
        rows.add(List.of(header));
    }

    /** Sets the columns that only the wide format shows. */
    public TextTable onlyWide(String... names) {
        onlyWide = Set.of(names);
        return this;
    }

    /** Adds a row. A row with fewer cells than the header is padded, and its last cell does not widen the column. */
    public void add(String... cells) {
        if (cells.length > columns()) {
            throw new IllegalArgumentException(cells.length + " cells in a table of " + columns() + " columns");
        }
        rows.add(List.of(cells));
    }

    /** Appends a column, whose cells follow from those of another one. Short rows stay as they are. */
    public void derive(String name, String source, UnaryOperator<String> cell) {
        int from = rows.getFirst().indexOf(source);
        int whole = columns();
        for (int i = 0; i < rows.size(); i++) {
            List<String> row = new ArrayList<>(rows.get(i));
            if (row.size() == whole) {
                row.add(i == 0 ? name : cell.apply(row.get(from)));
                rows.set(i, row);
            }
        }
    }

    private int columns() {
        return rows.getFirst().size();
    }

    /** Returns the table without the columns that only the wide format shows. */
    TextTable narrow() {
        int[] shown = IntStream.range(0, columns())
                .filter(i -> !onlyWide.contains(rows.getFirst().get(i)))
                .toArray();
        TextTable narrow = new TextTable();
        narrow.rows.clear();
        for (List<String> row : rows) {
            boolean whole = row.size() == columns();
            narrow.rows.add(whole ? IntStream.of(shown).mapToObj(row::get).toList() : row);
        }
        return narrow;
    }

    /** Returns the rows for scripts: without the header, the escaped cells separated by tabs. */
    String cells() {
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows.subList(1, rows.size())) {
            text.append(String.join("\t", row.stream().map(Visible::line).toList()))
                    .append('\n');
        }
        return text.toString();
    }

    @Override
    public String toString() {
        int[] widths = widths();
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            appendRow(text, row, widths);
        }
        return text.toString();
    }

    private int[] widths() {
        int[] widths = new int[columns()];
        for (List<String> row : rows) {
            int whole = row.size() == columns() ? columns() : row.size() - 1;
            for (int i = 0; i < whole; i++) {
                widths[i] = Math.max(widths[i], Visible.line(row.get(i)).length());
            }
        }
        return widths;
    }

    private static void appendRow(StringBuilder text, List<String> row, int[] widths) {
        for (int i = 0; i < row.size(); i++) {
            String cell = Visible.line(row.get(i));
            text.append(cell);
            if (i + 1 < row.size()) {
                text.repeat(' ', widths[i] - cell.length() + 2);
            }
        }
        text.append('\n');
    }
}
