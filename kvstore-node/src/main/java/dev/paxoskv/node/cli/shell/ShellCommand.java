package dev.paxoskv.node.cli.shell;

import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.cli.usage.CommandWords;
import dev.paxoskv.node.platform.input.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionStrategy;

/** {@code paxoskv shell}: runs many commands in one process, which avoids the start of a JVM for each. */
@Command(name = "shell", description = "Run commands from a prompt, or from standard input.", footer = """
                The shell runs one command per line. All commands run in one process, which saves their startup \
                time. Write them without 'paxoskv'. The connection options of the shell apply to every command that \
                has no --context.

                At the prompt, Tab completes commands, options and keys, and the arrow keys recall earlier commands. \
                'exit' or Ctrl-D ends the shell.

                From standard input, the shell skips lines that start with '#', and joins a line that ends with a \
                backslash with the next one. It stops at the first command that fails, and exits with the code of \
                that command.

                Examples:
                  paxoskv shell --endpoints http://node-1:4000
                  paxoskv shell <<'END'
                  put greeting hello
                  get greeting
                  END
                """)
public final class ShellCommand extends ClientCommand {
    private static final Set<String> REJECTED = Set.of("shell", "node", "etcd", "local");
    private static final Set<String> EXIT = Set.of("exit", "quit");

    private final Function<Console, Commands> commandsOn;

    /** A shell whose commands use the streams that it gives to {@code commandsOn}. */
    public ShellCommand(Console console, Function<Console, Commands> commandsOn) {
        super(console);
        this.commandsOn = commandsOn;
    }

    @Override
    @SuppressWarnings("SystemConsoleNull") // it is null again since JDK 25 if there is no terminal
    public Integer call() {
        endpoints.addresses(); // rejects invalid options now
        endpoints.askForLogin(); // so that not each command asks for the password
        java.io.Console terminal = System.console();
        try {
            return terminal != null && terminal.isTerminal() ? prompt() : runAll();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, new TextInput(console, TextInput.STANDARD_INPUT).describe(e));
        }
    }

    private int prompt() throws IOException {
        Commands commands = commandsOn.apply(console);
        try (Prompt prompt = Prompt.open(new Completer(commands, endpoints))) {
            for (String line = prompt.readLine(); line != null && !isEnd(line); line = prompt.readLine()) {
                Iterator<String> pasted = line.lines().iterator();
                Script script = new Script(() -> pasted.hasNext() ? pasted.next() : null);
                while (pasted.hasNext()) {
                    var _ = runNext(commands, script);
                }
            }
        }
        return ExitCode.OK;
    }

    private int runAll() throws IOException {
        Commands commands = commandsOn.apply(new Console(new Taken(), console.out(), console.err()));
        TextReader lines = new TextReader(console.in(), "standard input");
        Script script = new Script(() -> lines.readLine(Script.LONGEST_COMMAND));
        OptionalInt exitCode = runNext(commands, script);
        while (exitCode.equals(OptionalInt.of(ExitCode.OK))) {
            exitCode = runNext(commands, script);
        }
        exitCode.ifPresent(_ -> console.err().println("paxoskv: stopped at line " + lines.lineNumber()));
        return exitCode.orElse(ExitCode.OK);
    }

    /** Returns the exit code of the next command; empty at the end of the script. */
    private OptionalInt runNext(Commands commands, Script script) throws IOException {
        String command;
        try {
            command = script.next();
        } catch (CommandFailure incomplete) {
            console.err().println("paxoskv: " + incomplete.getMessage());
            return OptionalInt.of(ExitCode.USAGE);
        }
        return command == null || isEnd(command) ? OptionalInt.empty() : OptionalInt.of(run(commands, command));
    }

    private static boolean isEnd(String line) {
        return EXIT.contains(line.strip());
    }

    private int run(Commands commands, String line) {
        List<String> words = ShellWords.split(line);
        if (!words.isEmpty() && words.getFirst().equals("paxoskv")) {
            words = words.subList(1, words.size());
        }
        if (words.isEmpty()) {
            return ExitCode.OK;
        }
        String name = CommandWords.command(words, commands.names());
        if (REJECTED.contains(name)) {
            console.err().println("paxoskv: run '" + name + "' outside of this shell");
            return ExitCode.USAGE;
        }
        CommandLine top = commands.create(words);
        IExecutionStrategy usual = top.getExecutionStrategy();
        top.setExecutionStrategy(parsed -> {
            EndpointOptions.of(parsed.asCommandLineList().getLast()).ifPresent(own -> own.inherit(endpoints));
            return usual.execute(parsed);
        });
        int exitCode = top.execute(words.toArray(String[]::new));
        console.out().flush();
        return exitCode;
    }

    /** The standard input of the commands of a script. They would read the rest of the script. */
    private static final class Taken extends InputStream {
        @Override
        public int read() throws IOException {
            throw new IOException("the shell reads its commands from it; use a file");
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return read();
        }
    }
}
