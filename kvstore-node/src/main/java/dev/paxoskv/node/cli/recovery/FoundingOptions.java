package dev.paxoskv.node.cli.recovery;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.data.recovery.Created;
import dev.paxoskv.node.data.recovery.FirstMember;
import dev.paxoskv.node.data.recovery.Origin;
import dev.paxoskv.node.data.recovery.RestoreResult;
import dev.paxoskv.node.data.recovery.RevisionBump;
import dev.paxoskv.node.data.recovery.SavedStanding;
import dev.paxoskv.node.data.recovery.Survivor;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that found a cluster in a data directory: cluster id, revision, storage engine. */
@SuppressWarnings("unused") // picocli sets the fields
final class FoundingOptions {
    private static final long MOST_REVISIONS = 1_000_000_000_000_000L;
    private static final String NO_CLUSTER = "none";

    @Option(
            names = "--cluster-id",
            paramLabel = "NEW",
            description = "The id of the new cluster: 16 random hexadecimal digits, not all 0 (default: random). Give"
                    + " the same id to each attempt, so that a script can safely repeat the command: after a"
                    + " completed run, it changes nothing.")
    private @Nullable String clusterId;

    @Option(
            names = "--replaces",
            paramLabel = "OLD",
            defaultValue = "${env:PAXOSKV_REPLACES}",
            description = "The id of the cluster that the new one replaces, with or without leading zeros, or 'none'."
                    + " If --peer is the address of an old member, spelled as in the old member list, the other"
                    + " old members stop serving when they reach the new node, even if they are a majority."
                    + " Default: $PAXOSKV_REPLACES. If neither is set, 'recover' at the address of a member replaces"
                    + " the lost cluster, and any other run replaces none.")
    private @Nullable String replaces;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            defaultValue = StorageEngines.DEFAULT,
            description = "The storage engine of the data directory (default: ${DEFAULT-VALUE}).")
    private String engine = StorageEngines.DEFAULT;

    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description = "Add N to the revision, so that the new cluster reuses no revision that clients have seen."
                    + " With 0, old revisions can still be read. By default, the new revision is 200,000 times the"
                    + " seconds since the start of 2026. For a snapshot of a fenced etcd, the default is 0.")
    private @Nullable Long addedRevisions;

    @Mixin
    private Output output = new Output();

    /** The options for the only member. A restore requires all of them, whereas a recovery has defaults. */
    record MemberOptions(
            @Nullable String name,
            @Nullable String peer,
            @Nullable String http,
            @Nullable String grpc) {}

    /** Returns the id for the new cluster, if it was given. */
    Optional<ClusterId> wantedCluster() {
        return Optional.ofNullable(clusterId).map(text -> clusterId("--cluster-id", text));
    }

    /** Returns the cluster that {@code --replaces} names. */
    Optional<ClusterId> replaced() {
        Optional<ClusterId> old = Optional.ofNullable(replaces)
                .filter(text -> !text.equals(NO_CLUSTER))
                .map(FoundingOptions::replacedId);
        if (old.isPresent() && old.equals(wantedCluster())) {
            throw usage("--cluster-id must differ from --replaces, so that old nodes cannot join");
        }
        return old;
    }

    /** Whether the user has said that the new cluster is a copy, beside which the old one may run. */
    boolean isCopy() {
        return NO_CLUSTER.equals(replaces);
    }

    /** Fails if an earlier run has replaced another cluster, and warns if the new node cannot stop old members that return. */
    void checkReplaced(Console console, Path directory, RestoreResult result, boolean isRecovery) {
        if (replaces == null) {
            return;
        }
        Optional<ClusterId> saved = SavedStanding.replaced(directory, result.member());
        if (!saved.equals(replaced())) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "--replaces has no effect, because an earlier run has created the cluster. It replaces "
                            + saved.map(ClusterId::toString).orElse(NO_CLUSTER));
        }
        if (saved.isPresent() && result instanceof Created created) {
            doubt(saved.get(), created.origin(), created.peerAddress(), isRecovery)
                    .ifPresent(text -> console.err().println("warning: " + text));
        }
    }

    private static Optional<String> doubt(ClusterId replaced, Origin origin, String peer, boolean isRecovery) {
        if (origin.cluster().equals(Optional.of(replaced))) {
            return origin.hasMemberAt(peer)
                    ? Optional.empty()
                    : Optional.of("--replaces stops the old members only if --peer is the address of one of them,"
                            + " but this data lists no member at " + peer + ". Keep the old members stopped");
        }
        // the recovery of an only member leaves nobody to stop
        return origin.cluster()
                .filter(_ -> !isRecovery || origin.members().size() > 1)
                .map(source -> "the new cluster replaces cluster " + replaced + ", but its data is from cluster "
                        + source + ", whose members it does not stop");
    }

    /** Whether the new node has the address of a member of the cluster that {@code --replaces} names, as far as its data tells. */
    boolean stopsOldMembers(RestoreResult result) {
        return result instanceof Created created
                && created.origin().cluster().equals(replaced())
                && created.origin().hasMemberAt(created.peerAddress());
    }

    /** etcdctl prints ids without leading zeros. */
    private static ClusterId replacedId(String text) {
        if (!text.matches("\\p{XDigit}{1,16}") || text.matches("0+")) {
            throw usage("--replaces must be a cluster id of up to 16 hexadecimal digits, not all 0, or 'none', got \""
                    + text + "\"");
        }
        return new ClusterId(Long.parseUnsignedLong(text, 16));
    }

    /** Returns the given id, or else a random one. */
    ClusterId cluster() {
        return wantedCluster()
                .orElseGet(() -> new ClusterId(new SecureRandom()
                        .longs()
                        .filter(number -> number != 0)
                        .findFirst()
                        .orElseThrow()));
    }

    /** Returns how to raise the revision. */
    RevisionBump bump() {
        return addedRevisions == null ? RevisionBump.byClock(Clock.systemUTC()) : adding(addedRevisions);
    }

    /** The same for a store that has made no revision after its snapshot, so that its clients can continue where they were. */
    RevisionBump bumpOfLastState() {
        return addedRevisions == null ? RevisionBump.NONE : adding(addedRevisions);
    }

    private static RevisionBump adding(long added) {
        if (added < 0 || added > MOST_REVISIONS) {
            throw usage("invalid --bump-revision " + added + ": expected a number from 0 to " + MOST_REVISIONS);
        }
        return _ -> added;
    }

    StorageEngine engine() {
        return StorageEngines.named(engine);
    }

    Output output() {
        return output;
    }

    /** Returns the member for a recovery. To acknowledge the loss of a cluster at a member's address is to replace it. */
    FirstMember successor(MemberOptions given, Survivor survivor) {
        FirstMember founder = founder(given, survivor.founder());
        return replaces == null && survivor.hasMemberAt(founder.peerAddress())
                ? founder.replacing(survivor.genesis().cluster())
                : founder;
    }

    /** Returns the given value, else the known one; fails if there is neither. */
    FirstMember founder(MemberOptions given, Optional<FirstMember> known) {
        return new FirstMember(
                pick("--name", given.name(), known.map(FirstMember::name)),
                address("--peer", given.peer(), known.map(FirstMember::peerAddress)),
                address("--http", given.http(), known.map(FirstMember::httpAddress)),
                address("--grpc", given.grpc(), known.map(FirstMember::grpcAddress)),
                replaced().orElse(null),
                List.of());
    }

    private static String address(String option, @Nullable String given, Optional<String> known) {
        String address = pick(option, given, known);
        try {
            if (given != null && Address.parse(given, option).host().isEmpty()) {
                throw usage(option + " needs a host that other machines can reach, got \"" + given + "\"");
            }
            return address;
        } catch (ConfigException wrong) {
            throw usage(String.valueOf(wrong.getMessage()));
        }
    }

    private static String pick(String option, @Nullable String given, Optional<String> known) {
        if (given != null) {
            return given;
        }
        return known.orElseThrow(
                () -> usage(option + " is missing: the new cluster's node needs --name, --peer, --http and --grpc"));
    }

    /** Formats a cluster id. */
    static ClusterId clusterId(String option, String text) {
        try {
            ClusterId id = new ClusterId(Long.parseUnsignedLong(text, 16));
            if (id.toString().equalsIgnoreCase(text) && id.value() != 0) {
                return id;
            }
        } catch (NumberFormatException _) {
            // rejected below, like an id of the wrong length
        }
        throw usage(option + " must be a cluster id of 16 hexadecimal digits, not all 0, got \"" + text + "\"");
    }

    private static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }
}
