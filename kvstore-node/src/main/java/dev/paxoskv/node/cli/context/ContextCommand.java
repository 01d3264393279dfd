package dev.paxoskv.node.cli.context;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Contexts;
import dev.paxoskv.node.cli.common.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code paxoskv context}: the commands for contexts. */
@Command(
        name = "context",
        description = "Store the endpoints and credentials of clusters under names, and select one of them.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  paxoskv context set test --endpoints http://test-1:4000",
            "  paxoskv context use test"
        })
public final class ContextCommand {
    private final Console console;

    private ContextCommand(Console console) {
        this.console = console;
    }

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new ContextCommand(console))
                .addSubcommand(new ContextSetCommand(console))
                .addSubcommand(new ContextListCommand(console));
    }

    @Command(
            name = "use",
            description = "Make a context the current one. Exit code 3 if it does not exist.",
            footer = {
                "",
                "Examples:",
                "  paxoskv context use prod",
                "  paxoskv status --context test   # only for one command"
            })
    int use(@Parameters(paramLabel = "CONTEXT", description = "The name of the context.") String name) {
        Contexts.ofUser().use(name);
        Contexts.ofUser().check(console);
        console.out().println("the current context is " + name);
        return ExitCode.OK;
    }

    @Command(
            name = "delete",
            description = "Delete a context. Exit code 3 if it does not exist.",
            footer = {"", "Examples:", "  paxoskv context delete test"})
    int delete(@Parameters(paramLabel = "CONTEXT", description = "The name of the context.") String name) {
        Contexts.ofUser().delete(name);
        console.out().println("deleted context " + name);
        return ExitCode.OK;
    }
}
