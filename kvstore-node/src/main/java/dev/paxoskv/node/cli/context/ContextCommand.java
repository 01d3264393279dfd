package dev.paxoskv.node.cli.context;

import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Contexts;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code paxoskv context}: the commands for contexts. */
@Command(
        name = "context",
        description = "Store the endpoints and credentials of clusters under names, and select one of them.",
        synopsisSubcommandLabel = "COMMAND",
        footer = """
                The JSON of 'set', 'use' and 'delete' has the field 'name'. That of 'set' and 'use' also has \
                'current'.

                Examples:
                  paxoskv context set test --endpoints http://test-1:4000
                  paxoskv context use test
                """)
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
    int use(
            @Mixin Output output,
            @Parameters(paramLabel = "CONTEXT", description = "The name of the context.") String name) {
        Contexts.ofUser().use(name);
        Contexts.ofUser().check(console);
        output.print(
                console,
                "the current context is " + name,
                name,
                () -> OutputJson.object().put("name", name).put("current", true));
        return ExitCode.OK;
    }

    @Command(
            name = "delete",
            description = "Delete a context. Exit code 3 if it does not exist.",
            footer = {"", "Examples:", "  paxoskv context delete test"})
    int delete(
            @Mixin Output output,
            @Parameters(paramLabel = "CONTEXT", description = "The name of the context.") String name) {
        Contexts.ofUser().delete(name);
        output.print(
                console,
                "deleted context " + name,
                name,
                () -> OutputJson.object().put("name", name));
        return ExitCode.OK;
    }
}
