package dev.paxoskv.node.cli.recovery;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.data.recovery.AlreadyCreated;
import dev.paxoskv.node.data.recovery.Continuation;
import dev.paxoskv.node.data.recovery.Created;
import dev.paxoskv.node.data.recovery.FirstMember;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.data.recovery.Restore;
import dev.paxoskv.node.data.recovery.RestoreResult;
import dev.paxoskv.node.data.recovery.RevisionBump;
import dev.paxoskv.node.data.recovery.SnapshotOrigin;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.snapshot.etcd.EtcdAlarm;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.storage.NewVolume;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and the report of the commands that restore a state into an empty data directory. */
@SuppressWarnings("unused") // picocli sets the fields
public final class RestoreOptions {
    @Option(
            names = {"--data-dir", "--data"},
            paramLabel = "DIR",
            required = true,
            description = "The data directory of the new node: missing, empty, or from an interrupted restore.")
    private Path directory = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            required = true,
            description = "The name of the new cluster's only node.")
    private String name = "";

    @Option(
            names = {"--peer", "--peer-addr"},
            paramLabel = "HOST:PORT",
            required = true,
            description = "The node's address for other nodes.")
    private String peer = "";

    @Option(
            names = {"--http", "--http-addr"},
            paramLabel = "HOST:PORT",
            required = true,
            description = "The node's address for REST clients.")
    private String http = "";

    @Option(
            names = {"--grpc", "--grpc-addr"},
            paramLabel = "HOST:PORT",
            required = true,
            description = "The node's address for gRPC clients.")
    private String grpc = "";

    @Option(
            names = "--result-file",
            paramLabel = "FILE",
            defaultValue = "${env:PAXOSKV_RESULT_FILE}",
            description = "Also write the JSON result to this file. Default: $PAXOSKV_RESULT_FILE.")
    private @Nullable OutputFile resultFile;

    @Option(
            names = "--drop-leases",
            description = "Revoke all leases, which deletes their keys: locks, elections, registrations and keys with a"
                    + " TTL. Stop the owners of locks first, because others can take the locks at once.")
    private boolean dropsLeases;

    @Mixin
    private FoundingOptions founding = new FoundingOptions();

    @Mixin
    private QuorumCheck quorum = new QuorumCheck();

    public Path directory() {
        return directory;
    }

    /** Returns the id for the new cluster, if it was given. */
    public Optional<ClusterId> wantedCluster() {
        return founding.wantedCluster();
    }

    /** Reads the value of an option that is a cluster id. */
    public static ClusterId clusterId(String option, String text) {
        return FoundingOptions.clusterId(option, text);
    }

    /** A state to restore. */
    public interface Source {
        /** Opens the state, which finds a missing file or key, and keeps it open while {@code reader} runs. */
        void open(Reader reader);
    }

    /** Takes an open state. */
    public interface Reader {
        /** Takes a state of PaxosKV, which writes itself to a sink. */
        void read(Consumer<SnapshotSink> state);

        void readEtcd(EtcdSnapshot snapshot) throws IOException;

        /** Takes the snapshot of an etcd that the new cluster follows. */
        void follow(EtcdSnapshot snapshot) throws IOException;
    }

    /**
     * Restores a state. A source that cannot be opened leaves an unused directory untouched. Any other directory is examined
     * first, because an earlier run may have done everything, and because its error must not wait for a long replay.
     */
    public void run(Console console, Source source) {
        ClusterId cluster = founding.cluster();
        RevisionBump bump = founding.bump();
        FirstMember only =
                founding.founder(new FoundingOptions.MemberOptions(name, peer, http, grpc), Optional.empty());
        Continuation live = dropsLeases ? Continuation.LIVE_WITHOUT_LEASES : Continuation.LIVE;
        Reader restore = new Reader() {
            @Override
            public void read(Consumer<SnapshotSink> state) {
                SnapshotOrigin<RuntimeException> checked = new SnapshotOrigin<>() {
                    @Override
                    public void readInto(SnapshotSink sink) {
                        state.accept(sink);
                    }

                    @Override
                    public void check(SnapshotHeader header) {
                        checkQuorum(only, header.latestConfiguration().members());
                    }
                };
                report(console, Restore.run(checked, founding.engine(), directory, only, cluster, bump, live));
            }

            @Override
            public void readEtcd(EtcdSnapshot snapshot) throws IOException {
                checkQuorum(only, List.of());
                RevisionBump ofEtcd =
                        snapshot.alarms().stream().anyMatch(EtcdAlarm::isFence) ? founding.bumpOfLastState() : bump;
                report(console, Restore.fromEtcd(snapshot, founding.engine(), directory, only, cluster, ofEtcd, live));
            }

            @Override
            public void follow(EtcdSnapshot snapshot) throws IOException {
                if (founding.bumpOfLastState().addedTo(0) != 0) {
                    throw new CommandFailure(
                            ExitCode.USAGE, "--follow keeps the revisions of etcd: omit --bump-revision");
                }
                if (dropsLeases) {
                    throw new CommandFailure(ExitCode.USAGE, "--follow keeps the leases of etcd: omit --drop-leases");
                }
                checkQuorum(only, List.of());
                RestoreResult restored = Restore.following(snapshot, founding.engine(), directory, only, cluster);
                report(console, restored);
                console.err()
                        .println("The cluster rejects writes until the cut-over. Start 'paxoskv follow run' as soon as"
                                + " the node runs, before etcd compacts the revision of the snapshot.");
            }
        };
        try {
            Optional<AlreadyCreated> done =
                    isUnusedAndWritable() ? Optional.empty() : Restore.earlier(founding.engine(), directory, cluster);
            done.ifPresentOrElse(result -> report(console, result), () -> source.open(restore));
        } catch (StorageException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        }
    }

    private void checkQuorum(FirstMember founder, List<Member> members) {
        ClusterId replaced = founder.replaces();
        if (replaced == null) {
            return;
        }
        quorum.requireStopped(
                Set.of(replaced),
                Stream.concat(Stream.of(founder.peerAddress()), members.stream().map(Member::peerAddress))
                        .toList(),
                "To undo a mistake in the running cluster, use 'paxoskv revert'. To repair one member, replace it with"
                        + " 'paxoskv member remove' and 'paxoskv member add'",
                _ ->
                        "Stop them. To keep their writes, run 'paxoskv recover' on the newest of them instead of a restore");
    }

    private boolean isUnusedAndWritable() {
        try (Stream<Path> files = Files.list(directory)) {
            return Files.isWritable(directory)
                    && files.allMatch(file -> NewVolume.mayContain(String.valueOf(file.getFileName())));
        } catch (NoSuchFileException _) {
            Path above = directory.toAbsolutePath();
            while (above != null && !Files.exists(above)) {
                above = above.getParent();
            }
            return above != null && Files.isWritable(above);
        } catch (IOException _) {
            return false;
        }
    }

    private void report(Console console, RestoreResult restored) {
        if (restored instanceof Created created) {
            KeptData.noteRestore(directory, created);
        }
        String text = FoundedReport.text(restored)
                + (founding.stopsOldMembers(restored)
                        ? "\nThe members of the replaced cluster stop serving when they reach this node."
                                + " Keep them stopped, and remove their addresses from all clients."
                        : "");
        founding.output().print(console, text, FoundedReport.cluster(restored), () -> FoundedReport.json(restored));
        founding.checkReplaced(console, directory, restored, false);
        writeResult(restored);
    }

    private void writeResult(RestoreResult restored) {
        if (resultFile != null) {
            try {
                resultFile.writeResult(FoundedReport.json(restored));
            } catch (IOException e) {
                throw new CommandFailure(
                        ExitCode.ERROR,
                        "the data is restored, but the result cannot be written to " + resultFile + ": "
                                + Causes.of(e));
            }
        }
    }
}
