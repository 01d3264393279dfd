package dev.paxoskv.node.documentation;

import dev.paxoskv.node.main.CommandLines;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A call of {@code paxoskv} in shell commands.
 *
 * @param arguments the text after the name of the program
 */
record Call(String arguments) {

    /** A call at the start of a line or after an operator of the shell, up to the end of the command. */
    private static final Pattern CALL =
            Pattern.compile("(?m)(?:^ *|[|;&(] *)(?:deploy/local/)?paxoskv ((?:'[^']*'|\"[^\"]*\"|[^#|;&<>)'\"\n])*)");

    private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");

    static List<Call> allIn(String commands) {
        return CALL.matcher(commands.replace("\\\n", " "))
                .results()
                .map(call -> new Call(call.group(1).strip()))
                .toList();
    }

    /** Throws {@code ParameterException} if {@code paxoskv} would reject the arguments. */
    void parse() {
        CommandLines.parse(ARGUMENT.matcher(arguments)
                .results()
                .map(argument -> argument.group().replaceAll("['\"]", "").replaceAll("^\\$\\w+$", "1"))
                .toArray(String[]::new));
    }
}
