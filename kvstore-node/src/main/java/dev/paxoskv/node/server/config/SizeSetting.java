package dev.paxoskv.node.server.config;

import dev.paxoskv.node.platform.input.Sizes;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/** Reads a size, with a unit or as a number of bytes. */
public final class SizeSetting implements Converter<Long> {
    @Override
    public @Nullable Long convert(String value) {
        return value.isEmpty() ? null : Sizes.parse(value);
    }

    /** Reads a size in bytes for a setting whose plain number counts MiB. */
    public static final class PlainMebibytes implements Converter<Long> {
        @Override
        public @Nullable Long convert(String value) {
            return value.isEmpty() ? null : Sizes.parse(value, Sizes.MIB);
        }
    }
}
