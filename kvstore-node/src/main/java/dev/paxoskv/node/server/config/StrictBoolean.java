package dev.paxoskv.node.server.config;

import java.util.Locale;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/** Reads a boolean setting. The default converter reads a misspelled {@code true} as false, which may disable a protection. */
public final class StrictBoolean implements Converter<Boolean> {
    @Override
    public @Nullable Boolean convert(String value) {
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "" -> null;
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> throw new IllegalArgumentException("Expected a boolean value");
        };
    }
}
