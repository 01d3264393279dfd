package dev.paxoskv.node.tools.bench;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.Compare;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.etcd.TxnResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Builds compare-and-set transactions and keeps the revision of each key for the next one. When the comparison fails, the
 * transaction reads the current revision instead. Thread-safe.
 */
final class CompareAndSetRequests {
    private final Map<ByteString, Long> revisions = new ConcurrentHashMap<>();

    /** Returns a transaction that writes the key if its revision is the last known one. */
    TxnRequest request(ByteString key, ByteString value) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(revisions.getOrDefault(key, 0L)))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key).setKeysOnly(true)))
                .build();
    }

    /** Stores the new revision of the key from the response. */
    void completed(ByteString key, TxnResponse response) {
        if (response.getSucceeded()) {
            written(key, response.getHeader().getRevision());
        } else {
            response.getResponses(0).getResponseRange().getKvsList().stream()
                    .mapToLong(KeyValue::getModRevision)
                    .forEach(revision -> written(key, revision));
        }
    }

    /** Responses to two clients may arrive in either order: the higher revision is the later one. */
    void written(ByteString key, long revision) {
        revisions.merge(key, revision, Math::max);
    }
}
