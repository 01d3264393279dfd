package dev.paxoskv.node.server.port.grpc;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.Compare;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.server.api.etcd.ElementLimits;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Set;

/** A fuzz target for the gRPC requests of clients. */
public final class GrpcTargets {
    private GrpcTargets() {}

    /** All targets. */
    public static List<FuzzTarget> all() {
        // long enough for the scan
        PutRequest.Builder put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[300]));
        TxnRequest.Builder inner = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setVersion(1))
                .addFailure(RequestOp.newBuilder().setRequestPut(put));
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                .build();
        RequestParser parser = new RequestParser(KVGrpc.getTxnMethod(), new ElementLimits(100, 100));
        return List.of(new FuzzTarget(
                "gRPC request",
                List.of(txn.toByteArray()),
                Set.of(),
                message -> parser.parse(new ByteArrayInputStream(message))));
    }
}
