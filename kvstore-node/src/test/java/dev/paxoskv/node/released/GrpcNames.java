package dev.paxoskv.node.released;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Empty;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.lock.LockGrpc;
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
            ElectionGrpc.getServiceDescriptor());

    /** The generated descriptors may lack these methods. */
    private static final List<String> NEWER_METHODS = List.of(
            "etcdserverpb.KV/RangeStream",
            "etcdserverpb.Lease/LeaseLeases",
            "etcdserverpb.Cluster/MemberPromote",
            "etcdserverpb.Maintenance/Downgrade",
            "etcdserverpb.Auth/AuthStatus",
            "grpc.health.v1.Health/Check",
            "grpc.health.v1.Health/Watch");

    /** The messages and fields that they lack. The first release does not have this class. */
    private static final String NEWER_MESSAGES = "dev.paxoskv.etcd.Newer";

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
    static Set<String> all(int port, Duration silence) throws ReflectiveOperationException {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            return new GrpcNames(channel, silence).collect();
        } finally {
            channel.shutdownNow();
        }
    }

    private Set<String> collect() throws ReflectiveOperationException {
        if (isImplemented("etcdserverpb.KV/NoSuchMethod", PATIENCE)) {
            throw new IllegalStateException("the node does not reject an unknown method with UNIMPLEMENTED");
        }
        for (ServiceDescriptor service : SERVICES) {
            service.getMethods().forEach(this::addMethod);
        }
        NEWER_METHODS.stream()
                .filter(method -> isImplemented(method, silence))
                .forEach(method -> names.add("method " + method));
        addNewerMessages();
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

    private void addNewerMessages() throws ReflectiveOperationException {
        if (GrpcNames.class.getResource("/" + NEWER_MESSAGES.replace('.', '/') + ".class") != null) {
            FileDescriptor file = (FileDescriptor)
                    Class.forName(NEWER_MESSAGES).getMethod("getDescriptor").invoke(null);
            file.getMessageTypes().forEach(this::addFields);
        }
    }

    private void addFields(Descriptor message) {
        for (FieldDescriptor field : message.getFields()) {
            String type = field.getType().name().toLowerCase(Locale.ROOT);
            boolean isNew = names.add("field " + field.getFullName() + " " + field.getNumber() + " " + type);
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
