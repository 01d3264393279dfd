package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.server.api.etcd.FieldRecorder.Call;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Starts a cluster from etcd's flags, and calls each method in the states in which etcd sets the fields of its response. */
final class FieldScript implements AutoCloseable {
    private static final String SMALL_KEYS = "key: 'k' range_end: 'l' ";
    private static final String LARGE_KEYS = "key: 'large/' range_end: 'large0' ";

    final List<NodePorts> ports = NodePorts.free(2);
    final FieldRecorder recorder = new FieldRecorder();

    private final EtcdConnection first = new EtcdConnection(ports.getFirst().grpc());
    private final EtcdConnection second = new EtcdConnection(ports.getLast().grpc());
    private final List<NodeProcess> processes = new ArrayList<>();
    private final Path directory;
    private final List<String> command;
    private final UnaryOperator<NodeProcess> launcher;

    /**
     * Starts nothing yet.
     *
     * @param command the arguments before etcd's flags
     * @param launcher selects the program
     */
    FieldScript(Path directory, List<String> command, UnaryOperator<NodeProcess> launcher) {
        this.directory = directory;
        this.command = command;
        this.launcher = launcher;
    }

    void run() {
        start(0, "new", "m0=" + peerUrl(0));
        await(first, "KV.Range", SMALL_KEYS, _ -> true);
        await(first, "Maintenance.Status", "", _ -> true);
        emptyStore();
        leases();
        keys();
        watches();
        largeAnswers();
        locksAndElections();
        maintenance();
        users();
        members();
        downgrade();
    }

    private void emptyStore() {
        note("KV.Range", "of an empty store", SMALL_KEYS);
        note("KV.RangeStream", "of an empty store", SMALL_KEYS);
        note("Maintenance.Status", "of an empty store", "");
        note("Maintenance.HashKV", "of an empty store", "");
        note("Auth.AuthStatus", "of an empty store", "");
        noteParts("Maintenance.Snapshot", "of an empty store", "");
        note("Health.Check", "", "");
        recorder.open(first, "Health.Watch", "").noteNext("").cancel();
    }

    private void leases() {
        note("Lease.LeaseGrant", "", "ID: 1 TTL: 3600");
        long chosen = (long) field(note("Lease.LeaseGrant", "without an id", "TTL: 3600"), "ID");
        noteError("Lease.LeaseGrant", "of a used id", "ID: 1 TTL: 3600");
        note("KV.Put", "", "key: 'k1' value: 'v' lease: 1");
        note("Lease.LeaseTimeToLive", "", "ID: 1 keys: true");
        note("Lease.LeaseLeases", "", "");
        note("Lease.LeaseRevoke", "", "ID: " + chosen);
        note("Lease.LeaseTimeToLive", "of an ended lease", "ID: " + chosen);
        recorder.open(first, "Lease.LeaseKeepAlive", "ID: 1")
                .noteNext("")
                .send("ID: " + chosen)
                .noteNext("of an ended lease")
                .cancel();
    }

    private void keys() {
        String put = "key: 'k1' value: 'v' lease: 1 prev_kv: true";
        String delete = "key: 'k2' prev_kv: true";
        note("KV.Put", "of an existing key", put);
        noteError("KV.Put", "without a key", "");
        call("KV.Put", "key: 'k2' value: 'v' lease: 1");
        for (String option :
                List.of("", "limit: 1", "keys_only: true", "count_only: true", "serializable: true", "revision: 2")) {
            note("KV.Range", option, SMALL_KEYS + option);
            note("KV.RangeStream", option, SMALL_KEYS + option);
        }
        note("KV.DeleteRange", "", delete);
        note("KV.DeleteRange", "of a missing key", delete);
        String range = "request_range {" + SMALL_KEYS + "limit: 1}";
        List<String> operations = List.of(range, "request_put {" + put + "}", "request_delete_range {" + delete + "}");
        for (String operation : operations) {
            String kind = operation.substring(0, operation.indexOf(' '));
            call("KV.Put", "key: 'k2' value: 'v' lease: 1");
            note("KV.Txn", "with " + kind, "success {" + operation + "}");
            call("KV.Put", "key: 'k2' value: 'v' lease: 1");
            note("KV.Txn", "with a nested " + kind, "success {request_txn {success {" + operation + "}}}");
        }
        note("KV.Txn", "that fails", "compare {key: 'k1' version: 0} failure {" + range + "}");
        note("KV.Txn", "without operations", "");
        note("KV.Compact", "", "revision: 3");
        note("KV.Compact", "physical", "revision: 4 physical: true");
        noteError("KV.Range", "of a compacted revision", SMALL_KEYS + "revision: 2");
    }

