package dev.paxoskv.node.main.etcd;

import dev.paxoskv.node.platform.input.ConfigException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The settings that a translation produces. Given flags override the ordinary sources, and etcd's defaults do not. */
final class Settings {
    private static final String PREFIX = "paxoskv.";

    private final SortedMap<String, String> properties = new TreeMap<>();
    private final Function<String, Optional<String>> ordinary;

    /** Creates empty settings. The function returns the value that a property has in the ordinary sources. */
    Settings(Function<String, Optional<String>> ordinary) {
        this.ordinary = ordinary;
    }

    void set(String setting, Object value) {
        if (value.toString().contains("${")) {
            // etcd takes this literally, but the shell or the unit was probably meant to expand it
            throw new ConfigException("the flag for the setting " + setting + " has an unexpanded variable in \""
                    + value + "\": write its value");
        }
        properties.put(PREFIX + setting, value.toString());
    }

    /** Sets the value of a flag, or else that of the ordinary sources, or else etcd's default. Returns it. */
    String set(String setting, Optional<String> given, Object fallback) {
        String value = given.or(() -> ordinary(setting)).orElse(fallback.toString());
        set(setting, value);
        return value;
    }

    /** Returns the value that a setting has in the ordinary sources. */
    Optional<String> ordinary(String setting) {
        return ordinary.apply(PREFIX + setting);
    }

    void setDefault(String setting, Object value) {
        set(setting, Optional.empty(), value);
    }

    /** Returns the properties by their full names; the caller may add others. */
    SortedMap<String, String> properties() {
        return properties;
    }
}
