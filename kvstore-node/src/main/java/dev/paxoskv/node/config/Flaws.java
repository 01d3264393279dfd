package dev.paxoskv.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Probable mistakes in a configuration that a release accepted. The node reads them as that release did and warns, because
 * an upgrade must not stop a member. They stop only a node that is about to found a cluster, which no client uses yet.
 *
 * @param problems each says what is wrong and what to do
 */
public record Flaws(List<String> problems) {

    /**
     * Checks that a new cluster may be founded.
     *
     * @throws ConfigException if there is a flaw
     */
    public void requireNoneToFound() {
        if (!problems.isEmpty()) {
            throw new ConfigException("cannot found a new cluster with these settings: " + String.join("\n", problems));
        }
    }

    /** Collects flaws while a configuration is read. Used by one thread. */
    public static final class Collector {
        private final List<String> problems = new ArrayList<>();
        private final Consumer<String> warnings;

        public Collector(Consumer<String> warnings) {
            this.warnings = warnings;
        }

        /** Reports something that never stops a node. */
        void warn(String message) {
            warnings.accept(message);
        }

        /** Reports a flaw. */
        void add(String problem) {
            warn(problem);
            problems.add(problem);
        }

        public Flaws found() {
            return new Flaws(List.copyOf(problems));
        }
    }
}
