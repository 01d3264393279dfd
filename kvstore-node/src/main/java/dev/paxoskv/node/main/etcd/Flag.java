package dev.paxoskv.node.main.etcd;

import java.util.List;

/**
 * A flag of etcd, and what PaxosKV does with it.
 *
 * @param name without dashes in front
 * @param neutral a value that asks for nothing, so that it is neither rejected nor worth a warning
 * @param effect the setting of a copied flag; otherwise a sentence for messages, the help and the reference
 */
record Flag(String name, Type type, String neutral, Treatment treatment, String effect) {

    enum Type {
        TEXT,
        /** Takes a value only after an equals sign. */
        BOOLEAN,
        /** The same, with any value. */
        OPTIONAL_TEXT,
        NUMBER,
        /** In the YAML file, a plain number counts nanoseconds. */
        DURATION
    }

    enum Treatment {
        /** The value is that of one setting. */
        COPIED,
        /** {@link Translation} computes the settings. */
        MAPPED,
        IGNORED,
        REJECTED
    }

    /** Flags that share a line of the table. */
    record Row(List<Flag> flags) {

        List<String> options() {
            return flags.stream().map(flag -> "--" + flag.name()).toList();
        }

        String text() {
            Flag first = flags.getFirst();
            return switch (first.treatment()) {
                case COPIED -> "sets `" + first.effect() + "`";
                case MAPPED -> first.effect();
                case IGNORED -> "ignored: " + first.effect();
                case REJECTED -> "rejected: " + first.effect();
            };
        }
    }
}
