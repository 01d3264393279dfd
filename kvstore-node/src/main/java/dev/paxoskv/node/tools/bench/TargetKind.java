package dev.paxoskv.node.tools.bench;

import java.util.Locale;

/** The measured interface. */
public enum TargetKind {
    /** etcd v3 over gRPC: the client port of PaxosKV or etcd. */
    ETCD,
    /** PaxosKV's REST v1. */
    REST,
    /** etcd's JSON gateway. */
    ETCD_JSON;

    public String defaultEndpoint() {
        return switch (this) {
            case ETCD -> "localhost:5000";
            case REST -> "localhost:4000";
            case ETCD_JSON -> "localhost:2379";
        };
    }

    BenchTarget open(BenchPlan plan) {
        return switch (this) {
            case ETCD -> new EtcdTarget(plan);
            case REST -> new HttpTarget(plan, new RestDialect());
            case ETCD_JSON -> new HttpTarget(plan, new EtcdJsonDialect());
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
