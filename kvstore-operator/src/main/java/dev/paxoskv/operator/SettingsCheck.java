package dev.paxoskv.operator;

import dev.paxoskv.client.internal.input.Spelling;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/**
 * Checks the variables for {@link OperatorSettings} before the operator acts. Quarkus ignores a misspelled name, and reads
 * a number without a unit as seconds.
 */
@Singleton
final class SettingsCheck {
    private static final Logger LOG = Logger.getLogger(SettingsCheck.class);
    private static final String PREFIX = "PAXOSKV_OPERATOR_";

    /** The variable of the start script, and those that Kubernetes sets for a Service. */
    private static final Pattern OF_OTHERS =
            Pattern.compile(PREFIX + "(HOME|(\\w+_)?(SERVICE_HOST|SERVICE_PORT|PORT)(_\\w+)?)");

    private static final Pattern WITHOUT_UNIT = Pattern.compile("\\d*[1-9]\\d*");
    private static final Map<String, Class<?>> TYPES = typesByVariable();

    void atStart(@Observes @Priority(0) StartupEvent event) {
        check(System.getenv()).forEach(LOG::warn);
    }

    /**
     * Returns a warning for each unknown variable that resembles no setting.
     *
     * @throws ConfigurationException for a misspelled name, or a duration without a unit
     */
    static List<String> check(Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        new TreeMap<>(environment).forEach((name, value) -> {
            Class<?> type = TYPES.get(name);
            if (type == Duration.class && WITHOUT_UNIT.matcher(value.strip()).matches()) {
                throw new ConfigurationException(name + " has no unit: write a duration such as " + value.strip()
                        + "s or " + value.strip() + "h");
            }
            if (type == null
                    && name.startsWith(PREFIX)
                    && !OF_OTHERS.matcher(name).matches()) {
                Spelling.closest(name, TYPES.keySet()).ifPresent(setting -> {
                    throw new ConfigurationException(name + " is not a setting; did you mean " + setting + "?");
                });
                warnings.add(name + " is not a setting, and is ignored");
            }
        });
        return warnings;
    }

    private static Map<String, Class<?>> typesByVariable() {
        Map<String, Class<?>> types = new TreeMap<>();
        for (Method setting : OperatorSettings.class.getDeclaredMethods()) {
            String words = setting.getName().replaceAll("(?=[A-Z])", "_");
            types.put(PREFIX + words.toUpperCase(Locale.ROOT), setting.getReturnType());
        }
        return types;
    }
}
