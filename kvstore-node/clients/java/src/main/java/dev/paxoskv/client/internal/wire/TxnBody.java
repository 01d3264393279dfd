package dev.paxoskv.client.internal.wire;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.BINARY;
import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /txn}. */
public record TxnBody(List<Condition> compare, List<Step> success, List<Step> failure) {
    /** Has exactly one of the fields after the operator, whose default is "=". */
    public record Condition(
            @JsonFormat(shape = BINARY) Bytes key,
            @Nullable String operator,
            @Nullable Long version,
            @Nullable Long createRevision,
            @Nullable Long modRevision,
            @AlsoNumber @Nullable String lease,
            @JsonFormat(shape = BINARY) @Nullable Bytes value) {

        public static Condition createRevisionIs(Bytes key, long revision) {
            return new Condition(key, "=", null, revision, null, null, null);
        }

        public static Condition modRevisionIs(Bytes key, long revision) {
            return new Condition(key, "=", null, null, revision, null, null);
        }
    }

    /** Has exactly one field. */
    public record Step(
            @Nullable Put put,
            @Nullable Keys delete,
            @Nullable Get get) {}

    public record Put(
            @JsonFormat(shape = BINARY) Bytes key,
            @JsonFormat(shape = BINARY) Bytes value,
            @AlsoNumber @Nullable String lease) {}

    /** A key, a prefix, or a start and an end. */
    public record Keys(
            @JsonFormat(shape = BINARY) @Nullable Bytes key,
            @Nullable Bytes prefix,
            @Nullable Bytes start,
            @Nullable Bytes end) {}

    public record Get(
            @JsonUnwrapped Keys keys,
            @JsonFormat(shape = NUMBER) @Nullable Long limit,
            @Nullable Boolean keysOnly) {}
}
