package dev.paxoskv.node.server.api.decisions;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.HealthGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.etcd.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/** etcd's API over gRPC. */
record GrpcDoor(ManagedChannel channel) implements Door {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public boolean serves(Row row) {
        return !row.etcd().method().equals(Row.NONE);
    }

    @Override
    public Answer send(Row row, String authorization) throws IOException, InterruptedException {
        MethodDescriptor<Message, Message> method = method(row.etcd().method());
        Message prototype = ((PrototypeMarshaller<Message>) method.getRequestMarshaller()).getMessagePrototype();
        Message.Builder request = Objects.requireNonNull(prototype).newBuilderForType();
        JsonFormat.parser().merge(row.etcd().json(), request);
        Metadata headers = new Metadata();
        if (!authorization.isEmpty()) {
            headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), authorization);
        }
        Received received = new Received();
        ClientCall<Message, Message> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(received, headers);
        try {
            call.request(Integer.MAX_VALUE);
            call.sendMessage(request.build());
            boolean single = method.getType().clientSendsOneMessage();
            if (single) {
                call.halfClose();
            }
            return decision(row, received, single && !row.etcd().isEndless());
        } finally {
            call.cancel("the test has its answer", null);
        }
    }

    /** An error may follow the first message, so this waits for the end of a call that has one. */
    private static Answer decision(Row row, Received received, boolean ends) throws IOException, InterruptedException {
        Optional<Answer> answer = Optional.empty();
        while (answer.isEmpty() || ends) {
            Object next = received.events.take();
            if (next instanceof Status end) {
                return end.isOk()
                        ? answer.orElseGet(() -> new Answer("no_answer"))
                        : EtcdAnswers.ofError(withoutDetails(row, String.valueOf(end.getDescription())));
            }
            if (answer.isEmpty()) {
                String json = JsonFormat.printer().preservingProtoFieldNames().print((Message) next);
                answer = EtcdAnswers.of(row, JSON.readTree(json));
            }
        }
        return answer.get();
    }

    /** Only the services that etcd lacks may add the missing permission to its text. */
    private static String withoutDetails(Row row, String error) {
        boolean isOwn = method(row.etcd().method()).getFullMethodName().startsWith("paxoskv.");
        return isOwn
                ? error.replaceFirst("(permission denied): the user \"\\w+\" has no permission to .+", "$1")
                : error;
    }

    /** The messages of a call, and then its status. */
    private static final class Received extends ClientCall.Listener<Message> {
        private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

        @Override
        public void onMessage(Message message) {
            events.add(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            events.add(status);
        }
    }

    @SuppressWarnings("unchecked") // all requests and answers are messages
    private static MethodDescriptor<Message, Message> method(String name) {
        return (MethodDescriptor<Message, Message>) Stream.of(
                        KVGrpc.getServiceDescriptor(),
                        WatchGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        LockGrpc.getServiceDescriptor(),
                        FollowGrpc.getServiceDescriptor(),
                        SessionsGrpc.getServiceDescriptor(),
                        ElectionGrpc.getServiceDescriptor(),
                        HealthGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getFullMethodName().endsWith("." + name))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
