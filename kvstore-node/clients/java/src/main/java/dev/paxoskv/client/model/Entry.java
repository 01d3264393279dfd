package dev.paxoskv.client.model;

import org.jspecify.annotations.Nullable;

/**
 * A key with its value.
 *
 * @param value empty if only keys were requested
 * @param createRevision the revision that created the key
 * @param modRevision the revision of its last write
 * @param version the number of writes since its creation, from 1 on
 * @param lease the id of its lease; null if it has none
 */
public record Entry(
        Bytes key,
        Bytes value,
        long createRevision,
        long modRevision,
        long version,
        @Nullable String lease) {}
