package dev.paxoskv.node.server.api.rest;

import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.service.Services;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The HTTP endpoints of etcd for probes and monitoring tools. The gRPC port serves them too. */
@Singleton
@Path("/{probe:version|health|livez|readyz}")
public class EtcdHttpResource {
    private final Services services;

    EtcdHttpResource(Services services) {
        this.services = services;
    }

    /** Returns the version of the API, or the state of this node. */
    @GET
    public CompletionStage<Response> probe(
            @PathParam("probe") String name,
            @QueryParam("serializable") boolean local,
            @QueryParam("exclude") List<String> excluded) {
        // a load balancer must keep full nodes, so that clients can delete keys
        List<String> ignored = new ArrayList<>(excluded);
        ignored.add(EtcdProbe.NO_SPACE);
        String path = "/" + name;
        NodeStatus status = services.status();
        return EtcdProbe.of(path, local, ignored, status)
                .orElseThrow()
                .confirmed(path, ignored, status, services.maintenance()::probe)
                .thenApply(EtcdHttpResource::response);
    }

    private static Response response(EtcdProbe probe) {
        return Response.status(probe.good() ? Response.Status.OK : Response.Status.SERVICE_UNAVAILABLE)
                .type(probe.json() ? MediaType.APPLICATION_JSON : MediaType.TEXT_PLAIN)
                .entity(probe.body())
                .build();
    }
}
