package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Set;

/** A fuzz target for the JSON messages of etcd's gateway. */
public final class GatewayTargets {
    private static final String TXN = """
            {"compare": [{"key": "YQ==", "result": "EQUAL", "target": "VERSION", "version": "1"}],
             "success": [{"requestPut": {"key": "YQ==", "value": "Yg==", "prevKv": true}}],
             "failure": [{"requestRange": {"key": "YQ==", "limit": 7, "sort_order": 1}}]}""";

    private GatewayTargets() {}

    /** All targets. */
    public static List<FuzzTarget> all() {
        return List.of(new FuzzTarget(
                "JSON gateway",
                List.of(TXN.getBytes(UTF_8)),
                Set.of(StatusRuntimeException.class),
                body -> JsonRequests.parse(KVGrpc.getTxnMethod(), body, TestPorts.ELEMENTS)));
    }
}
