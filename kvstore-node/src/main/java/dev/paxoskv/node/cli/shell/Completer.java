package dev.paxoskv.node.cli.shell;

import dev.paxoskv.node.cli.client.ClusterNames;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Contexts;
import dev.paxoskv.node.cli.usage.CommandWords;
import dev.paxoskv.node.platform.input.Visible;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Finds the words that can continue a command line: commands, options, their values, keys, members, contexts. */
final class Completer {
    /** The only candidate where the shell itself completes names of files. */
    static final Candidate FILES = new Candidate(":files", "");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Commands commands;
    private final EndpointOptions inherited;
    private final Duration timeout;

    /** A completer for lines that take the options of the connection from {@code inherited} if they have none. */
    Completer(Commands commands, EndpointOptions inherited) {
        this(commands, inherited, TIMEOUT);
    }

    Completer(Commands commands, EndpointOptions inherited, Duration timeout) {
        this.commands = commands;
        this.inherited = inherited;
        this.timeout = timeout;
    }

    /** A word, and a short text that may be empty. */
    record Candidate(String value, String description) {}

    /**
     * Returns the candidates for the last word, or none if they cannot be found in a moment.
     *
     * @param words the words after {@code paxoskv}; the last one is incomplete
     */
    List<Candidate> complete(List<String> words) {
        AtomicReference<List<Candidate>> result = new AtomicReference<>(List.of());
        Thread search = Thread.ofVirtual().start(() -> {
            try {
                result.set(candidates(words));
            } catch (CommandFailure | CommandLine.PicocliException _) {
                // an error message would destroy the line that the user types
            }
        });
        try {
            if (!search.join(timeout)) {
                search.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return result.get();
    }

    private List<Candidate> candidates(List<String> words) {
        String word = words.getLast();
        List<String> typed = words.subList(0, words.size() - 1);
        if (typed.isEmpty() && !word.startsWith("-")) {
            return matching(word, commands.names());
        }
        CommandLine top = commands.create(typed);
        List<String> before = CommandWords.ordered(top, typed);
        CommandLine command = top;
        int depth = 0;
        CommandLine next = depth < before.size() ? command.getSubcommands().get(before.get(depth)) : null;
        while (next != null) {
            command = next;
            command.getCommandSpec().parser().collectErrors(true); // the line is incomplete
            depth++;
            next = depth < before.size() ? command.getSubcommands().get(before.get(depth)) : null;
        }
        if (!command.getSubcommands().isEmpty()) {
            return beforeCommand(command, typed.isEmpty() ? "" : typed.getLast(), word);
        }
        top.parseArgs(before.toArray(String[]::new)); // sets the options of the connection
        return candidates(command, before.subList(depth, before.size()), word);
    }

    /** Returns the candidates where a subcommand or a global option can stand. */
    private List<Candidate> beforeCommand(CommandLine parent, String previous, String word) {
        return switch (previous) {
            case "--context" -> matching(word, Contexts.ofUser().names());
            case "--cacert", "--cert", "--key", "--password-file", "--token-file" -> List.of(FILES);
            case String option when CommandWords.GLOBAL_OPTIONS.contains(option) -> List.of();
            case String _
            when word.startsWith("-") ->
                Stream.concat(
                                options(parent.getCommandSpec(), word).stream(),
                                matching(word, CommandWords.GLOBAL_OPTIONS).stream())
                        .toList();
            default ->
                matching(
                        word,
                        parent.getParent() == null
                                ? commands.names()
                                : List.copyOf(parent.getSubcommands().keySet()));
        };
    }

    private List<Candidate> candidates(CommandLine command, List<String> arguments, String word) {
        CommandSpec spec = command.getCommandSpec();
        OptionSpec previous = arguments.isEmpty() ? null : spec.findOption(arguments.getLast());
        if (previous != null && takesValue(previous)) {
            return values(previous, command, word);
        }
        if (word.startsWith("-")) {
            return options(spec, word);
        }
        int index = positionals(spec, arguments);
        for (PositionalParamSpec parameter : spec.positionalParameters()) {
            if (parameter.index().contains(index)) {
                return values(parameter, command, word);
            }
        }
        return List.of();
    }

    private static boolean takesValue(OptionSpec option) {
        return option.arity().max() > 0;
    }

    private static int positionals(CommandSpec spec, List<String> arguments) {
        int count = 0;
        for (int i = 0; i < arguments.size(); i++) {
            OptionSpec option = spec.findOption(arguments.get(i));
            if (option != null && takesValue(option)) {
                i++;
            } else if (!arguments.get(i).startsWith("-")) {
                count++;
            }
        }
        return count;
    }

    private static List<Candidate> options(CommandSpec spec, String prefix) {
        List<Candidate> candidates = new ArrayList<>();
        for (OptionSpec option : spec.options()) {
            String name = firstLongName(option);
            if (!option.hidden() && name.startsWith(prefix)) {
                String description = option.description().length == 0 ? "" : option.description()[0];
                candidates.add(new Candidate(
                        name, description.replaceFirst("[.:;(].*", "").strip()));
            }
        }
        return candidates;
    }

    /** The names after it are aliases. */
    private static String firstLongName(OptionSpec option) {
        return Arrays.stream(option.names())
                .filter(name -> name.startsWith("--"))
                .findFirst()
                .orElse(option.longestName());
    }

    private List<Candidate> values(ArgSpec argument, CommandLine command, String word) {
        Object[] constants = argument.type().getEnumConstants();
        if (constants != null) {
            return matching(
                    word,
                    Arrays.stream(constants)
                            .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                            .toList());
        }
        boolean prefix =
                argument instanceof OptionSpec option && option.longestName().equals("--prefix");
        return switch (prefix ? "KEY" : argument.paramLabel()) {
            case "KEY", "PREFIX" -> matching(word, ClusterNames.keys(endpoints(command), word));
            case "MEMBER" -> matching(word, ClusterNames.members(endpoints(command)));
            case "COMMAND" -> matching(word, commands.names());
            case "CONTEXT" -> matching(word, Contexts.ofUser().names());
            case "FILE", "DIR", "DATA_DIR" -> List.of(FILES);
            default -> List.of();
        };
    }

    private EndpointOptions endpoints(CommandLine command) {
        EndpointOptions own = EndpointOptions.of(command).orElseGet(EndpointOptions::new);
        own.inherit(inherited);
        return own;
    }

    private static List<Candidate> matching(String prefix, List<String> values) {
        return values.stream()
                .filter(value -> value.startsWith(prefix))
                .filter(value -> value.codePoints().noneMatch(Visible::isHidden)) // a shell would print them
                .map(value -> new Candidate(value, ""))
                .toList();
    }
}
