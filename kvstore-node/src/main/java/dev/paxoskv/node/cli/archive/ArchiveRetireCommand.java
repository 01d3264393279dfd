package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.ClusterInfo;
import dev.paxoskv.node.cli.client.Problem;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.Causes;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.http.Http;
import dev.paxoskv.node.cli.http.HttpReply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code paxoskv archive retire}: makes all members forget their archiver. */
@Command(
        name = "retire",
        description = "End the alarm about an archiver that you have stopped for good.",
        footer = {
            "",
            "The archive stays. The members expect an archiver again as soon as one contacts them.",
            "",
            "Examples:",
            "  paxoskv archive retire"
        })
final class ArchiveRetireCommand extends ClientCommand {
    private static final int MOST_ANSWER_BYTES = 64 << 10;

    ArchiveRetireCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        List<URI> members;
        try (RestClient client = endpoints.connect()) {
            members = ClusterInfo.of(client.read(RestPaths.CLUSTER)).members().stream()
                    .map(member -> endpoints.member(member.httpAddress()))
                    .toList();
        }
        List<String> failures = endpoints.askEach(members, this::tell).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!failures.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "these members may still expect an archiver; fix the cause, and run the command again\n  "
                            + String.join("\n  ", failures));
        }
        console.out().println("the members expect no archiver");
        return ExitCode.OK;
    }

    /** Returns the failure. */
    private Optional<String> tell(URI member) {
        try (Http http = endpoints.http()) {
            HttpReply reply = http.send(member, "DELETE", RestSource.ARCHIVER, new byte[0], Map.of());
            Answer answer = new Answer(
                    member, reply.status(), reply.headers(), reply.body().readNBytes(MOST_ANSWER_BYTES));
            return reply.status() == HttpURLConnection.HTTP_NO_CONTENT
                    ? Optional.empty()
                    : Optional.of(member + ": " + Problem.of(answer).summary());
        } catch (IOException e) {
            return Optional.of(member + ": " + Causes.of(e));
        }
    }
}
