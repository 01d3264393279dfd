package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.Member;
import dev.paxoskv.etcd.MemberAddRequest;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.MemberRemoveRequest;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.follow.EtcdMembers.Running;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Ends etcd's quorum through its API: it removes all members but the leader, and adds a voter that cannot start. Without a leader,
 * etcd renews no lease, and nobody can disarm its alarm. Unlike a stop, that outlasts a restart.
 *
 * @param running finds the members that answer
 */
record Retirement(Source source, Supplier<List<Running>> running, Consumer<String> progress) {
    /** Nothing can listen on port 0. */
    private static final String NOWHERE = "http://127.0.0.1:0";

    /** etcd changes members only after five seconds without a new connection, and a leader needs time to step down. */
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private static final Duration ROUND = Duration.ofMillis(250);

    void run(Path snapshot) {
        save(running.get().stream().filter(Retirement::isLast).findFirst().orElseGet(this::leader), snapshot);
        progress.accept("saved a snapshot of etcd in " + snapshot);
        long end = System.nanoTime() + LONGEST.toNanos();
        String problem = "it still has a leader";
        while (System.nanoTime() - end < 0) {
            try {
                List<Running> all = running.get();
                if (all.stream().noneMatch(Retirement::isLast)) {
                    changeOneMember(leader());
                } else if (all.stream().allMatch(member -> member.status().getLeader() == 0)) {
                    return;
                }
            } catch (FollowException | StoreFailure failure) {
                problem = String.valueOf(failure.getMessage());
            }
            TimeLimit.sleep(ROUND);
        }
        throw FollowException.conflict("cannot end the quorum of etcd: " + problem);
    }

    private Running leader() {
        return running.get().stream()
                .filter(member -> member.status().getLeader() == member.id())
                .findFirst()
                .orElseThrow(() -> FollowException.conflict(
                        "no leader of etcd answers. Give --source addresses that are not redirected,"
                                + " or stop etcd and leave out --end-quorum"));
    }

    /** Whether a member has nobody left but the voter that cannot start. It can tell that without a leader. */
    private static boolean isLast(Running member) {
        List<Member> all = member.store()
                .call(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .getMembersList();
        return all.size() == 2
                && all.stream()
                        .anyMatch(each ->
                                !each.getIsLearner() && each.getPeerURLsList().contains(NOWHERE));
    }

    /** Members that do not answer go first, so that the others keep their quorum meanwhile. */
    private void changeOneMember(Running leader) {
        List<Long> answering = running.get().stream().map(Running::id).toList();
        Optional<Long> other = source.at(leader.store()).members().stream()
                .map(Member::getID)
                .filter(id -> id != leader.id())
                .min(Comparator.comparing(answering::contains));
        if (other.isPresent()) {
            leader.store()
                    .call(
                            ClusterGrpc.getMemberRemoveMethod(),
                            MemberRemoveRequest.newBuilder().setID(other.get()).build());
            progress.accept("removed the member " + Long.toHexString(other.get()) + " from etcd");
        } else {
            leader.store()
                    .call(
                            ClusterGrpc.getMemberAddMethod(),
                            MemberAddRequest.newBuilder().addPeerURLs(NOWHERE).build());
            progress.accept("added a voter to etcd that cannot start");
        }
    }

    /** Returns when the file is on disk, and its checksum is right. It may be that of an interrupted run. */
    private void save(Running member, Path snapshot) {
        try (FileChannel directory = FileChannel.open(snapshot.toAbsolutePath().resolveSibling("."))) {
            if (!Files.exists(snapshot)) {
                download(member, snapshot);
            } else if (!Files.isRegularFile(snapshot) || !isCurrent(snapshot, member)) {
                throw new IOException("it exists, and is no snapshot of the fenced etcd at its last revision");
            }
            directory.force(true);
        } catch (IOException | SnapshotException failed) {
            throw new FollowException(
                    Kind.FAILED,
                    "cannot save a snapshot in " + snapshot + ": "
                            + (failed instanceof IOException io ? Causes.of(io) : failed.getMessage())
                            + ". This run has changed nothing in etcd");
        }
    }

    private boolean isCurrent(Path snapshot, Running member) throws IOException {
        try (EtcdSnapshot saved = EtcdSnapshot.open(snapshot)) {
            return !saved.lacksChecksum()
                    && saved.alarms().stream().anyMatch(alarm -> source.isFenceId(alarm.member()))
                    && saved.check().revision() == member.status().getHeader().getRevision();
        }
    }

    private static void download(Running member, Path snapshot) throws IOException {
        Path part = Path.of(snapshot + ".part");
        Files.deleteIfExists(part);
        try (FileChannel file =
                        PrivateFiles.open(part, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
                InputStream download = member.store().members().getFirst().downloadSnapshot()) {
            download.transferTo(Channels.newOutputStream(file));
            file.force(true);
        }
        try (EtcdSnapshot saved = EtcdSnapshot.open(part)) {
            if (saved.lacksChecksum()) {
                throw new IOException("it ends before its checksum");
            }
        }
        Files.move(part, snapshot);
    }
}
