package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.paxoskv.etcd.AuthProto;
import dev.paxoskv.etcd.ClusterProto;
import dev.paxoskv.etcd.ElectionProto;
import dev.paxoskv.etcd.HealthProto;
import dev.paxoskv.etcd.KvProto;
import dev.paxoskv.etcd.LeaseProto;
import dev.paxoskv.etcd.LockProto;
import dev.paxoskv.etcd.MaintenanceProto;
import dev.paxoskv.etcd.WatchProto;
import dev.paxoskv.node.cluster.TestCluster;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Calls methods of etcd's API by name, and notes for each step which fields of the response are neither empty nor zero. A path
 * such as {@code kvs[some].lease} means that some element has the field, and {@code kvs[all].lease} that each one has it.
 */
final class FieldRecorder {
    static final List<MethodDescriptor> METHODS = Stream.of(
                    KvProto.getDescriptor(),
                    WatchProto.getDescriptor(),
                    LeaseProto.getDescriptor(),
                    ClusterProto.getDescriptor(),
                    MaintenanceProto.getDescriptor(),
                    AuthProto.getDescriptor(),
                    LockProto.getDescriptor(),
                    ElectionProto.getDescriptor(),
                    HealthProto.getDescriptor())
            .map(FileDescriptor::getServices)
            .flatMap(List::stream)
            .flatMap(service -> service.getMethods().stream())
            .toList();

    /** The paths of each step, with the keys of its headers and trailers, and what its error has. */
    final Map<String, Set<String>> steps = new LinkedHashMap<>();

    /** The methods that have sent a response. */
    final Set<MethodDescriptor> answered = new HashSet<>();

    /** The fields that were set in any response. */
    final Set<FieldDescriptor> fields = new HashSet<>();

    private String token = "";

    /** Returns a name such as {@code KV.Put}. */
    static String name(MethodDescriptor method) {
        return method.getService().getName() + "." + method.getName();
    }

    /** Sends this token with all later calls; none if it is empty. */
    void logIn(String newToken) {
        token = newToken;
    }

    /** Starts a call with a request in the text format of protobuf. It ends at the latest with its connection. */
    Call open(EtcdConnection at, String name, String request) {
        MethodDescriptor method = METHODS.stream()
                .filter(each -> name(each).equals(name))
                .findFirst()
                .orElseThrow();
        return new Call(at, method).send(request);
    }

    private Set<String> paths(Message message) {
        Set<String> paths = new TreeSet<>();
        message.getUnknownFields().asMap().keySet().forEach(number -> paths.add("undeclared field " + number));
        message.getAllFields().forEach((field, value) -> {
            fields.add(field);
            paths.add(field.getName());
            if (value instanceof Message nested) {
                paths(nested).forEach(path -> paths.add(field.getName() + "." + path));
            } else if (value instanceof List<?> list && list.getFirst() instanceof Message) {
                List<Set<String>> elements =
                        list.stream().map(each -> paths((Message) each)).toList();
                elements.stream().flatMap(Set::stream).distinct().forEach(path -> {
                    paths.add(field.getName() + "[some]." + path);
                    if (elements.stream().allMatch(each -> each.contains(path))) {
                        paths.add(field.getName() + "[all]." + path);
                    }
                });
            }
        });
        return paths;
    }

    /** A call of any type. */
    final class Call extends ClientCall.Listener<Message> {
        private final MethodDescriptor method;
        private final ClientCall<Message, Message> call;
        private final BlockingQueue<Optional<Message>> responses = new LinkedBlockingQueue<>();
        private final Set<String> metadata = ConcurrentHashMap.newKeySet();
        private volatile Status status = Status.OK;

        private Call(EtcdConnection at, MethodDescriptor method) {
            this.method = method;
            call = at.channel()
                    .newCall(
                            io.grpc.MethodDescriptor.<Message, Message>newBuilder()
                                    .setType(MethodType.UNKNOWN)
                                    .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                                    .setRequestMarshaller(ProtoUtils.marshaller(
                                            DynamicMessage.getDefaultInstance(method.getInputType())))
                                    .setResponseMarshaller(ProtoUtils.marshaller(
                                            DynamicMessage.getDefaultInstance(method.getOutputType())))
                                    .build(),
                            CallOptions.DEFAULT.withDeadlineAfter(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS));
            Metadata headers = new Metadata();
            if (!token.isEmpty()) {
                headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
            }
            call.start(this, headers);
            call.request(Integer.MAX_VALUE);
        }

        Call send(String request) {
            DynamicMessage.Builder message = DynamicMessage.newBuilder(method.getInputType());
            try {
                TextFormat.merge(request, message);
            } catch (TextFormat.ParseException invalid) {
                throw new IllegalArgumentException(request, invalid);
            }
            call.sendMessage(message.build());
            if (!method.isClientStreaming()) {
                call.halfClose();
            }
            return this;
        }

        /** Returns the next response of a stream that stays open. */
        Message next() {
            return take().orElseThrow(() -> new AssertionError(name(method) + " has ended: " + status));
        }

        /** Returns all responses, when the call has ended. */
        List<Message> all() {
            List<Message> all = new ArrayList<>();
            for (Optional<Message> next = take(); next.isPresent(); next = take()) {
                all.add(next.orElseThrow());
            }
            return all;
        }

        /** The status of a call that has ended. */
        Status status() {
            return status;
        }

        private Optional<Message> take() {
            try {
                return responses.take(); // the deadline ends the call
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }

        /** Notes the next response of a stream that stays open. */
        Call noteNext(String situation) {
            note(situation, List.of(next()));
            return this;
        }

        /** Notes responses of this call as one step. */
        void note(String situation, List<Message> messages) {
            Set<String> paths = new TreeSet<>();
            for (Message message : messages) {
                answered.add(method);
                paths.addAll(paths(message));
            }
            metadata.forEach(key -> paths.add("metadata " + key));
            if (!Objects.toString(status.getDescription(), "").isEmpty()) {
                paths.add("text of the error " + status.getCode());
            }
            String step = (name(method) + " " + situation).strip();
            if (steps.put(step, paths) != null) {
                throw new IllegalArgumentException("two steps are named " + step);
            }
        }

        void cancel() {
            call.cancel("the test has what it needs", null);
        }

        @Override
        public void onHeaders(Metadata headers) {
            metadata.addAll(headers.keys());
        }

        @Override
        public void onMessage(Message message) {
            responses.add(Optional.of(message));
        }

        @Override
        public void onClose(Status end, Metadata trailers) {
            metadata.addAll(trailers.keys());
            status = end;
            responses.add(Optional.empty());
        }
    }
}
