package dev.paxoskv.node.cli.client;

import dev.paxoskv.node.cli.common.Output;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Who made a change, in a table. It is only there on request or on a terminal, because scripts count the columns. */
public final class AuthorColumn {

    /** No user looks like this, because a backslash in a name is escaped. */
    public static final String UNKNOWN = "\\unknown";

    @Option(
            names = "--authors",
            negatable = true,
            description = "Show who made each change (default: on a terminal, if that is known).")
    private @Nullable Boolean wanted;

    /** Shows the column also without a terminal, unless the user has turned it off. */
    public void showByDefault() {
        wanted = Objects.requireNonNullElse(wanted, true);
    }

    /** Whether to show the column, given whether it is useful on a terminal. */
    public boolean isShown(boolean isUseful) {
        return wanted == null ? isUseful && Output.isOnTerminal() : wanted;
    }

    public static String of(@Nullable String user, @Nullable Boolean leaseExpired, @Nullable Boolean isHidden) {
        if (user != null) {
            return OneLine.of(user);
        }
        return Objects.equals(isHidden, true) ? "\\hidden" : Objects.equals(leaseExpired, true) ? "\\expired" : UNKNOWN;
    }
}
