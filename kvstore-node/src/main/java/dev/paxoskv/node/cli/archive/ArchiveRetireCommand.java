package dev.paxoskv.node.cli.archive;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.StoreCalls;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv archive retire}: makes all members forget their archiver. */
@Command(
        name = "retire",
        description = "Clear the alarm about an archiver that you have stopped permanently.",
        footer = """
                The archive is not deleted. The members expect an archiver again as soon as one contacts them.

                JSON fields: retired.

                Examples:
                  paxoskv archive retire
                """)
final class ArchiveRetireCommand extends ClientCommand {
    @Mixin
    private Output output = new Output();

    ArchiveRetireCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        List<String> failures = endpoints.askEach(endpoints.members(), this::tell).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!failures.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "these members may still expect an archiver; fix the cause, and run the command again\n  "
                            + String.join("\n  ", failures));
        }
        output.print(
                console,
                List.of("the members expect no archiver"),
                () -> OutputJson.object().put("retired", true));
        return ExitCode.OK;
    }

    /** Returns the failure. */
    private Optional<String> tell(URI member) {
        try {
            Answer answer = endpoints.ask(member, StoreCalls.RETIRE_ARCHIVER);
            return answer.status() == HttpURLConnection.HTTP_NO_CONTENT
                    ? Optional.empty()
                    : Optional.of(member + ": " + Problem.of(answer).summary());
        } catch (IOException e) {
            return Optional.of(member + ": " + Causes.of(e));
        }
    }
}
