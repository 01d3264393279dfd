package dev.paxoskv.node.config;

import dev.paxoskv.node.input.Durations;
import java.time.Duration;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/** Reads a duration with a unit. The default converter reads a plain number as seconds, but in etcd it means hours or milliseconds. */
public final class DurationSetting implements Converter<Duration> {
    @Override
    public @Nullable Duration convert(String value) {
        return value.isEmpty() ? null : Durations.parse(value);
    }
}
