package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.KeyValues;
import dev.paxoskv.node.server.service.Parts;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation.Bounds;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reads of ranges that have to wait: for a thread, or for their client. */
@Timeout(300)
class RangeReadsTest {
    private static final int VALUE_BYTES = 100_000;

    private static void fill(LocalKeyValueService store, int keys) {
        for (int i = 0; i < keys; i++) {
            store.write(Put.of(("k" + i).getBytes(UTF_8), new byte[VALUE_BYTES]))
                    .join();
        }
    }

    @Test
    void aBurstOfShortReadsWaitsForTheThreads() throws Exception {
        int calls = 512;
        CountDownLatch disk = new CountDownLatch(1);
        try (LocalEtcd etcd = new LocalEtcd(0);
                EtcdConnection connection = new EtcdConnection(etcd.port)) {
            fill(etcd.store, 3);
            etcd.store.beforeReads(() -> Uninterruptibles.awaitUninterruptibly(disk));
            RangeRequest prefix = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .setRangeEnd(ByteString.copyFromUtf8("l"))
                    .setKeysOnly(true)
                    .build();
            var kv = KVGrpc.newFutureStub(connection.channel());
            var reads = Stream.generate(() -> kv.range(prefix)).limit(calls).toList();
            while (etcd.store.reads().size() < calls) {
                Await.nextCheck();
            }
            connection.status(); // the server has queued the reads before
            disk.countDown();
            for (Future<RangeResponse> read : reads) {
                assertThat(read.get().getCount()).isEqualTo(3);
            }
        }
    }

    @Test
    void theIndexTellsHowManyKeysAReadExamines() {
        LocalKeyValueService store = new LocalKeyValueService();
        fill(store, 5);
        ReadView view = store.read(Consistency.STALE).join();
        Range all = Range.of(new byte[] {'k'}, new byte[] {'l'});
        assertThat(view.examinedKeys(all)).hasValue(5);
        assertThat(view.examinedKeys(all.withLimit(2)).orElseThrow()).isLessThanOrEqualTo(4);
        assertThat(view.examinedKeys(all.withLimit(2).withBounds(new Bounds(0, 0, 9, 0))))
                .hasValue(5);
        assertThat(view.examinedKeys(all.withRevision(2))).isEmpty();
        Txn twice = new Txn(List.of(), List.of(all, all), List.of());
        assertThat(view.examinedKeys(twice)).hasValue(10);
    }

    @Test
    void aStreamContinuesAfterALongPauseOfItsClient() throws IOException {
        LocalKeyValueService store = new LocalKeyValueService();
        fill(store, 40);
        Range all = Range.of(new byte[] {'k'}, new byte[] {'l'});
        List<Integer> sizes = new ArrayList<>();
        try (Parts<KeyValues.RangePart> parts = LocalServices.of(store).keyValues().stream(
                        new RequestContext(), all, Consistency.STALE, RangeEncoding.ENTRIES)
                .join()) {
            for (boolean last = false; !last; ) {
                KeyValues.RangePart part = parts.next().join().orElseThrow();
                last = part.last();
                part.reply().kvs().forEach(entry -> sizes.add(entry.value().length));
                RangeResponse.parseFrom(part.encoded())
                        .getKvsList()
                        .forEach(entry -> sizes.add(entry.getValue().size()));
                for (int minute = 0; minute < 2; minute++) {
                    store.write(new Compact(store.write(Put.of("k9".getBytes(UTF_8), new byte[1]))
                                    .join()
                                    .revision()))
                            .join();
                    store.compact();
                }
            }
        }
        assertThat(sizes).hasSize(40).containsOnly(VALUE_BYTES);
        store.watches().close();
    }
}
