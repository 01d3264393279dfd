package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.grpc.stub.StreamObserver;

/** What all of etcd's services need to answer calls. Their methods run on an event loop, and never block it. */
record Calls(Services services, EventLoops loops, RequestMetrics metrics, Headers headers) {
    Calls(Services services, EventLoops loops, RequestMetrics metrics) {
        this(services, loops, metrics, new Headers(services::status));
    }

    /** The calls of an operation, as the metrics name it. */
    Kind of(String operation) {
        return new Kind(metrics.recorder("etcd", operation), loops, services.rejections());
    }

    record Kind(Recorder recorder, EventLoops loops, Rejections rejections) {
        <T> Call<T> begin(StreamObserver<T> observer) {
            return new Call<>(observer, recorder, loops.current(), rejections);
        }
    }
}
