package dev.paxoskv.client.internal.wire;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.paxoskv.client.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer of {@code GET /kv?delimiter}: the keys and folders directly below a prefix. */
public record FolderPage(
        long revision,
        @JsonFormat(shape = NUMBER) long count,
        List<Child> folders,
        List<Item> items,
        @Nullable String cursor) {
    public record Child(
            Bytes prefix, @JsonFormat(shape = NUMBER) long count) {}

    public record Item(
            Bytes key,
            int size,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease) {}
}
