package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.RevisionInfo;

/** The revision of a point in time, and that of the last compaction. */
public record DatedRevision(@JsonUnwrapped RevisionInfo origin, long compactRevision) {}
