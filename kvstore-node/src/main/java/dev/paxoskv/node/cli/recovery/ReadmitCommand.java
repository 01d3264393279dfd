package dev.paxoskv.node.cli.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.data.recovery.SavedStanding;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv readmit}: ends the exclusion of a stopped node. */
@Command(
        name = "readmit",
        description = "Show why a stopped node is excluded from its cluster, and end the exclusion with --force.",
        footer = """
                A node excludes itself, and rejects all requests, if it cannot safely serve as a member. The command \
                prints the cause, and exits with 1 if the node is excluded. --force clears that cause, and prints \
                the next one if there is any. Its effect depends on the cause:

                - If the node has met a second cluster ('second_cluster'), use --force only if that cluster is \
                permanently gone. The node then replaces that cluster, as a recovered node does: it stops the nodes \
                of that cluster that return at a member's address. It stays excluded if, at its next start, that \
                cluster serves, or another cluster serves at one of that cluster's addresses. It ignores any further \
                clusters that it has met, so keep their nodes stopped.
                - If the node's data was rolled back, or differs from that of the other members, --force can lose \
                acknowledged writes. Members that still have the evidence exclude the node again.
                - If the member was removed, it cannot be readmitted.

                --force changes nothing and exits with 4 while the second cluster serves, or while the other members \
                serve without this one. It does the same if it cannot ask them. If the members use TLS, give \
                --tls-cert, --tls-key and --tls-ca. If their machines are gone, add --assume-stopped.

                In JSON, 'out' is true if the node is excluded, and 'reason' then has the cause.

                Examples:
                  paxoskv readmit --data-dir data
                  paxoskv readmit --data-dir data --force
                """)
public final class ReadmitCommand implements Callable<Integer> {
    private final Console console;

    @Option(
            names = {"--data-dir", "--data"},
            paramLabel = "DIR",
            required = true,
            description = "The data directory of the node, which must be stopped.")
    private Path directory = Path.of("");

    @Option(
            names = "--force",
            description = "Clear the cause of the exclusion that the command shows without this option.")
    private boolean force;

    @Mixin
    private QuorumCheck quorum = new QuorumCheck();

    @Mixin
    private Output output = new Output();

    public ReadmitCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        ExistingDirectory.require(directory);
        Optional<String> reason;
        try {
            reason = SavedStanding.readmit(
                    directory, StorageEngines.named(StorageEngines.DEFAULT), force, quorum::requireNoQuorum);
        } catch (StorageException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.ERROR, "cannot use " + directory + ": " + Causes.of(failure));
        }
        ObjectNode json = OutputJson.object().put("out", reason.isPresent());
        if (reason.isPresent()) {
            output.print(console, List.of(), () -> json.put("reason", reason.get()));
            throw new CommandFailure(
                    ExitCode.ERROR,
                    force
                            ? "one cause is cleared, but the node is still excluded: " + reason.get()
                            : reason.get() + ".\nNothing was changed. To clear this cause, add --force");
        }
        output.print(console, List.of("The node is not excluded. Start it."), () -> json);
        return ExitCode.OK;
    }
}
