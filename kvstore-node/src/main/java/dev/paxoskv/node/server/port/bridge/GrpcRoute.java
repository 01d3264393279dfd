package dev.paxoskv.node.server.port.bridge;

import dev.paxoskv.node.platform.network.GrpcRequests;
import dev.paxoskv.node.server.admission.GrpcDoor;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.port.bridge.BridgedCall.Received;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.channel.socket.SocketChannel;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Decides which requests reach Quarkus' gRPC server, and gives it the services of the client port. */
@Singleton
final class GrpcRoute {
    /** After the guards of the port, and before the route of Quarkus. */
    private static final int ORDER = -1;

    private static final Context.Key<HttpServerRequest> REQUEST = Context.key("http-request");

    private final EtcdServer.Served served;
    private final boolean isEnabled;
    private final GrpcDoor door;

    GrpcRoute(
            EtcdServer server,
            @ConfigProperty(name = "grpc-on-http-port.enabled", defaultValue = "true") boolean isEnabled) {
        this.isEnabled = isEnabled;
        served = server.served();
        door = server.door();
    }

    void accepted(@Observes SocketChannel connection) {
        if (isEnabled && connection.isOpen()) {
            door.accepted(connection);
        }
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::admit);
    }

    private void admit(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        if (!GrpcRequests.claimsGrpc(request)) {
            routing.next();
        } else if (!GrpcRequests.isCall(request)) {
            reject(routing, 415, "this is not a gRPC call; web pages and gRPC-Web are not supported");
        } else if (!isEnabled) {
            reject(routing, 200, "gRPC is turned off on the HTTP port; use the client gRPC port");
        } else if (!Objects.requireNonNullElse(request.getHeader("grpc-encoding"), "identity")
                .equals("identity")) {
            // Vert.x would decompress a message without a limit
            reject(routing, 200, "the HTTP port accepts no compressed messages; use the client gRPC port");
        } else {
            Context.ROOT.withValue(REQUEST, request).run(routing::next);
        }
    }

    private static void reject(RoutingContext routing, int httpStatus, String message) {
        routing.request().resume();
        var _ = routing.response()
                .setStatusCode(httpStatus)
                .putHeader("content-type", "application/grpc")
                .putHeader("grpc-status", Integer.toString(Status.Code.UNIMPLEMENTED.value()))
                .putHeader("grpc-message", message)
                .end();
    }

    /** Returns a service in which each call is a {@link BridgedCall}. */
    ServerServiceDefinition service(String name) {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(name);
        served.services().stream()
                .filter(each -> each.getServiceDescriptor().getName().equals(name))
                .flatMap(each -> each.getMethods().stream())
                .forEach(method -> service.addMethod(bridged(method)));
        return service.build();
    }

    private <Q, A> ServerMethodDefinition<Received<Q>, A> bridged(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> descriptor = method.getMethodDescriptor();
        return ServerMethodDefinition.create(
                descriptor.toBuilder(
                                new Measured<>(descriptor.getRequestMarshaller()), descriptor.getResponseMarshaller())
                        .build(),
                (call, headers) -> new BridgedCall<>(
                                call,
                                descriptor,
                                Objects.requireNonNull(REQUEST.get(), "a call has skipped the route"),
                                served.tracers().newServerStreamTracer(descriptor.getFullMethodName(), headers))
                        .start(method.getServerCallHandler(), headers));
    }

    private record Measured<Q>(Marshaller<Q> original) implements Marshaller<Received<Q>> {
        @Override
        public InputStream stream(Received<Q> request) {
            return original.stream(request.message());
        }

        @Override
        public Received<Q> parse(InputStream bytes) {
            try {
                return new Received<>(bytes.available(), original.parse(bytes));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
