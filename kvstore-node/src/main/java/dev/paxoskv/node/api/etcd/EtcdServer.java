package dev.paxoskv.node.api.etcd;

import dev.paxoskv.node.api.etcd.http.HttpPort;
import dev.paxoskv.node.api.etcd.http.WebPageGuard;
import dev.paxoskv.node.api.etcd.limits.CallLimits;
import dev.paxoskv.node.api.etcd.limits.ClientLimits;
import dev.paxoskv.node.api.etcd.limits.ConnectionLimit;
import dev.paxoskv.node.api.etcd.limits.CountedCalls;
import dev.paxoskv.node.api.etcd.limits.MalformedMessages;
import dev.paxoskv.node.api.limits.PortBudgets;
import dev.paxoskv.node.api.sites.KnownHosts;
import dev.paxoskv.node.network.Sockets;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.service.Services;
import dev.paxoskv.node.service.audit.AuditLog;
import dev.paxoskv.node.service.metrics.EtcdMetrics;
import dev.paxoskv.node.service.metrics.GrpcMetrics;
import dev.paxoskv.node.service.metrics.RequestMetrics;
import dev.paxoskv.node.tls.NodeTls;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC server for clients, with the API of etcd v3. Methods of unknown services return UNIMPLEMENTED. Like in etcd, the
 * same port serves HTTP/1.1: {@link HttpPort}. The port has its own event loops and limits, separate from those for peers
 * and REST.
 *
 * <p>A request is limited to 1.5 MiB of keys and values, and a message to 2 MiB. {@link ClientLimits} has the other limits.
 * Clients may send a ping every 5 s, even without active calls.
 *
 * <p>Call {@link #start} once, and {@link #stop} at the end, before the store stops. {@link #prepare} is optional.
 * Thread-safe.
 */
public final class EtcdServer {

    private static final int EVENT_LOOP_THREADS = 2;
    private static final int MAX_MESSAGE_BYTES = 2 << 20;

    private static final long KEEPALIVE_SECONDS = 5;

    private final Services services;
    private final RequestMetrics metrics;
    private final EtcdMetrics etcdMetrics;
    private final NodeTls tls;
    private final ClientLimits limits;
    private final AuditLog audit;
    private final KnownHosts hosts;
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

    EtcdServer(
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
    }

    /**
     * Creates what {@link #start} needs for the same address. In a new process this takes long, because it loads many classes.
     * So a thread can do it while the node opens its data.
     */
    public synchronized void prepare(String host, int port) {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (prepared == null && running == null && !stopped && !address.isUnresolved()) {
            prepared = new Running(address, this);
        }
    }

    /**
     * Starts to listen.
     *
     * @param host the address to listen on
     * @param port the port; 0 for any free port
     * @return the port
     * @throws IOException if it cannot listen; the message says where, why, and what to do
     */
    public synchronized int start(String host, int port) throws IOException {
        if (running != null) {
            throw new IllegalStateException("the client gRPC server has been started already");
        }
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new IOException("cannot listen for gRPC clients on " + host + ":" + port
                    + ": there is no such host; configure an address of this machine, or 0.0.0.0 for all of them");
        }
        Running started = prepared == null ? new Running(address, this) : prepared;
        prepared = null;
        try {
            started.server.start();
        } catch (IOException e) {
            started.end();
            throw new IOException(
                    "cannot listen for gRPC clients on " + host + ":" + port + ": " + reason(e)
                            + "; stop what uses that port, or give this node another client gRPC port",
                    e);
        }
        running = started;
        return started.server.getPort();
    }

    /** Whether {@link #prepare} has succeeded, and the server was neither started nor stopped. */
    public synchronized boolean isPrepared() {
        return prepared != null;
    }

    /** Like {@link #start}, but does nothing after a stop. */
    public synchronized void startIfPrepared(String host, int port) throws IOException {
        if (isPrepared()) {
            start(host, port);
        }
    }

    /** The services with their limits, and the tracers that these need, so that another port can share them. */
    public record Served(List<ServerServiceDefinition> services, ServerStreamTracer.Factory tracers) {}

    /** Returns what the prepared or started server serves. */
    public synchronized Served served() {
        return Objects.requireNonNull(running == null ? prepared : running, "the client gRPC server is not running")
                .served;
    }

    /** Accepts no more connections, and tells all clients to use another node for their next calls. Active calls continue. */
    public synchronized void drain() {
        if (running != null) {
            running.drain();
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

    private List<ServerServiceDefinition> adapters(EventLoops loops, EventLoopGroup timer) {
        Calls calls = new Calls(services, loops, metrics);
        ServerInterceptor callers = new Callers(services.logins());
        ServerInterceptor audited = new AuditedCalls(services.logins());
        return Stream.of(
                        new KvService(calls).definition(),
                        new WatchService(calls, timer, limits.watchersOfConnection()).definition(),
                        new LeaseService(calls).bindService(),
                        new LockService(calls).bindService(),
                        new ElectionService(calls).bindService(),
                        new ClusterService(calls, tls.scheme()).bindService(),
                        new MaintenanceService(calls).bindService(),
                        new AuthService(calls).bindService())
                .map(each -> ServerInterceptors.intercept(each, callers, tls.clientGuard(), audited))
                .toList();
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

    private static String reason(IOException failure) {
        Throwable cause = failure.getCause();
        return String.valueOf(cause == null ? failure.getMessage() : cause.getMessage());
    }

    /** A running server and its threads. */
    private static final class Running {

        private final EventLoopGroup acceptor = Sockets.eventLoops(1, "etcd-accept");
        private final EventLoopGroup workers = Sockets.eventLoops(EVENT_LOOP_THREADS, "etcd-io");
        private final HealthService health;
        private final HttpPort http;
        private final Served served;
        private final Server server;

        Running(InetSocketAddress address, EtcdServer its) {
            ClientLimits limits = its.limits;
            PortBudgets budgets = new PortBudgets(
                    limits.connections(), limits.calls(), limits.lastingCallsOfConnection(), limits.memory());
            budgets.report(its.metrics, "grpc");
            CallLimits callLimits = new CallLimits(budgets, its.tls);
            EventLoops loops = new EventLoops(workers);
            health = new HealthService(its.services::status, loops, workers);
            List<ServerServiceDefinition> services = Stream.concat(
                            its.adapters(loops, workers).stream(), Stream.of(health.bindService()))
                    .map(service -> ServerInterceptors.intercept(service, callLimits))
                    .toList();
            GrpcMetrics calls = its.etcdMetrics.calls();
            http = new HttpPort(
                    new WebPageGuard(its.hosts, its.audit),
                    services.stream()
                            .map(service -> CountedCalls.of(service, calls))
                            .toList(),
                    its.services::status,
                    its::exposition,
                    its.services.workers(),
                    limits.callsOfConnection(),
                    limits.memory());
            NettyServerBuilder builder = its.tls
                    .secure(http.protocols(), HttpPort.PROTOCOLS)
                    .serve(NettyServerBuilder.forAddress(address))
                    .channelFactory(() -> port(budgets))
                    .bossEventLoopGroup(acceptor)
                    .workerEventLoopGroup(workers)
                    .directExecutor()
                    .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                    .maxInboundMetadataSize(HttpPort.MAX_HEADER_BYTES)
                    .maxConcurrentCallsPerConnection(limits.callsOfConnection())
                    .maxRstFramesPerWindow(
                            limits.resets(), (int) limits.resetWindow().toSeconds())
                    .addStreamTracerFactory(callLimits)
                    .permitKeepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                    .permitKeepAliveWithoutCalls(true);
            served = new Served(
                    services.stream()
                            .map(service -> CountedCalls.of(MalformedMessages.rejectedBy(service), calls))
                            .toList(),
                    callLimits);
            server = builder.addServices(served.services()).build();
        }

        private static ServerChannel port(PortBudgets budgets) {
            ServerChannel port = Sockets.newPort();
            port.pipeline().addLast(new ConnectionLimit(budgets));
            return port;
        }

        void drain() {
            server.shutdown();
            http.drain();
            health.end();
        }

        void stop(Duration patience) {
            long end = System.nanoTime() + patience.toNanos();
            drain();
            try {
                if (!server.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                    server.shutdownNow();
                }
                http.stop(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
            } catch (InterruptedException e) {
                server.shutdownNow();
                Thread.currentThread().interrupt();
            }
            end();
        }

        private void end() {
            var _ = acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            var _ = workers.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
