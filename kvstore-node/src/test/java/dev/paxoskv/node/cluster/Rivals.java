package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Two processes that compete for one role. A thread keeps asking them, and not the store, whether they have it. */
final class Rivals implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** A process that has the role while its URL answers with 200, and with this text in the body. */
    record Rival(NodeProcess process, String url, String text) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String role;
    private final Rival first;
    private final Rival second;
    private volatile boolean closed;
    private volatile @Nullable Instant overlap;

    Rivals(String role, Rival first, Rival second) {
        this.role = role;
        this.first = first;
        this.second = second;
        Thread.ofPlatform().daemon().start(this::observe);
    }

    private void observe() {
        while (!closed) {
            // The third question rules out a handover between the other two.
            if (owns(first) && owns(second) && owns(first)) {
                overlap = Instant.now();
            }
            Await.pause(INTERVAL.toNanos());
        }
    }

    private boolean owns(Rival rival) {
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create(rival.url()))
                            .timeout(Duration.ofSeconds(2))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 && response.body().contains(rival.text());
        } catch (IOException _) {
            return false;
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    Rival awaitOwner() {
        Rival[] asked = {second};
        Await.until(() -> "there is a " + this, TestCluster.PATIENCE, () -> {
            asked[0] = other(asked[0]);
            return owns(asked[0]);
        });
        return asked[0];
    }

    /** Stops the owner, and waits until its rival has the role. */
    void handOver() {
        Rival owner = awaitOwner();
        ProcessHandle process = ProcessHandle.of(owner.process().pid()).orElseThrow();
        process.children().forEach(ProcessHandle::destroy); // unshare passes on no signal
        if (process.info().command().filter(name -> name.endsWith("/unshare")).isEmpty()) {
            process.destroy();
        }
        Move.await(other(owner).process(), "the rival becomes the " + role, () -> owns(other(owner)));
    }

    private Rival other(Rival rival) {
        return rival.equals(first) ? second : first;
    }

    void assertNeverTwoOwners() {
        assertThat(overlap).as(() -> "when both were the " + this).isNull();
    }

    @Override
    public String toString() {
        return role + ":\n" + first.process().output() + "\n" + second.process().output();
    }

    @Override
    public void close() {
        closed = true;
        http.shutdownNow();
    }
}
