package dev.paxoskv.node.faults;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.Compare;
import dev.paxoskv.etcd.DeleteRangeRequest;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.etcd.TxnResponse;
import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.GrpcClient;
import dev.paxoskv.node.cluster.Member;

/** Requests over etcd's gRPC API. */
final class GrpcStore implements StoreClient {

    @Override
    public Answer<Result> get(Member node, String key, boolean stale) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setSerializable(stale)
                .build();
        return node.grpc().call(() -> read(node.grpc().stub().range(request)));
    }

    private static Result read(RangeResponse response) {
        long revision = response.getHeader().getRevision();
        if (response.getKvsCount() == 0) {
            return new Result(revision, true, null, 0);
        }
        KeyValue found = response.getKvs(0);
        return new Result(revision, true, found.getValue().toStringUtf8(), found.getModRevision());
    }

    @Override
    public Answer<Result> put(Member node, String key, String value) {
        var request = GrpcClient.putRequest(key, ByteString.copyFromUtf8(value));
        return node.grpc()
                .call(() -> Result.written(
                        node.grpc().stub().put(request).getHeader().getRevision(), true));
    }

    @Override
    public Answer<Result> delete(Member node, String key) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .build();
        return node.grpc()
                .call(() -> Result.written(
                        node.grpc().stub().deleteRange(request).getHeader().getRevision(), true));
    }

    @Override
    public Answer<Result> swap(Member node, String key, Result read, String value) {
        Compare unchanged = Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(read.modRevision())
                .build();
        return transact(
                node,
                TxnRequest.newBuilder()
                        .addCompare(unchanged)
                        .addSuccess(put(key, value))
                        .build());
    }

    @Override
    public Answer<Result> putBoth(Member node, String first, String second, String value) {
        return transact(
                node,
                TxnRequest.newBuilder()
                        .addSuccess(put(first, value))
                        .addSuccess(put(second, value))
                        .build());
    }

    private static RequestOp put(String key, String value) {
        return RequestOp.newBuilder()
                .setRequestPut(GrpcClient.putRequest(key, ByteString.copyFromUtf8(value)))
                .build();
    }

    private static Answer<Result> transact(Member node, TxnRequest request) {
        return node.grpc().call(() -> {
            TxnResponse response = node.grpc().stub().txn(request);
            return Result.written(response.getHeader().getRevision(), response.getSucceeded());
        });
    }

    @Override
    public String toString() {
        return "gRPC";
    }
}