    private void watches() {
        Call watch = watch("watch_id: 7 key: 'w' prev_kv: true").noteNext("created");
        call("KV.Put", "key: 'w' value: 'v' lease: 1");
        watch.noteNext("of a new key");
        call("KV.Put", "key: 'w' value: 'v' lease: 1");
        watch.noteNext("of a change");
        call("KV.DeleteRange", "key: 'w'");
        watch.noteNext("of a deletion");
        watch.send("progress_request {}").noteNext("with requested progress");
        watch.send("create_request {watch_id: 7 key: 'w'}").noteNext("with a used id");
        watch.send("cancel_request {watch_id: 7}").noteNext("canceled").cancel();

        noteAfterCreation("of the past", SMALL_KEYS + "start_revision: 5 prev_kv: true");
        noteAfterCreation("of a compacted revision", "key: 'w' start_revision: 2");
        noteAfterCreation("with periodic progress", "key: 'w' progress_notify: true");
    }

    private Call watch(String request) {
        return recorder.open(first, "Watch.Watch", "create_request {" + request + "}");
    }

    private void noteAfterCreation(String situation, String request) {
        Call watch = watch("watch_id: 7 " + request);
        watch.next();
        watch.noteNext(situation).cancel();
    }

    private void largeAnswers() {
        for (int i = 0; i < 30; i++) {
            call("KV.Put", "key: 'large/" + i + "' lease: 1 value: '" + "x".repeat(100_000) + "'");
        }
        noteParts("KV.RangeStream", "in parts", LARGE_KEYS + "limit: 29");
        noteParts("Maintenance.Snapshot", "in parts", "");
        Call watch = watch(LARGE_KEYS + "watch_id: 7 prev_kv: true fragment: true");
        watch.next();
        call("KV.DeleteRange", LARGE_KEYS);
        Message fragment = watch.next();
        watch.note("with its first fragment", List.of(fragment));
        while ((boolean) field(fragment, "fragment")) {
            fragment = watch.next();
        }
        watch.note("with its last fragment", List.of(fragment));
        watch.cancel();
    }

    private void locksAndElections() {
        call("Lease.LeaseGrant", "ID: 2 TTL: 3600");
        note("Lock.Lock", "", "name: 'lock' lease: 1");
        Call waiting = queue("Lock.Lock", "lock", "");
        note("Lock.Unlock", "", "key: 'lock/1'");
        waiting.note("after a wait", waiting.all());
        note("Lock.Lock", "without a lease", "name: 'other'");

        noteError("Election.Leader", "without a leader", "name: 'vote'");
        Message won = note("Election.Campaign", "", "name: 'vote' lease: 1 value: 'v'");
        String leader = "leader {" + field(won, "leader") + "}";
        note("Election.Leader", "", "name: 'vote'");
        Call observer = recorder.open(first, "Election.Observe", "name: 'vote'").noteNext("");
        note("Election.Proclaim", "", leader + " value: 'w'");
        observer.noteNext("of a new value");
        Call candidate = queue("Election.Campaign", "vote", "value: 'x'");
        note("Election.Resign", "", leader);
        candidate.note("after a wait", candidate.all());
        observer.noteNext("of a new leader").cancel();
    }

    /** Returns a call that waits behind the owner. */
    private Call queue(String method, String name, String more) {
        Call waiting = recorder.open(first, method, "name: '" + name + "' lease: 2 " + more);
        await(first, "KV.Range", "key: '" + name + "/2'", range -> has(range, "count"));
        return waiting;
    }

