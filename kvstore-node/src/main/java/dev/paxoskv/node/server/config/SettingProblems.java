package dev.paxoskv.node.server.config;

import dev.paxoskv.node.platform.input.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the settings that would not take effect, so that one failed start names all of them. Used by one thread. */
final class SettingProblems {
    private final List<String> errors = new ArrayList<>();
    private final Consumer<String> warnings;

    SettingProblems(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Reports something that can neither weaken a protection nor lose data. */
    void warn(String message) {
        warnings.accept(message);
    }

    /** Reports something that stops the node. */
    void reject(String message) {
        errors.add(message);
    }

    /**
     * Ends the check.
     *
     * @throws ConfigException with a line for each rejection
     */
    void requireNone() {
        if (!errors.isEmpty()) {
            throw new ConfigException(String.join("\n", errors));
        }
    }
}
