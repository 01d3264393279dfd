package dev.paxoskv.node.cli.usage;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import org.jspecify.annotations.Nullable;

/** Gives {@code --prefix TEXT} its second form, {@code KEY --prefix}, which {@code get}, {@code del} and etcdctl have. */
public final class PrefixOption {
    /** The value of {@code --prefix} without a text. No argument can contain a NUL character. */
    public static final String OF_KEY = "\0";

    private PrefixOption() {}

    /** Returns the single key that the arguments name, or null. */
    public static @Nullable String key(@Nullable String key, @Nullable String prefix) {
        return OF_KEY.equals(prefix) ? null : key;
    }

    /** Returns the prefix that the arguments name, or null. An unset shell variable must not select all keys. */
    public static @Nullable String prefix(@Nullable String key, @Nullable String prefix) {
        if (!OF_KEY.equals(prefix)) {
            return prefix;
        }
        if (key == null) {
            throw new CommandFailure(ExitCode.USAGE, "--prefix needs a value; use --prefix '' for all keys");
        }
        return key;
    }
}
