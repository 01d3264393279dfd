package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.paxoskv.node.cluster.Await;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Requests about leases, locks and elections, for an empty store. Each answer follows its request as text. It omits the ids
 * of the server, the term and the remaining time.
 */
final class LeaseScript {
    private static final long FIRST = 0x21;
    private static final long SECOND = 0x22;
    private static final long THIRD = 0x23;

    private final EtcdConnection connection;
    private final List<String> transcript = new ArrayList<>();

    private LeaseScript(EtcdConnection connection) {
        this.connection = connection;
    }

    /** Sends all requests, and returns them with their answers. */
    static List<String> run(EtcdConnection connection) {
        LeaseScript script = new LeaseScript(connection);
        script.grants();
        script.keys();
        script.locks();
        script.elections();
        script.observers();
        return script.transcript;
    }

    private void grants() {
        for (long[] lease : new long[][] {
            {7, 60}, {7, 60}, {7, 9_000_000_001L}, {8, 0}, {9, -9}, {-5, 100}, {10, 9_000_000_000L}, {11, 1}
        }) {
            grant(lease[0], lease[1]);
        }
        for (long id : new long[] {7, 10, -5, 0, 999}) {
            timeToLive(id);
        }
        revoke(999);
        revoke(0);
        revoke(-5);
    }

    private void keys() {
        put("a", 7, false, false);
        put("b", 7, false, false);
        put("c", 7, false, false);
        put("d", 999, false, false);
        put("a", 0, true, false);
        put("b", 0, false, false);
        put("c", 7, true, false);
        put("c", 10, false, true);
        put("e", 999, false, true);
        put("e", 0, true, false);
        timeToLive(7);
        timeToLive(10);
        txn(7);
        txn(999);
        timeToLive(7);
        revoke(7);
        timeToLive(7);
        all();
    }

    private void locks() {
        grant(FIRST, 600);
        grant(SECOND, 600);
        grant(THIRD, 600);
        lock("m", 999);
        lock("", FIRST);
        lock("m", FIRST);
        lock("m", FIRST);
        CompletableFuture<String> next = waiting(() -> lockAnswer("m", SECOND), "m/22");
        delete("m/21");
        add("second lock", next.join());
        CompletableFuture<String> expired = waiting(() -> lockAnswer("m", THIRD), "m/23");
        revoke(THIRD);
        unlock("m/22");
        add("lock without lease", expired.join());
        unlock("m/22");
        unlock("");
        all();
    }

    private void elections() {
        leader();
        campaign(999, "none");
        campaign(FIRST, "one");
        campaign(FIRST, "one");
        campaign(FIRST, "uno");
        leader();
        LeaderKey first = key("e/21", leaderRevision(), FIRST);
        proclaim(first, "dos");
        CompletableFuture<String> next = waiting(() -> campaignAnswer(SECOND, "two"), "e/22");
        leader();
        resign(first);
        add("second campaign", next.join());
        resign(first);
        proclaim(first, "late");
        leader();
        add("proclaim nothing", answer(() -> election().proclaim(ProclaimRequest.getDefaultInstance())));
        add("resign nothing", answer(() -> election().resign(ResignRequest.getDefaultInstance())));
        revoke(SECOND);
        leader();
        all();
    }

    /** Each message is read before the next change of the leader, so its revision does not depend on timing. */
    private void observers() {
        grant(SECOND, 600);
        Iterator<LeaderResponse> early = observe("e");
        campaign(FIRST, "one");
        add("observe the first leader", answer(early::next));
        put("other", 0, false, false);
        Iterator<LeaderResponse> late = observe("e");
        add("observe an existing leader", answer(late::next));
        LeaderKey first = key("e/21", leaderRevision(), FIRST);
        proclaim(first, "uno");
        add("observe a new value", answer(early::next));
        add("observe a new value, second observer", answer(late::next));
        proclaim(first, "uno");
        add("observe the same value again", answer(early::next));
        CompletableFuture<String> next = waiting(() -> campaignAnswer(SECOND, "two"), "e/22");
        resign(first);
        add("second campaign", next.join());
        add("observe the successor", answer(early::next));
        revoke(SECOND);
        campaign(FIRST, "again");
        add("observe after a time without leader", answer(early::next));
        add("observe an empty name", answer(observe("")::next));
    }

    // requests

    /** The stream ends with the connection. */
    private Iterator<LeaderResponse> observe(String name) {
        return election()
                .withDeadlineAfter(5, TimeUnit.MINUTES)
                .observe(LeaderRequest.newBuilder().setName(bytes(name)).build());
    }

    private void grant(long id, long ttl) {
        add(
                "grant " + id + " " + ttl,
                answer(() -> leases().leaseGrant(LeaseGrantRequest.newBuilder()
                        .setID(id)
                        .setTTL(ttl)
                        .build())));
    }

