package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer of {@code GET /cluster/timeline}. */
public record TimelineReport(List<Point> figures, List<Happened> events) {
    public record Point(Instant time, @JsonUnwrapped Figures figures) {}

    public record Happened(
            Instant time,
            String kind,
            String severity,
            String text,
            @Nullable Deleted deletion) {}

    public record Deleted(
            long firstRevision,
            long revision,
            long keys,
            @Nullable Bytes prefix,
            @Nullable String user) {}
}
