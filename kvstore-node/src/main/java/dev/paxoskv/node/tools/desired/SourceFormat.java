package dev.paxoskv.node.tools.desired;

import java.util.Locale;
import java.util.Optional;

/** A way to write down the keys of a prefix. */
public enum SourceFormat {
    YAML,
    JSON,
    PROPERTIES,
    /** The JSON Lines of {@code paxoskv export}. Unlike the others, it has whole keys, with their prefix. */
    JSONL,
    /** One file for each key. */
    DIRECTORY;

    /** Returns the format that the name of a file shows. Exports are also named {@code .json}, so that ending shows none. */
    public static Optional<SourceFormat> ofFile(String name) {
        return switch (name.substring(Math.max(0, name.lastIndexOf('.'))).toLowerCase(Locale.ROOT)) {
            case ".yaml", ".yml" -> Optional.of(YAML);
            case ".properties" -> Optional.of(PROPERTIES);
            case ".jsonl", ".ndjson" -> Optional.of(JSONL);
            default -> Optional.empty();
        };
    }

    /** The name for {@code --format}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
