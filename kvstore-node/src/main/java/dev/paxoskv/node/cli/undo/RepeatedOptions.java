package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.shell.ShellWord;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The connection options for a command that this one prints. Without them, it could change another cluster. */
final class RepeatedOptions {
    private static final List<String> NOT_SECRET =
            List.of("--context", "--endpoints", "--cacert", "--cert", "--key", "--password-file", "--token-file");

    private RepeatedOptions() {}

    /** Returns the options that the user gave, each after a space, without passwords and tokens. */
    static String of(ParseResult given) {
        StringBuilder text = new StringBuilder();
        for (String name : NOT_SECRET) {
            valuesOf(given, name).forEach(value -> text.append(option(name, value)));
        }
        boolean isOnlyName = given.hasMatchedOption("--password") || given.hasMatchedOption("--password-file");
        for (String user : valuesOf(given, "--user")) {
            text.append(option("--user", isOnlyName ? user : user.split(":", 2)[0]));
        }
        return text.toString();
    }

    private static List<String> valuesOf(ParseResult given, String name) {
        OptionSpec option = given.matchedOption(name);
        return option == null ? List.of() : option.originalStringValues();
    }

    static String option(String name, String value) {
        return " " + name + (value.startsWith("-") ? "=" : " ") + ShellWord.of(value);
    }
}
