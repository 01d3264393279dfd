package dev.paxoskv.node.server.port.bridge;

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
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.quarkus.grpc.GrpcService;

/** Quarkus serves one service for each bean class. */
final class ServiceBeans {
    private ServiceBeans() {}

    abstract static class Bean implements BindableService {
        private final ServerServiceDefinition service;

        Bean(ServerServiceDefinition service) {
            this.service = service;
        }

        @Override
        public ServerServiceDefinition bindService() {
            return service;
        }
    }

    @GrpcService
    static class Kv extends Bean {
        Kv(GrpcRoute route) {
            super(route.service(KVGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Watch extends Bean {
        Watch(GrpcRoute route) {
            super(route.service(WatchGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Lease extends Bean {
        Lease(GrpcRoute route) {
            super(route.service(LeaseGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Lock extends Bean {
        Lock(GrpcRoute route) {
            super(route.service(LockGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Election extends Bean {
        Election(GrpcRoute route) {
            super(route.service(ElectionGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Cluster extends Bean {
        Cluster(GrpcRoute route) {
            super(route.service(ClusterGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Maintenance extends Bean {
        Maintenance(GrpcRoute route) {
            super(route.service(MaintenanceGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Auth extends Bean {
        Auth(GrpcRoute route) {
            super(route.service(AuthGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Health extends Bean {
        Health(GrpcRoute route) {
            super(route.service(HealthGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Follow extends Bean {
        Follow(GrpcRoute route) {
            super(route.service(FollowGrpc.SERVICE_NAME));
        }
    }

    @GrpcService
    static class Sessions extends Bean {
        Sessions(GrpcRoute route) {
            super(route.service(SessionsGrpc.SERVICE_NAME));
        }
    }
}
