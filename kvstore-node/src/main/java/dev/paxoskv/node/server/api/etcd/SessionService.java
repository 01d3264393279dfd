package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.LeaseGrantResponse;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.node.server.service.ClientSessions;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

/** The service {@code paxoskv.Sessions}, which etcd does not have. Its writes are those of {@code KV} under other names. */
final class SessionService {
    private final ClientSessions sessions;
    private final Headers headers;
    private final Calls.Kind opens;

    SessionService(Calls calls) {
        sessions = calls.services().sessions();
        headers = calls.headers();
        opens = calls.of("session_open");
    }

    ServerServiceDefinition definition(KvService keys) {
        return ServerServiceDefinition.builder(SessionsGrpc.SERVICE_NAME)
                .addMethod(SessionsGrpc.getOpenMethod(), ServerCalls.asyncUnaryCall(this::open))
                .addMethod(SessionsGrpc.getPutMethod(), ServerCalls.asyncUnaryCall(keys::put))
                .addMethod(SessionsGrpc.getDeleteRangeMethod(), ServerCalls.asyncUnaryCall(keys::deleteRange))
                .addMethod(SessionsGrpc.getTxnMethod(), ServerCalls.asyncUnaryCall(keys::txn))
                .build();
    }

    private void open(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
        opens.begin(observer)
                .answer(
                        context -> {
                            if (request.getID() != 0) {
                                throw EtcdErrors.invalid("the node chooses the id of a session; leave it out");
                            }
                            return sessions.open(context, request.getTTL());
                        },
                        lease -> LeaseGrantResponse.newBuilder()
                                .setHeader(headers.at(lease.revision()))
                                .setID(lease.id())
                                .setTTL(lease.ttl())
                                .build());
    }
}
