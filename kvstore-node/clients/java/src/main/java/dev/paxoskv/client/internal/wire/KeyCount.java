package dev.paxoskv.client.internal.wire;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;

/** The answer of {@code GET /kv?count_only}. */
public record KeyCount(
        long revision, @JsonFormat(shape = NUMBER) long count) {}
