package dev.paxoskv.node.cli.usage;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import org.jspecify.annotations.Nullable;

/**
 * Gives {@code --prefix TEXT} the forms that {@code get}, {@code del} and etcdctl have: {@code KEY --prefix}, and a key beside
 * {@code --prefix=true} or {@code --prefix=false}.
 */
public final class PrefixOption {
    /** The value of {@code --prefix} without a text. No argument can contain a NUL character. */
    public static final String OF_KEY = "\0";

    private PrefixOption() {}

    /** Returns the single key that the arguments name, or null. */
    public static @Nullable String key(@Nullable String key, @Nullable String prefix) {
        return isOn(key, prefix) ? null : key;
    }

    /** Returns the prefix that the arguments name, or null. An unset shell variable must not select all keys. */
    public static @Nullable String prefix(@Nullable String key, @Nullable String prefix) {
        if (!isOn(key, prefix)) {
            return key != null && "false".equalsIgnoreCase(prefix) ? null : prefix;
        }
        if (key == null) {
            throw new CommandFailure(ExitCode.USAGE, "--prefix needs a value; use --prefix '' for all keys");
        }
        return key;
    }

    /** Without a key, {@code true} is a prefix like any other. */
    private static boolean isOn(@Nullable String key, @Nullable String prefix) {
        return OF_KEY.equals(prefix) || (key != null && "true".equalsIgnoreCase(prefix));
    }
}
