package dev.paxoskv.node.cli.setup;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Visible;
import java.util.regex.Pattern;

/** Checks names and hosts. They go into paths, settings, certificates and YAML, so they must need no quoting in any. */
final class Names {
    /** With its prefix, the name of a server fits the 64 characters of a common name. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,49}");

    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";
    /** A name whose last label is a number is a mistyped address. */
    private static final Pattern DNS_NAME = Pattern.compile("(?:" + LABEL + "\\.)*(?!\\d+$)" + LABEL);

    private static final int LONGEST_HOST = 253;

    private Names() {}

    /** Checks the name of a server or a user. */
    static String of(String kind, String name) {
        if (!NAME.matcher(name).matches()) {
            throw usage("invalid name of a " + kind + " \"" + name
                    + "\": expected up to 50 letters, digits, dots, dashes and underscores");
        }
        return name;
    }

    /** In the names of Prometheus' files, a dot ends the name of the cluster. */
    static String ofCluster(String name) {
        if (!NAME.matcher(name).matches() || name.contains(".")) {
            throw usage("invalid name of a cluster \"" + name
                    + "\": expected up to 50 letters, digits, dashes and underscores; give one with --name");
        }
        return name;
    }

    /** Returns a host name or an IP address in the form for a certificate. */
    static String host(String typed) {
        String host = Hosts.canonical(typed);
        boolean valid = Hosts.isIpAddress(typed)
                ? !Hosts.isWildcard(typed) && !typed.contains("%") && !host.startsWith("::ffff:")
                : host.length() <= LONGEST_HOST && DNS_NAME.matcher(host).matches();
        if (!valid) {
            throw usage("invalid host \"" + typed + "\": expected a host name of letters, digits, dashes and dots, or"
                    + " an IP address that other machines can connect to, without a zone");
        }
        return host;
    }

    static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, Visible.line(message));
    }
}
