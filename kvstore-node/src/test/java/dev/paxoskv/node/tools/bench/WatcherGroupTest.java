package dev.paxoskv.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatcherGroupTest {
    private final List<Consumer<WatchResponse>> streams = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"100, 100, 1", "101, 100, 2", "7, 1, 7"})
    void spreadsWatchersOverStreams(int watchers, int perStream, int expected) {
        new WatcherGroup(watchers, 1).open(List.of(new ConfirmingChannel()), perStream, 0);

        assertThat(streams).hasSize(expected);
    }

    @Test
    void countsOnlyMessagesWithEvents() {
        WatcherGroup group = new WatcherGroup(1, 1);
        group.open(List.of(new ConfirmingChannel()), 1, 0);
        send(1);
        WatchTraffic warmUp = group.traffic();

        send(3);
        send(0);
        send(1);

        assertThat(warmUp).isEqualTo(new WatchTraffic(1, 1));
        assertThat(group.traffic().since(warmUp)).isEqualTo(new WatchTraffic(2, 4));
    }

    private void send(int events) {
        WatchResponse.Builder response = WatchResponse.newBuilder();
        for (int i = 0; i < events; i++) {
            response.addEventsBuilder().getKvBuilder().setKey(WatcherGroup.key(0));
        }
        streams.getFirst().accept(response.build());
    }

    /** Confirms each watcher at once. */
    private final class ConfirmingChannel extends Channel {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    streams.add(response -> listener.onMessage(
                            method.parseResponse(response.toByteString().newInput())));
                }

                @Override
                public void sendMessage(Q message) {
                    streams.getLast()
                            .accept(WatchResponse.newBuilder().setCreated(true).build());
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}
            };
        }

        @Override
        public String authority() {
            return "localhost";
        }
    }
}
