package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Writes and watch requests on one stream, for an empty store. The answers to each step follow it as text, without the ids
 * of the server and the term. Unexpected answers to a step appear at a later step.
 */
final class WatchScript {
    private static final int WATCH_ID = 7;
    private static final int FRAGMENT = 8;
    private static final int LONGEST_SHOWN = 400;

    private final EtcdConnection connection;
    private final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final StreamObserver<WatchRequest> stream;
    private final List<String> transcript = new ArrayList<>();

    private WatchScript(EtcdConnection connection) {
        this.connection = connection;
        stream = WatchGrpc.newStub(connection.channel()).watch(new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse response) {
                received.add(text(response));
            }

            @Override
            public void onError(Throwable failure) {
                received.add(failure.toString());
            }

            @Override
            public void onCompleted() {
                received.add("completed");
            }
        });
    }

    private static String text(WatchResponse response) {
        WatchResponse.Builder anonymous = response.toBuilder();
        anonymous.getHeaderBuilder().clearClusterId().clearMemberId().clearRaftTerm();
        String text = anonymous.build().toString().replaceAll("\\s+", " ");
        return text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "... " + text.length();
    }

    /** Runs all steps, and returns them with their answers. */
    static List<String> run(EtcdConnection connection) {
        WatchScript script = new WatchScript(connection);
        script.idsAndErrors();
        script.eventsAndFilters();
        script.revisions();
        script.compaction();
        script.largeRevision();
        return script.transcript;
    }

    private void idsAndErrors() {
        step("create a", create("a"), 1);
        put("a", "1", 1); // revision 2
        step("create a again", create("a"), 1);
        put("a", "2", 2);
        step("cancel 1", cancel(1), 1);
        step("cancel 1 again", cancel(1), 0);
        step("create with id 7", withField(create("a"), WATCH_ID, 7), 1);
        step("create with id 7 again", withField(create("a"), WATCH_ID, 7), 1);
        step("cancel 7", cancel(7), 1);
        step("create with id 7 anew", withField(create("a"), WATCH_ID, 7), 1);
        step("create without id", create("a"), 1);
        step("create with id 3", withField(create("a"), WATCH_ID, 3), 1);
        step("create without id, 3 is taken", create("a"), 1);
        for (int id : new int[] {0, 2, 3, 4, 7}) {
            step("cancel " + id, cancel(id), 1);
        }
        step("create with a negative id", withField(create("a"), WATCH_ID, -5), 1);
        step("cancel -5", cancel(-5), 1);
        step("range b to a", create("b").setRangeEnd(bytes("a")), 1);
        step("range a to a", create("a").setRangeEnd(bytes("a")), 1);
        step("duplicate id and empty range", withField(create("b").setRangeEnd(bytes("a")), WATCH_ID, 7), 1);
        step("revision -1", create("a").setStartRevision(-1), 1);
        step("no request", WatchRequest.getDefaultInstance(), 0);
    }

    private void eventsAndFilters() {
        step(
                "create all keys from 2 with previous",
                create("").setRangeEnd(zero()).setStartRevision(2).setPrevKv(true),
                2);
        put("b", "1", 1); // revision 4
        put("b", "2", 1);
        delete("b", "", 1);
        delete("b", "", 0);
        txn(1);
        delete("", "\0", 1);
        step("cancel", cancel(5), 1);
        step("no puts", create("a").setRangeEnd(bytes("z")).addFilters(FilterType.NOPUT), 1);
        put("c", "1", 0);
        delete("c", "", 1);
        step("cancel", cancel(6), 1);
        step("no deletes", create("a").setRangeEnd(bytes("z")).addFilters(FilterType.NODELETE), 1);
        put("c", "2", 1);
        delete("c", "", 0);
        step("cancel", cancel(7), 1);
        step("nothing", create("a").addFilters(FilterType.NODELETE).addFilters(FilterType.NOPUT), 1);
        put("a", "3", 0);
        step("cancel", cancel(8), 1);
        step("empty key", create(""), 1);
        put("\0", "1", 1);
        step("cancel", cancel(9), 1);
        step("open end", create("x").setRangeEnd(zero()), 1);
        put("w", "1", 0);
        put("zz", "1", 1);
        step("cancel", cancel(10), 1);
    }

    private void revisions() {
        step("progress without watchers", progress(), 0);
        step("create", create("f"), 1);
        step("progress", progress(), 1);
        step("future revision", create("f").setStartRevision(21), 1);
        step("progress with a future revision", progress(), 0);
        put("f", "1", 1);
        put("f", "2", 1);
        put("f", "3", 1);
        put("f", "4", 1);
        put("f", "5", 2);
        step("progress", progress(), 1);
        step("cancel", cancel(11), 1);
        step("cancel", cancel(12), 1);
    }

    private void compaction() {
        put("p", "1", 0);
        put("p", "2", 0);
        delete("p", "", 0); // revision 24
        put("q", "1", 0);
        connection.kv().compact(CompactionRequest.newBuilder().setRevision(24).build());
        step("compacted revision", create("p").setStartRevision(23), 2);
        step("progress with a compacted watcher", progress(), 0);
        step("cancel it", cancel(13), 1);
        step(
                "the compacted revision itself",
                create("").setRangeEnd(zero()).setStartRevision(24).setPrevKv(true),
                2);
        step("cancel", cancel(14), 1);
    }

    private void largeRevision() {
        String megabyte = "x".repeat(1 << 20);
        put("l1", megabyte, 0);
        put("l2", megabyte, 0);
        put("l3", megabyte, 0);
        step("fragments", withField(create("l").setRangeEnd(bytes("m")).setPrevKv(true), FRAGMENT, 1), 1);
        delete("l", "m", 3);
        put("l1", "1", 1);
        step("cancel", cancel(15), 1);
    }

    private static WatchCreateRequest.Builder create(String key) {
        return WatchCreateRequest.newBuilder().setKey(bytes(key));
    }

    /** Sets a field that the message classes in use here do not know. */
    private static WatchCreateRequest.Builder withField(WatchCreateRequest.Builder create, int field, long value) {
        UnknownFieldSet.Field varint =
                UnknownFieldSet.Field.newBuilder().addVarint(value).build();
        return create.setUnknownFields(
                UnknownFieldSet.newBuilder().addField(field, varint).build());
    }

    private static WatchRequest cancel(long id) {
        return WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build();
    }

    private static WatchRequest progress() {
        return WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build();
    }

    private void step(String name, WatchCreateRequest.Builder create, int answers) {
        step(name, WatchRequest.newBuilder().setCreateRequest(create).build(), answers);
    }

    private void step(String name, WatchRequest request, int answers) {
        stream.onNext(request);
        await(name, answers);
    }

    private void put(String key, String value, int answers) {
        connection
                .kv()
                .put(PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(bytes(value))
                        .build());
        await("put " + key, answers);
    }

    private void delete(String key, String end, int answers) {
        connection
                .kv()
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(key.isEmpty() ? zero() : bytes(key))
                        .setRangeEnd(bytes(end))
                        .build());
        await("delete " + key, answers);
    }

    private void txn(int answers) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (String key : new String[] {"t3", "t1", "t2"}) {
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("1"))));
        }
        txn.addSuccess(RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("a"))));
        connection.kv().txn(txn.build());
        await("txn", answers);
    }

    /** Waits for the answers to a step, and sorts them, because the order between watchers is undefined. */
    private void await(String name, int answers) {
        List<String> texts = new ArrayList<>();
        try {
            while (texts.size() < answers) {
                String text = received.poll(120, TimeUnit.SECONDS);
                texts.add(text == null ? "nothing" : text);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        transcript.add(name);
        texts.stream().map(text -> "  " + text).sorted().forEach(transcript::add);
    }

    private static ByteString zero() {
        return ByteString.copyFrom(new byte[1]);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFrom(text, UTF_8);
    }
}
