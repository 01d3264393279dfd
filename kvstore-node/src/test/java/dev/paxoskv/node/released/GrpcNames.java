package dev.paxoskv.node.released;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Empty;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.HealthGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.etcd.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Lists the gRPC methods that a running node implements, and the fields of their messages with numbers and types. */
final class GrpcNames {
    private static final List<ServiceDescriptor> SERVICES = List.of(
            KVGrpc.getServiceDescriptor(),
            WatchGrpc.getServiceDescriptor(),
            LeaseGrpc.getServiceDescriptor(),
            ClusterGrpc.getServiceDescriptor(),
            MaintenanceGrpc.getServiceDescriptor(),
            AuthGrpc.getServiceDescriptor(),
            LockGrpc.getServiceDescriptor(),
            ElectionGrpc.getServiceDescriptor(),
            SessionsGrpc.getServiceDescriptor(),
            HealthGrpc.getServiceDescriptor());

    /** A release declared these fields in another way, with the same bytes on the network. */
    private static final Map<String, String> RELEASED_AS = Map.of(
            "field etcdserverpb.RangeStreamResponse.range_response 1 message",
                    "field etcdserverpb.RangeStreamResponse.range_response 1 bytes",
            "field authpb.UserAddOptions.no_password 1 bool", "field etcdserverpb.UserAddOptions.no_password 1 bool");

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ManagedChannel channel;
    private final Duration silence;
    private final Set<String> names = new TreeSet<>();

    private GrpcNames(ManagedChannel channel, Duration silence) {
        this.channel = channel;
        this.silence = silence;
    }

    /**
     * Calls each method with an empty request.
     *
     * @param silence a method that does not answer within this time counts as implemented, because some streams wait
     */
    static Set<String> all(int port, Duration silence) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            return new GrpcNames(channel, silence).collect();
        } finally {
            channel.shutdownNow();
        }
    }

    private Set<String> collect() {
        if (isImplemented("etcdserverpb.KV/NoSuchMethod", PATIENCE)) {
            throw new IllegalStateException("the node does not reject an unknown method with UNIMPLEMENTED");
        }
        for (ServiceDescriptor service : SERVICES) {
            service.getMethods().forEach(this::addMethod);
        }
        return names;
    }

    private void addMethod(MethodDescriptor<?, ?> method) {
        if (isImplemented(method.getFullMethodName(), silence)
                && method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema) {
            names.add("method " + method.getFullMethodName());
            addFields(schema.getMethodDescriptor().getInputType());
            addFields(schema.getMethodDescriptor().getOutputType());
        }
    }

    private void addFields(Descriptor message) {
        for (FieldDescriptor field : message.getFields()) {
            String type = field.getType().name().toLowerCase(Locale.ROOT);
            String name = "field " + field.getFullName() + " " + field.getNumber() + " " + type;
            boolean isNew = names.add(RELEASED_AS.getOrDefault(name, name));
            if (isNew && field.getType() == FieldDescriptor.Type.MESSAGE) {
                addFields(field.getMessageType());
            }
        }
    }

    private boolean isImplemented(String name, Duration wait) {
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.<Empty, Empty>newBuilder()
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(name)
                .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
                .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
                .build();
        try {
            boolean _ = ClientCalls.blockingServerStreamingCall(
                            channel, method, CallOptions.DEFAULT.withDeadlineAfter(wait), Empty.getDefaultInstance())
                    .hasNext();
            return true;
        } catch (StatusRuntimeException rejected) {
            return rejected.getStatus().getCode() != Status.Code.UNIMPLEMENTED;
        }
    }
}
