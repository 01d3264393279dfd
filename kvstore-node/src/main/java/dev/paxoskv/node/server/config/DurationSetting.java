package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/** Reads a duration. A plain number counts seconds, and {@link SettingSources} warns of it or rejects it. */
public final class DurationSetting implements Converter<Duration> {
    @Override
    public @Nullable Duration convert(String value) {
        return value.isEmpty() ? null : Durations.parse(value, ChronoUnit.SECONDS);
    }
}