    private void maintenance() {
        note("Maintenance.Hash", "", "");
        note("Maintenance.HashKV", "", "");
        note("Maintenance.HashKV", "of an old revision", "revision: 5");
        note("Maintenance.Defragment", "", "");
        note("Maintenance.Alarm", "without alarms", "");
        note("Maintenance.Alarm", "activated", "action: ACTIVATE memberID: 1 alarm: CORRUPT");
        note("Maintenance.Alarm", "listed", "");
        note("Maintenance.Status", "with an alarm", "");
        note("Maintenance.Alarm", "disarmed", "action: DEACTIVATE memberID: 1 alarm: CORRUPT");
    }

    private void users() {
        note("Auth.UserAdd", "", "name: 'root' password: 'secret'");
        call("Auth.UserAdd", "name: 'app' options {no_password: true}");
        call("Auth.RoleAdd", "name: 'root'");
        note("Auth.RoleAdd", "", "name: 'writer'");
        note("Auth.RoleGrantPermission", "", "name: 'writer' perm {permType: WRITE " + SMALL_KEYS + "}");
        note("Auth.UserGrantRole", "", "user: 'app' role: 'writer'");
        call("Auth.UserGrantRole", "user: 'root' role: 'root'");
        note("Auth.AuthEnable", "", "");
        noteError("KV.Range", "without a login", SMALL_KEYS);
        watch("key: 'w'").noteNext("without a login").cancel();
        recorder.logIn((String) field(note("Auth.Authenticate", "", "name: 'root' password: 'secret'"), "token"));
        note("Auth.AuthStatus", "", "");
        note("Auth.UserGet", "", "name: 'app'");
        note("Auth.UserList", "", "");
        note("Auth.RoleGet", "", "role: 'writer'");
        note("Auth.RoleGet", "of root", "role: 'root'");
        note("Auth.RoleList", "", "");
        note("Auth.UserChangePassword", "", "name: 'app' password: 'other'");
        note("Auth.RoleRevokePermission", "", "role: 'writer' " + SMALL_KEYS);
        note("Auth.UserRevokeRole", "", "name: 'app' role: 'writer'");
        note("Auth.RoleDelete", "", "role: 'writer'");
        note("Auth.UserDelete", "", "name: 'app'");
        note("Auth.AuthDisable", "", "");
        recorder.logIn("");
    }

    private void members() {
        String urls = " peerURLs: '" + peerUrl(1) + "'";
        Message added = note("Cluster.MemberAdd", "", "isLearner: true" + urls);
        String id = unsigned(added, "member", "ID");
        note("Cluster.MemberList", "with a member that has not started", "");
        NodeProcess joined = start(1, "existing", "m0=" + peerUrl(0) + ",m1=" + peerUrl(1));
        await(second, "KV.Range", SMALL_KEYS + "serializable: true", _ -> true);
        await(first, "Cluster.MemberList", "", list -> list.toString().contains(clientUrl(1)));
        note("Cluster.MemberList", "with a learner", "linearizable: true");
        noteWhen(first, "Cluster.MemberUpdate", "", "ID: " + id + urls, _ -> true);
        noteWhen(second, "Maintenance.Status", "of a learner", "", status -> has(status, "leader"));
        noteWhen(second, "KV.Range", "at a learner", SMALL_KEYS + "serializable: true", _ -> true);
        noteWhen(first, "Cluster.MemberPromote", "", "ID: " + id, _ -> true);
        noteWhen(second, "KV.Put", "at a follower", "key: 'k1' prev_kv: true", _ -> true);
        noteWhen(second, "Lease.LeaseTimeToLive", "at a follower", "ID: 1 keys: true", _ -> true);
        noteWhen(second, "Cluster.MemberList", "at a follower", "", _ -> true);
        noteWhen(second, "Maintenance.Status", "of a follower", "", status -> has(status, "leader"));

        moveLeader("to the new member", id);
        joined.pause();
        noteWhen(first, "Maintenance.Status", "without a leader", "", status -> !has(status, "leader"));
        joined.resume();
        moveLeader("back", unsigned(added, "header", "member_id"));
        noteWhen(first, "Cluster.MemberRemove", "", "ID: " + id, _ -> true);
        await(first, "KV.Put", "key: 'k1'", _ -> true);
    }

