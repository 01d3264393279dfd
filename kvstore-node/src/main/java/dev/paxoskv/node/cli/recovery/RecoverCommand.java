package dev.paxoskv.node.cli.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.data.peer.QuorumProbe.Running;
import dev.paxoskv.node.data.recovery.AlreadyCreated;
import dev.paxoskv.node.data.recovery.FirstMember;
import dev.paxoskv.node.data.recovery.QuorumLoss;
import dev.paxoskv.node.data.recovery.Recovery;
import dev.paxoskv.node.data.recovery.SavedStanding;
import dev.paxoskv.node.data.recovery.Survivor;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv recover}: founds a new cluster with the data of one survivor, after the permanent loss of quorum. */
@Command(
        name = "recover",
        customSynopsis = {
            "paxoskv recover [OPTION...] --data-dir=DIR",
            "         (--dry-run | --acknowledge-data-loss=CLUSTER_ID)"
        },
        description = "Recover from a permanent quorum loss, with the data directory of a surviving node.",
        footer = """
                The node becomes the first member of a new cluster. Writes that only the lost nodes had are lost, \
                even acknowledged ones. If several nodes survived, run --dry-run on each, and recover the one with \
                the highest 'last_index'.

                First stop every node of the old cluster. The command asks its members, and exits with 4 if one of \
                them runs, or cannot be asked. If the members use TLS, give --tls-cert, --tls-key and --tls-ca. If \
                their machines are gone, add --assume-stopped. Only a copy, with --replaces none, needs no check. The \
                old nodes join the new cluster only with --keep-members.

                The command keeps the old data in the subdirectory 'before-recovery-N'. If it is interrupted, run it \
                again.

                The JSON has the fields of 'paxoskv snapshot restore', and 'kept', which is the location of the old \
                data. With --dry-run, it has 'cluster_id', 'member_id', 'config_epoch', 'voters', 'removed', \
                'commit_index' and these fields:

                - 'empty' is true if the directory never belonged to a cluster.
                - 'rolled_back' is true if the node has detected that it lacks data.
                - 'last_index' is the log index from which the directory can continue.

                Examples:
                  paxoskv recover --data-dir data --dry-run
                  paxoskv recover --data-dir data --acknowledge-data-loss dbfb6879412ac064 \\
                      --replaces dbfb6879412ac064
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class RecoverCommand implements Callable<Integer> {
    private final Console console;

    @Option(
            names = {"--data-dir", "--data"},
            paramLabel = "DIR",
            required = true,
            description = "The data directory of the surviving node, which must be stopped.")
    private Path directory = Path.of("");

    @Option(
            names = "--acknowledge-data-loss",
            paramLabel = "CLUSTER_ID",
            description = "The id of the cluster that lost its quorum.")
    private @Nullable String acknowledged;

    @Option(
            names = "--keep-members",
            description = "Let the other members join the new cluster automatically. When such a node starts, it"
                    + " moves its data to 'before-recovery-N' and joins. Never use this option for a rehearsal.")
    private boolean keepsMembers;

    @Option(
            names = "--allow-rolled-back",
            description = "With --keep-members: accept a directory that is known to be rolled back.")
    private boolean allowsRolledBack;

    @Option(
            names = "--dry-run",
            description = "Print what the data directory contains, make the checks of a recovery, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--result-file",
            paramLabel = "FILE",
            description =
                    "With --dry-run: also write the JSON result to this file, such as the termination message file of a"
                            + " Kubernetes container.")
    private @Nullable OutputFile resultFile;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of the new cluster's only node (default: unchanged).")
    private @Nullable String name;

    @Option(
            names = {"--peer", "--peer-addr"},
            paramLabel = "HOST:PORT",
            description = "The node's address for other nodes (default: unchanged).")
    private @Nullable String peer;

    @Option(
            names = {"--http", "--http-addr"},
            paramLabel = "HOST:PORT",
            description = "The node's address for REST clients (default: unchanged).")
    private @Nullable String http;

    @Option(
            names = {"--grpc", "--grpc-addr"},
            paramLabel = "HOST:PORT",
            description = "The node's address for gRPC clients (default: unchanged).")
    private @Nullable String grpc;

    @Mixin
    private FoundingOptions founding = new FoundingOptions();

    @Mixin
    private QuorumCheck quorum = new QuorumCheck();

    public RecoverCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Optional<ClusterId> wanted = founding.wantedCluster();
        if (acknowledged != null && wanted.equals(Optional.of(lostCluster(acknowledged)))) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--cluster-id must differ from the id of the lost cluster, so that old nodes cannot join");
        }
        if (allowsRolledBack && !keepsMembers) {
            throw new CommandFailure(ExitCode.USAGE, "--allow-rolled-back needs --keep-members");
        }
        var _ = founding.replaced(); // an invalid value must not wait for the data to be read
        ExistingDirectory.require(directory);
        try {
            StorageEngine storage = founding.engine();
            if (dryRun) {
                Optional<Survivor> survivor = QuorumLoss.inspect(directory, storage);
                print(survivor);
                survivor.ifPresent(this::rehearse);
                return ExitCode.OK;
            }
            Optional<AlreadyCreated> before = QuorumLoss.before(directory, storage, wanted);
            if (before.isPresent()) {
                FoundedReport.print(console, founding.output(), before.get());
                founding.checkReplaced(console, directory, before.get(), true);
                if (keepsMembers
                        && before.get().genesis().configuration().members().size() == 1) {
                    console.err()
                            .println("an earlier run has created the cluster without other members, so add them with"
                                    + " 'paxoskv member add'");
                }
                return ExitCode.OK;
            }
            try (QuorumLoss loss = QuorumLoss.in(directory, storage)) {
                requireAcknowledgement(loss.survivor());
                ClusterId lost = loss.survivor().genesis().cluster();
                FirstMember founder = founder(loss.survivor());
                requireStopped(loss.survivor());
                Recovery recovery = loss.createCluster(lost, founder, founding.cluster(), founding.bump());
                founding.checkReplaced(console, directory, recovery.founded(), true);
                tell(recovery, founder.replaces() != null && loss.survivor().hasMemberAt(founder.peerAddress()));
                return ExitCode.OK;
            }
        } catch (StorageException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        }
    }

    /** Without the acknowledgement, a dry run only compares directories, so it needs no addresses for a removed member. */
    private void rehearse(Survivor survivor) {
        if (acknowledged != null) {
            requireAcknowledgement(survivor);
        }
        if (acknowledged != null || keepsMembers) {
            var _ = founder(survivor);
        }
        requireStopped(survivor);
        var _ = founding.bump().addedTo(0);
    }

    private void requireStopped(Survivor survivor) {
        if (founding.isCopy()) {
            return;
        }
        quorum.requireStopped(
                Stream.concat(Stream.of(survivor.genesis().cluster()), founding.replaced().stream())
                        .collect(Collectors.toSet()),
                Stream.concat(
                                Stream.ofNullable(peer),
                                survivor.configuration().members().stream().map(Member::peerAddress))
                        .toList(),
                Advice.replacement(survivor.member()),
                running -> insteadOfRecovery(survivor, running));
    }

    private String insteadOfRecovery(Survivor survivor, List<Running> running) {
        Set<MemberId> left = Stream.concat(
                        Stream.of(survivor.member()),
                        running.stream().map(each -> each.member().member()))
                .collect(Collectors.toSet());
        String compare = "stop them, run --dry-run on each directory, and recover the one with the highest log index";
        return survivor.configuration().isMajority(left) && !SavedStanding.isRolledBack(directory, survivor.member())
                ? "They and this node are a quorum, so start this node instead, which loses no write. If the cluster"
                        + " still does not serve, " + compare
                : "First " + compare;
    }

    private FirstMember founder(Survivor survivor) {
        FirstMember founder = founding.successor(new FoundingOptions.MemberOptions(name, peer, http, grpc), survivor);
        if (!keepsMembers) {
            return founder;
        }
        ClusterId old = survivor.genesis().cluster();
        if (!survivor.isListedAt(founder.peerAddress()) || !old.equals(founder.replaces())) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--keep-members needs a current member that keeps its peer address and replaces cluster " + old
                            + ". To make a copy of the cluster, omit the option. Nothing was changed");
        }
        if (!allowsRolledBack && SavedStanding.isRolledBack(directory, survivor.member())) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "this directory was rolled back, so another member probably has newer data. Compare them with"
                            + " --dry-run. If this one continues from the highest log index, add --allow-rolled-back."
                            + " Nothing was changed");
        }
        return founder.inviting(survivor.configuration());
    }

    private void print(Optional<Survivor> survivor) {
        String text = survivor.map(this::describeUnchanged).orElse("The directory never belonged to a cluster.");
        String lastIndex =
                survivor.map(found -> Long.toString(found.goesOnTo())).orElse("");
        ObjectNode json = CommandWire.tree(new CommandWire.Directory(
                survivor.isEmpty(), survivor.map(this::content).orElse(null)));
        if (resultFile != null) {
            try {
                resultFile.writeResult(json);
            } catch (IOException e) {
                throw resultFile.failure(e);
            }
        }
        founding.output().print(console, text, lastIndex, () -> json);
    }

    private CommandWire.Content content(Survivor survivor) {
        return new CommandWire.Content(
                survivor.genesis().cluster().toString(),
                survivor.member().toString(),
                survivor.configuration().epoch(),
                survivor.wasRemoved(),
                SavedStanding.isRolledBack(directory, survivor.member()),
                survivor.chosenUpTo(),
                survivor.goesOnTo(),
                survivor.configuration().voters().stream().map(Object::toString).toList());
    }

    private void requireAcknowledgement(Survivor survivor) {
        String cluster = survivor.genesis().cluster().toString();
        if (acknowledged == null) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    describeUnchanged(survivor) + "\nNothing was changed. To recover from this directory, and to"
                            + " lose what only the other nodes had, add --acknowledge-data-loss " + cluster);
        }
        if (!survivor.genesis().cluster().equals(lostCluster(acknowledged))) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "the directory belongs to a node of cluster " + cluster + ", not of " + acknowledged
                            + "; check the path. Nothing was changed");
        }
    }

    private static ClusterId lostCluster(String text) {
        return FoundingOptions.clusterId("--acknowledge-data-loss", text);
    }

    private String describeUnchanged(Survivor survivor) {
        return describe(survivor)
                + (SavedStanding.isRolledBack(directory, survivor.member())
                        ? "\nThis directory was rolled back, so another member probably has newer data."
                        : "");
    }

    private static String describe(Survivor survivor) {
        return "member " + survivor.member() + " of cluster "
                + survivor.genesis().cluster() + ", configuration "
                + survivor.configuration().epoch() + "\ncommitted up to log index " + survivor.chosenUpTo()
                + ", can continue from log index " + survivor.goesOnTo() + behindGap(survivor)
                + (survivor.wasRemoved() ? "\nThis node was removed from the cluster: it lacks all later writes." : "");
    }

    private static String behindGap(Survivor survivor) {
        return survivor.lastSlot() == survivor.goesOnTo()
                ? ""
                : "; later entries, up to log index " + survivor.lastSlot() + ", follow a gap and are dropped";
    }

    private void tell(Recovery recovery, boolean stopsOldMembers) {
        ObjectNode json = FoundedReport.json(recovery.founded());
        recovery.kept().ifPresent(kept -> json.put("kept", kept.toString()));
        String warning = (stopsOldMembers
                        ? "\nThe members of the replaced cluster stop serving when they reach this node."
                                + " Keep them stopped"
                        : "\nA majority of the old members can serve in spite of this node. Unless this cluster is only"
                                + " a copy, keep them stopped")
                + ", and remove their addresses from all clients: together they could still serve the old data.";
        String text = describe(recovery.survivor()) + "\n" + FoundedReport.text(recovery.founded())
                + (keepsMembers
                        ? "\nKeep the other nodes stopped until this one serves and they can reach it: together they"
                                + " could still serve the old data, and take writes that the new cluster never gets."
                        : warning)
                + recovery.kept()
                        .map(kept -> "\nThe old data is kept in " + kept)
                        .orElse("");
        founding.output().print(console, text, FoundedReport.cluster(recovery.founded()), () -> json);
    }
}
