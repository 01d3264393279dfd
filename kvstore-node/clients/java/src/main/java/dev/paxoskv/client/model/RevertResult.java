package dev.paxoskv.client.model;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a revert, or a part of it, has done.
 *
 * @param reverted the number of keys that have their old state
 * @param skipped the number of keys that were skipped because of a lease
 * @param left the keys that could not be reverted
 * @param cursor requests the next part; null after the last one
 */
public record RevertResult(
        @JsonFormat(shape = NUMBER) long reverted,
        @JsonFormat(shape = NUMBER) long skipped,
        List<Left> left,
        @Nullable String cursor) {
    /**
     * A key that stays as it is.
     *
     * @param reason {@code changed} after the diff, {@code too_large} or {@code erased}
     */
    public record Left(Bytes key, String reason) {}
}
