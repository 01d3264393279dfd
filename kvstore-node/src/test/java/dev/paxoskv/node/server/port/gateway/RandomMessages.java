package dev.paxoskv.node.server.port.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.WatchGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Fills the messages of the gateway's methods with values from a fixed seed. */
final class RandomMessages {
    static final List<MethodDescriptor<?, ?>> METHODS = Stream.of(
                    KVGrpc.getServiceDescriptor(),
                    WatchGrpc.getServiceDescriptor(),
                    LeaseGrpc.getServiceDescriptor(),
                    LockGrpc.getServiceDescriptor(),
                    ElectionGrpc.getServiceDescriptor(),
                    ClusterGrpc.getServiceDescriptor(),
                    MaintenanceGrpc.getServiceDescriptor(),
                    AuthGrpc.getServiceDescriptor())
            .flatMap(service -> service.getMethods().stream())
            .toList();

    private final SplittableRandom random = new SplittableRandom(1);

    List<Message> of(Marshaller<?> type) {
        Message empty = (Message) Objects.requireNonNull(((PrototypeMarshaller<?>) type).getMessagePrototype());
        return Stream.generate(() -> fill(empty.newBuilderForType(), 5))
                .limit(10)
                .toList();
    }

    private Message fill(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            int count = depth == 0 ? 0 : random.nextInt(3);
            for (int i = 0; i < count && field.isRepeated(); i++) {
                message.addRepeatedField(field, value(message, field, depth));
            }
            if (count > 0 && !field.isRepeated()) {
                message.setField(field, value(message, field, depth));
            }
        }
        return message.build();
    }

    private Object value(Message.Builder parent, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> random.nextInt();
            case LONG -> oneOf(0L, 1L, -1L, Long.MIN_VALUE, Long.MAX_VALUE);
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> oneOf("", "name", "\"\\\n\0 <a&b='c'> é😀");
            case BYTE_STRING -> bytes((int) oneOf(0, 1, 2, 3, 20, 3072, 3073, 30_000));
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(4));
            case MESSAGE -> fill(parent.newBuilderForField(field), depth - 1);
        };
    }

    private Object oneOf(Object... values) {
        return values[random.nextInt(values.length)];
    }

    private ByteString bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
