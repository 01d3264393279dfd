package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import java.net.URI;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Reads the addresses of nodes, for all commands. An invalid one is a usage error that names the fix. */
public final class Addresses {
    static final Terms OPTIONS = new Terms("--endpoints", "--user and --password", "--cacert, --cert and --key");

    private Addresses() {}

    /** Reads a list. With {@code secure}, an address without a scheme means https. */
    public static List<URI> parseAll(String list, boolean secure) {
        try {
            return Endpoints.parseAll(list, () -> secure, OPTIONS);
        } catch (IllegalArgumentException invalid) {
            throw usage(invalid);
        }
    }

    static URI parse(String text, BooleanSupplier secure) {
        try {
            return Endpoints.parse(text, secure, OPTIONS);
        } catch (IllegalArgumentException invalid) {
            throw usage(invalid);
        }
    }

    private static CommandFailure usage(IllegalArgumentException invalid) {
        return new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
    }
}
