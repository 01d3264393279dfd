package dev.paxoskv.client.model;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;

/**
 * The result of a transaction.
 *
 * @param succeeded whether all conditions held
 * @param revision the revision of the store afterwards
 * @param results one for each operation of the executed branch
 */
public record TxnResult(boolean succeeded, long revision, List<Result> results) {
    /**
     * The result of an operation. The fields of other kinds of operations are 0, empty or false.
     *
     * @param modRevision the revision of a put
     * @param deleted the number of keys that a delete removed
     * @param items the keys that a get found
     * @param more whether the limit of a get left keys out
     */
    public record Result(
            long modRevision, @JsonFormat(shape = NUMBER) long deleted, List<Entry> items, boolean more) {}
}
