package dev.paxoskv.node.server.port;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.admission.GrpcDoor;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.api.etcd.ElementLimits;
import dev.paxoskv.node.server.api.etcd.EtcdApi;
import dev.paxoskv.node.server.port.gateway.HttpLimits;
import dev.paxoskv.node.server.port.gateway.HttpPort;
import dev.paxoskv.node.server.port.gateway.Probes;
import dev.paxoskv.node.server.port.gateway.RestRelay;
import dev.paxoskv.node.server.port.gateway.WebPageGuard;
import dev.paxoskv.node.server.port.grpc.AbortDrain;
import dev.paxoskv.node.server.port.grpc.CallLimits;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.port.grpc.CountedCalls;
import dev.paxoskv.node.server.port.grpc.Detours;
import dev.paxoskv.node.server.port.grpc.Dismissal;
import dev.paxoskv.node.server.port.grpc.GrpcGate;
import dev.paxoskv.node.server.port.grpc.LeaderRequirement;
import dev.paxoskv.node.server.port.grpc.ParsedRequests;
import dev.paxoskv.node.server.port.grpc.PiecewiseCall;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.metrics.EtcdMetrics;
import dev.paxoskv.node.server.service.metrics.GrpcMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC server for clients, with the API of etcd v3. Methods of unknown services return UNIMPLEMENTED. Like in etcd, the
 * same ports serve other requests: {@link HttpPort}. They share event loops and limits, separate from those for peers
 * and REST.
 *
 * <p>{@link ClientLimits} has the limits.
 * Clients may send pings even without active calls.
 *
 * <p>Start it once, and call {@link #stop} at the end, before the store stops.
 * Thread-safe.
 */
public final class EtcdServer {

    private static final int EVENT_LOOP_THREADS = 2;

    /** HTTP/1.1 can announce the end of a connection only in a response. Without that, the client's next request may fail. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    // The ports for metrics have small limits of their own, so that clients and probes cannot crowd each other out.
    private static final int METRICS_CONNECTIONS = 1000;
    private static final int METRICS_STREAMS = 16;
    private static final int METRICS_BYTES = 4 << 20;

    /**
     * The sockets of the server.
     *
     * @param clients for all requests
     * @param httpClients for all requests but gRPC
     * @param metrics only for metrics and probes
     * @param serveRest whether the sockets for clients serve REST too, because the node has only etcd's ports
     * @param serveGateway whether the ports for clients serve etcd's JSON gateway
     */
    public record Ports(
            List<Listener> clients,
            List<Listener> httpClients,
            List<Listener> metrics,
            boolean serveRest,
            boolean serveGateway) {}

    private final Services services;
    private final RequestMetrics metrics;
    private final EtcdMetrics etcdMetrics;
    private final NodeTls tls;
    private final ClientLimits limits;
    private final AuditLog audit;
    private final KnownHosts hosts;
    private final GrpcDoor door;
    private final Dismissal dismissal;
    private final AbortDrain abortDrain;
    private @Nullable Running prepared;
    private @Nullable Running running;
    private boolean stopped;

    /**
     * Creates a server that is not listening.
     *
     * @param services what the calls are passed to
     * @param metrics counts the requests
     * @param etcdMetrics counts the calls under etcd's names
     * @param tls secures the port; client certificates are optional
     * @param audit records the rejected requests of foreign web pages
     * @param hosts the host names that HTTP clients may use for this node
     */
    public EtcdServer(
            Services services,
            RequestMetrics metrics,
            EtcdMetrics etcdMetrics,
            NodeTls tls,
            AuditLog audit,
            KnownHosts hosts) {
        this(services, metrics, etcdMetrics, tls, audit, hosts, ClientLimits.ofNode());
    }

    /** The same with other limits. */
    public EtcdServer(
            Services services,
            RequestMetrics metrics,
            EtcdMetrics etcdMetrics,
            NodeTls tls,
            AuditLog audit,
            KnownHosts hosts,
            ClientLimits limits) {
        this.limits = limits;
        this.services = services;
        this.metrics = metrics;
        this.etcdMetrics = etcdMetrics;
        this.tls = tls;
        this.audit = audit;
        this.hosts = hosts;
        abortDrain = new AbortDrain(services.following()::abortedAttempts);
        door = new GrpcDoor(services::hasNothingForClients, abortDrain::accepted);
        dismissal = new Dismissal(services::isOut);
    }

    /**
     * Creates the server for these ports. In a new process this takes long, because it loads many classes.
     * So a thread can do it while the node opens its data.
     */
    public synchronized void prepare(Ports ports) {
        if (prepared == null && running == null && !stopped) {
            prepared = new Running(ports, this);
        }
    }

    /** Opens the ports for metrics of a prepared server. Probes must be answered while the node still loads its data. */
    public synchronized void startMetrics() throws IOException {
        for (ClientPort port : Objects.requireNonNull(prepared).metricsPorts) {
            port.open("metrics");
        }
    }

    /** Starts to listen for clients on one port, 0 for any free one, and returns that port. */
    public synchronized int start(String host, int port) throws IOException {
        if (running != null) {
            throw new IllegalStateException("the client gRPC server has been started already");
        }
        Listener only = new Listener(host, port, Listener.Security.TLS);
        Running started = new Running(new Ports(List.of(only), List.of(), List.of(), false, true), this);
        open(started);
        return started.clientPorts.getFirst().server().getPort();
    }

    /**
     * Opens the ports for clients. Does nothing after a stop.
     *
     * @throws IOException if it cannot listen; the message says where, why, and what to do
     */
    public synchronized void startIfPrepared() throws IOException {
        if (prepared != null) {
            open(prepared);
        }
    }

    public synchronized boolean isListening() {
        return running != null;
    }

    private void open(Running started) throws IOException {
        prepared = null;
        try {
            for (ClientPort port : started.clientPorts) {
                port.open("client gRPC");
            }
        } catch (IOException e) {
            started.end();
            throw e;
        }
        running = started;
    }

    /** The services with their limits, and the tracers that these need, so that another port can share them. */
    public record Served(List<ServerServiceDefinition> services, ServerStreamTracer.Factory tracers) {}

    /** Returns what the prepared or started server serves. */
    public synchronized Served served() {
        return Objects.requireNonNull(running == null ? prepared : running, "the client gRPC server is not running")
                .served;
    }

    /** Must see the connections of each other port that serves gRPC. */
    public GrpcDoor door() {
        return door;
    }

    /** Sends the gRPC clients of all ports to other members, because this node is out. */
    public void dismissClients() {
        door.clear();
        dismissal.endStreams();
    }

    /** Accepts no more connections, and tells all clients to use another node for their next calls. Active calls continue. */
    public void drain() {
        drain(LINGER);
    }

    /** The same with another time for which an idle connection with HTTP/1.1 stays open. */
    public synchronized void drain(Duration linger) {
        if (running != null) {
            running.drain(linger);
        }
    }

    /**
     * Accepts no more calls, and returns when the active ones have ended or the time is over. Does nothing if the server is
     * not running.
     */
    public synchronized void stop(Duration patience) {
        stopped = true;
        Running unused = prepared;
        prepared = null;
        if (unused != null) {
            unused.end();
        }
        Running ending = running;
        running = null;
        if (ending != null) {
            ending.stop(patience);
        }
    }

    /** Returns the metrics of PaxosKV and those with etcd's names; empty while the node starts. */
    private Optional<String> exposition() {
        NodeStatus status = services.status();
        boolean hasLeader = !status.leader().equals(Ballot.ZERO);
        EtcdMetrics.State state = new EtcdMetrics.State(
                hasLeader,
                hasLeader && status.leader().member().equals(status.member()),
                status.space().usedBytes(),
                status.space().quotaBytes(),
                metrics.failedWrites());
        return metrics.exposition().map(own -> own + etcdMetrics.exposition(state));
    }

    /** A running server and its threads. */
    private static final class Running {

        private final EventLoopGroup acceptor = Sockets.eventLoops(1, "etcd-accept");
        private final EventLoopGroup workers = Sockets.eventLoops(EVENT_LOOP_THREADS, "etcd-io");
        private final EtcdApi api;
        private final HttpPort http;
        private final Served served;
        private final List<ClientPort> clientPorts = new ArrayList<>();
        private final List<ClientPort> metricsPorts = new ArrayList<>();

        Running(Ports ports, EtcdServer its) {
            ClientLimits limits = its.limits;
            PortBudgets budgets = new PortBudgets(
                    limits.connections(), limits.calls(), limits.lastingCallsOfConnection(), limits.memory());
            budgets.report(its.metrics::budget, "grpc");
            its.services.memory().add("gRPC", limits.memory());
            CallLimits callLimits = new CallLimits(budgets, its.tls);
            LeaderRequirement leader = new LeaderRequirement(
                    () -> !its.services.status().leader().equals(Ballot.ZERO), its.services::isStale, workers);
            Detours detours = new Detours(its.services::isObstructed, its.services::isStale, workers);
            GrpcGate gate = new GrpcGate(
                    callLimits, leader, its.dismissal, detours, its.abortDrain, its.tls, its.services.logins());
            api = new EtcdApi(its.services, its.metrics, workers);
            List<ServerServiceDefinition> services = Stream.concat(
                            api.services(its.tls, limits.watchersOfConnection(), ports.serveRest()).stream()
                                    .map(service -> gate.guard(service, Gate.Check.LOGIN)),
                            Stream.of(gate.guard(api.health(), Gate.Check.STANDING)))
                    .toList();
            GrpcMetrics calls = its.etcdMetrics.calls();
            WebPageGuard guard = new WebPageGuard(its.hosts, its.audit);
            Probes probes = new Probes(
                    its.services::status, its.services.maintenance()::probe, its::exposition, its.services.workers());
            ElementLimits elements = ElementLimits.of(
                    its.services.largestRequest(), MemoryPlan.ofProcess().requestElements());
            http = new HttpPort(
                    guard,
                    services.stream()
                            .filter(_ -> ports.serveGateway())
                            .map(service -> CountedCalls.of(service, calls))
                            .toList(),
                    ports.serveRest() ? new RestRelay(its.tls, limits.memory()) : null,
                    probes,
                    new HttpLimits(
                            budgets,
                            limits.callsOfConnection(),
                            its.services.largestRequest().jsonBytes(),
                            elements));
            served = new Served(
                    services.stream()
                            .map(service -> ParsedRequests.of(CountedCalls.of(service, calls), elements))
                            .toList(),
                    callLimits);
            HttpPort metrics = new HttpPort(guard, List.of(), null, probes, metricsLimits());
            ports.clients().forEach(each -> clientPorts.add(port(each, http, served.services(), its)));
            ports.httpClients().forEach(each -> clientPorts.add(port(each, http, List.of(), its)));
            ports.metrics().forEach(each -> metricsPorts.add(port(each, metrics, List.of(), its)));
        }

        private ClientPort port(Listener listener, HttpPort other, List<ServerServiceDefinition> grpc, EtcdServer its) {
            Gate gate = new Gate(other.limits().budgets(), its.services.rejections());
            Server server = ClientPort.builder(listener, other, its.tls, its.limits, gate, its.door)
                    .bossEventLoopGroup(acceptor)
                    .workerEventLoopGroup(workers)
                    .maxInboundMessageSize(its.services.largestRequest().messageBytes())
                    .addStreamTracerFactory(served.tracers())
                    .addServices(grpc.stream().map(PiecewiseCall::enableIn).toList())
                    .build();
            return new ClientPort(listener, server);
        }

        private static HttpLimits metricsLimits() {
            MemoryLimits memory = new MemoryLimits(
                    () -> METRICS_BYTES,
                    MemoryLimits.ARRIVAL,
                    new UnreadAnswers(() -> METRICS_BYTES, System::nanoTime));
            return new HttpLimits(
                    new PortBudgets(METRICS_CONNECTIONS, METRICS_CONNECTIONS, 0, memory),
                    METRICS_STREAMS,
                    0,
                    new ElementLimits(0, 0));
        }

        void drain(Duration linger) {
            clientPorts.forEach(port -> port.server().shutdown());
            http.drain(linger);
            api.drain();
        }

        void stop(Duration patience) {
            long end = System.nanoTime() + patience.toNanos();
            drain(Duration.ZERO);
            try {
                for (ClientPort port : clientPorts) {
                    port.server().awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                }
                http.stop(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            end();
        }

        private void end() {
            clientPorts.forEach(port -> port.server().shutdownNow());
            metricsPorts.forEach(port -> port.server().shutdownNow());
            var _ = acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            var _ = workers.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
