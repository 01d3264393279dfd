package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.SnapshotService;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.members.Membership;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The services of a node, which all its ports share. */
public final class Services implements AutoCloseable {
    private final Access access;
    private final Logins logins;
    private final KeyValues keyValues;
    private final Watching watching;
    private final Leases leases;
    private final ClientSessions sessions;
    private final Locks locks;
    private final Users users;
    private final Quotas quotas;
    private final Following following;
    private final Members members;
    private final Classes classes;
    private final Fencing fencing;
    private final Maintenance maintenance;
    private final PointsInTime pointsInTime;
    private final LogPages logPages;
    private final Reverts reverts;
    private final Histories histories;
    private final Overview overview;
    private final Decoding decoding;

    /** The parts of a node below the services. */
    public record Backend(
            ReplicatedStore store,
            SnapshotService snapshots,
            LogService log,
            ClusterAdmin cluster,
            NodeAdmin node,
            Watches watches,
            LeaseKeeper leases,
            Supplier<@Nullable UndoHistory> undo) {
        /** Creates the parts of a node without an undo history. */
        public Backend(
                ReplicatedStore store,
                SnapshotService snapshots,
                LogService log,
                ClusterAdmin cluster,
                NodeAdmin node,
                Watches watches,
                LeaseKeeper leases) {
            this(store, snapshots, log, cluster, node, watches, leases, () -> null);
        }
    }

    /** Creates the services of a replica with the default options. */
    public Services(Backend backend, Authenticator authenticator, NodeTls tls, AuditLog audit) {
        this(backend, new Turns(backend.store(), ReplicaOptions.defaults()), authenticator, tls, audit);
    }

    /** Creates the services. They start threads only when they need them. */
    public Services(Backend backend, Turns turns, Authenticator authenticator, NodeTls tls, AuditLog audit) {
        Membership membership = new Membership(backend.cluster(), backend.node());
        access = new Access(backend.store(), turns, Levels.of(membership), tls.protectsAdministration());
        logins = new Logins(backend.store(), authenticator, tls, audit);
        watching = new Watching(access, backend.watches());
        leases = new Leases(access, backend.leases());
        sessions = new ClientSessions(access);
        keyValues = new KeyValues(access, leases, sessions);
        locks = new Locks(access, leases, backend.watches());
        users = new Users(access, authenticator, tls.identifiesUsers());
        quotas = new Quotas(access);
        following = new Following(access);
        PastReads past = new PastReads(access, backend.undo());
        overview = new Overview(access, backend.cluster(), backend.watches(), past::reach);
        members = new Members(access, membership, past);
        classes = new Classes(access);
        fencing = new Fencing(access);
        pointsInTime = new PointsInTime(access, backend.log(), past);
        reverts = new Reverts(access, pointsInTime, past);
        histories = new Histories(access, pointsInTime, past);
        decoding = new Decoding(access);
        logPages = new LogPages(access, backend.log());
        maintenance = new Maintenance(access, backend.snapshots(), backend.node(), overview);
    }

    public Logins logins() {
        return logins;
    }

    public KeyValues keyValues() {
        return keyValues;
    }

    /** The largest request that the ports must accept. It does not change. */
    public RequestSize largestRequest() {
        return access.turns().largestRequest();
    }

    public PortMemory memory() {
        return access.turns().memory();
    }

    public Rejections rejections() {
        return access.turns().rejections();
    }

    public Watching watching() {
        return watching;
    }

    public Leases leases() {
        return leases;
    }

    public ClientSessions sessions() {
        return sessions;
    }

    public Locks locks() {
        return locks;
    }

    public Users users() {
        return users;
    }

    public Overview overview() {
        return overview;
    }

    /** Who the client is and what it may do. Needs no quorum. */
    public Rights rights(RequestContext request) {
        return Rights.of(access, request);
    }

    public Following following() {
        return following;
    }

    public Fencing fencing() {
        return fencing;
    }

    public Quotas quotas() {
        return quotas;
    }

    public Classes classes() {
        return classes;
    }

    public Members members() {
        return members;
    }

    public PointsInTime pointsInTime() {
        return pointsInTime;
    }

    public Reverts reverts() {
        return reverts;
    }

    public Histories histories() {
        return histories;
    }

    public Decoding decoding() {
        return decoding;
    }

    public LogPages logPages() {
        return logPages;
    }

    public Maintenance maintenance() {
        return maintenance;
    }

    /** The status for probes, and for the headers of answers and errors. Needs no login. */
    public NodeStatus status() {
        return access.node().status();
    }

    /** Whether the node serves no client, because it does not belong to its cluster. Very cheap. */
    public boolean isOut() {
        return access.node().exclusion() != null;
    }

    /** Whether the node is out, or has no data yet. A client that stays away then loses nothing, and saves detours. */
    public boolean hasNothingForClients() {
        return isOut() || access.node().isEmptyNewcomer();
    }

    /** Whether this node cannot make progress, while other members may. Cheap. */
    public boolean isObstructed() {
        return access.node().obstacle() != null;
    }

    /** Whether that has lasted for so long that its streams must end. */
    public boolean isStale() {
        return access.turns().isStale();
    }

    /** Runs other long work of a port on the threads for long reads. Rejects a task if the queue is full. */
    public Executor workers() {
        return access.reads();
    }

    /** Accepts no more long reads. */
    @Override
    public void close() {
        access.close();
        reverts.close();
        overview.close();
        decoding.close();
    }
}