    private void revoke(long id) {
        add(
                "revoke " + id,
                answer(() -> leases().leaseRevoke(
                                LeaseRevokeRequest.newBuilder().setID(id).build())));
    }

    private void timeToLive(long id) {
        add("time to live " + id, answer(() -> {
            var found =
                    leases()
                            .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                    .setID(id)
                                    .setKeys(true)
                                    .build())
                            .toBuilder();
            List<ByteString> keys = new ArrayList<>(found.getKeysList());
            keys.sort(ByteString.unsignedLexicographicalComparator()); // etcd's order is random
            found.clearKeys().addAllKeys(keys);
            return found.setTTL(Long.signum(found.getTTL())).build();
        }));
    }

    private void put(String key, long lease, boolean ignoreLease, boolean ignoreValue) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(ignoreValue ? ByteString.EMPTY : bytes("1"))
                .setLease(lease)
                .setIgnoreLease(ignoreLease)
                .setIgnoreValue(ignoreValue)
                .build();
        add("put " + key + " " + lease, connection.answer(put));
    }

    private void txn(long lease) {
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(bytes("t")).setLease(lease)))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("a"))))
                .build();
        add("txn " + lease, connection.answer(txn));
    }

    private void all() {
        add(
                "all",
                connection.answer(RangeRequest.newBuilder()
                        .setKey(bytes("\0"))
                        .setRangeEnd(bytes("\0"))
                        .build()));
    }

    private void delete(String key) {
        connection.answer(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build());
    }

    private void lock(String name, long lease) {
        add("lock " + name + " " + lease, lockAnswer(name, lease));
    }

    private String lockAnswer(String name, long lease) {
        return answer(() -> LockGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(120, TimeUnit.SECONDS)
                .lock(LockRequest.newBuilder()
                        .setName(bytes(name))
                        .setLease(lease)
                        .build()));
    }

    private void unlock(String key) {
        add(
                "unlock " + key,
                answer(() -> LockGrpc.newBlockingStub(connection.channel())
                        .unlock(UnlockRequest.newBuilder().setKey(bytes(key)).build())));
    }

    private void campaign(long lease, String value) {
        add("campaign " + lease + " " + value, campaignAnswer(lease, value));
    }

    private String campaignAnswer(long lease, String value) {
        return answer(() -> election()
                .campaign(CampaignRequest.newBuilder()
                        .setName(bytes("e"))
                        .setLease(lease)
                        .setValue(bytes(value))
                        .build()));
    }

    private void leader() {
        add(
                "leader",
                answer(() -> election()
                        .leader(LeaderRequest.newBuilder().setName(bytes("e")).build())));
    }

    private long leaderRevision() {
        return election()
                .leader(LeaderRequest.newBuilder().setName(bytes("e")).build())
                .getKv()
                .getCreateRevision();
    }

    private void proclaim(LeaderKey leader, String value) {
        add(
                "proclaim " + value,
                answer(() -> election()
                        .proclaim(ProclaimRequest.newBuilder()
                                .setLeader(leader)
                                .setValue(bytes(value))
                                .build())));
    }

    private void resign(LeaderKey leader) {
        add(
                "resign",
                answer(() -> election()
                        .resign(ResignRequest.newBuilder().setLeader(leader).build())));
    }

    private static LeaderKey key(String key, long revision, long lease) {
        return LeaderKey.newBuilder()
                .setName(bytes("e"))
                .setKey(bytes(key))
                .setRev(revision)
                .setLease(lease)
                .build();
    }

    /** Starts a request that waits, and returns when its key exists. */
    private CompletableFuture<String> waiting(Supplier<String> request, String key) {
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(request);
        RangeRequest range = RangeRequest.newBuilder().setKey(bytes(key)).build();
        while (connection.kv().range(range).getCount() == 0) {
            Await.nextCheck();
        }
        return answer;
    }

    private LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    private ElectionGrpc.ElectionBlockingStub election() {
        return ElectionGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    private static String answer(Supplier<Message> request) {
        try {
            Message answer = request.get();
            var field = answer.getDescriptorForType().findFieldByName("header");
            ResponseHeader header = ((ResponseHeader) answer.getField(field))
                    .toBuilder()
                            .clearClusterId()
                            .clearMemberId()
                            .clearRaftTerm()
                            .build();
            return answer.toBuilder().setField(field, header).build().toString();
        } catch (StatusRuntimeException rejected) {
            return rejected.getStatus().getCode() + ": " + rejected.getStatus().getDescription();
        }
    }

    private void add(String request, String answer) {
        transcript.add(request + " -> " + answer.replaceAll("\\s+", " "));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