    /** In etcd, only the leader accepts the call. */
    private void moveLeader(String situation, String target) {
        Predicate<EtcdConnection> moves =
                at -> tryToNote(at, "Maintenance.MoveLeader", situation, "targetID: " + target, _ -> true);
        Await.until(this::output, TestCluster.PATIENCE, () -> moves.test(first) || moves.test(second));
    }

    private void downgrade() {
        for (String action : List.of("VALIDATE", "ENABLE")) {
            Call call = recorder.open(first, "Maintenance.Downgrade", "action: " + action + " version: '3.6'");
            call.note(action, call.all());
        }
        note("Maintenance.Status", "during a downgrade", "");
        note("Maintenance.Downgrade", "CANCEL", "action: CANCEL");
    }

    private Message call(String method, String request) {
        return succeeded(recorder.open(first, method, request)).getLast();
    }

    private Message note(String method, String situation, String request) {
        Call call = recorder.open(first, method, request);
        List<Message> responses = succeeded(call);
        call.note(situation, responses);
        return responses.getLast();
    }

    /** The number of parts depends on the server. */
    private void noteParts(String method, String situation, String request) {
        Call call = recorder.open(first, method, request);
        List<Message> parts = succeeded(call);
        call.note(situation + ", first part", List.of(parts.getFirst()));
        call.note(situation + ", last part", List.of(parts.getLast()));
    }

    private void noteError(String method, String situation, String request) {
        Call call = recorder.open(first, method, request);
        assertThat(call.all()).as("%s %s", method, situation).isEmpty();
        call.note(situation, List.of());
    }

    private static List<Message> succeeded(Call call) {
        List<Message> responses = call.all();
        if (!call.status().isOk()) {
            throw call.status().asRuntimeException();
        }
        return responses;
    }

    private void noteWhen(
            EtcdConnection at, String method, String situation, String request, Predicate<Message> wanted) {
        Await.until(this::output, TestCluster.PATIENCE, () -> tryToNote(at, method, situation, request, wanted));
    }

    private boolean tryToNote(
            EtcdConnection at, String method, String situation, String request, Predicate<Message> wanted) {
        Call call = recorder.open(at, method, request);
        List<Message> responses = call.all();
        boolean found = responses.stream().anyMatch(wanted);
        if (found) {
            call.note(situation, responses);
        }
        return found;
    }

    private void await(EtcdConnection at, String method, String request, Predicate<Message> wanted) {
        Await.until(this::output, TestCluster.PATIENCE, () -> {
            at.channel().resetConnectBackoff();
            return recorder.open(at, method, request).all().stream().anyMatch(wanted);
        });
    }

    private static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }

    private static String unsigned(Message message, String outer, String inner) {
        return Long.toUnsignedString((long) field((Message) field(message, outer), inner));
    }

    private static boolean has(Message message, String name) {
        return message.hasField(message.getDescriptorForType().findFieldByName(name));
    }

    private NodeProcess start(int index, String state, String members) {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of(
                "--name=m" + index,
                "--data-dir=" + directory.resolve("m" + index),
                "--listen-client-urls=" + clientUrl(index),
                "--advertise-client-urls=" + clientUrl(index),
                "--listen-peer-urls=" + peerUrl(index),
                "--initial-advertise-peer-urls=" + peerUrl(index),
                "--initial-cluster=" + members,
                "--initial-cluster-state=" + state,
                "--strict-reconfig-check=false",
                "--watch-progress-notify-interval=1s"));
        processes.add(launcher.apply(new NodeProcess(arguments, directory.resolve(index + ".log"))));
        return processes.getLast().start();
    }

    private String clientUrl(int index) {
        return "http://127.0.0.1:" + ports.get(index).grpc();
    }

    private String peerUrl(int index) {
        return "http://127.0.0.1:" + ports.get(index).peer();
    }

    private String output() {
        return "the step after " + recorder.steps.keySet() + "\n"
                + processes.stream().map(NodeProcess::output).toList();
    }

    @Override
    public void close() {
        first.close();
        second.close();
        processes.forEach(NodeProcess::close);
    }
}
