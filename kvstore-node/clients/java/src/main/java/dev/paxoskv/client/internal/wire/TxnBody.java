package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /txn}. */
public record TxnBody(List<Condition> compare, List<Step> success, List<Step> failure) {
    /** Has exactly one of the fields after the operator. */
    public record Condition(Bytes key, String operator, @Nullable Long version, @Nullable Long createRevision, @Nullable Long modRevision, @Nullable String lease, @Nullable Bytes value) {}

    /** Has exactly one field. */
    public record Step(@Nullable Put put, @Nullable Keys delete, @Nullable Get get) {}

    public record Put(Bytes key, Bytes value, @Nullable String lease) {}

    /** A key, a prefix, or a start and an end. */
    public record Keys(@Nullable Bytes key, @Nullable Bytes prefix, @Nullable Bytes start, @Nullable Bytes end) {}

    public record Get(@JsonUnwrapped Keys keys, @Nullable Integer limit, @Nullable Boolean keysOnly) {}
}
