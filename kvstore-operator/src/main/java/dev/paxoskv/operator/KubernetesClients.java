package dev.paxoskv.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Provides the client of the API server. The library limits only the time until the headers of a response, so a body that
 * stalls would block a reconciliation forever.
 */
final class KubernetesClients {
    /** By default, the API server itself ends a request after this time. */
    private static final Duration BODY_LIMIT = Duration.ofMinutes(1);

    KubernetesClients() {}

    @Produces
    @Singleton
    static KubernetesClient client(KubernetesSerialization serialization, Config config) {
        return builder(BODY_LIMIT)
                .withKubernetesSerialization(serialization)
                .withConfig(config)
                .build();
    }

    static void close(@Disposes KubernetesClient client) {
        client.close();
    }

    static KubernetesClientBuilder builder(Duration bodyLimit) {
        return new KubernetesClientBuilder()
                .withHttpClientBuilderConsumer(
                        http -> http.addOrReplaceInterceptor("deadline", new BodyDeadline(bodyLimit)));
    }

    private record BodyDeadline(Duration limit) implements Interceptor {
        @Override
        public void after(
                HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            boolean isWatch = request instanceof StandardHttpRequest standard && standard.isForStreaming();
            if (!isWatch && response.body() instanceof AsyncBody body) {
                var _ = body.done()
                        .orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
                        .whenComplete((_, failure) -> {
                            if (failure instanceof TimeoutException) {
                                body.cancel();
                            }
                        });
            }
        }
    }
}
