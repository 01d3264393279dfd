package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cli.setup.Names.usage;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.setup.ClusterDirectory.Shared;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.shell.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv setup}: the commands for the directory of a cluster. Only {@link SetupUserCommand} sends requests. */
@Command(
        name = "setup",
        description = "Write the certificates, settings and systemd units for a cluster of servers.",
        synopsisSubcommandLabel = "COMMAND",
        footer = """
                All commands work on one directory, which has the CA of the cluster. Keep it off the servers. \
                Only you can read its keys. Apart from 'renew', no command replaces a file.

                JSON fields: files.

                Examples:
                  paxoskv setup cluster prod n1=n1.example.org n2=n2.example.org n3=n3.example.org
                  paxoskv setup user prod shop --readwrite shop/
                """)
public final class SetupCommand {
    static final String DIRECTORY = "The directory that 'paxoskv setup cluster' has written.";

    private static final String SERVER = "NAME=HOST[:PORT]";
    private static final String SERVERS = "The name of each server, and its host name or IP address. PORT is the peer"
            + " port (default: 3000). The HTTP port is 1000 above it, and the gRPC port 2000.";
    /** A node takes no more seeds. */
    private static final int MOST_SERVERS = 64;

    private final Console console;

    private SetupCommand(Console console) {
        this.console = console;
    }

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new SetupCommand(console)).addSubcommand(new SetupUserCommand(console));
    }

    @Command(name = "cluster", description = "Write all files for a new cluster.", footer = """
                    The directory gets a CA, the certificate and the password of the user 'root', and these directories:

                    - 'servers/NAME' has the certificate, the settings and the unit of one server.
                    - 'backup' has a timer for encrypted backups, its key and its certificate, and the unit of an archiver.
                    - 'prometheus' has the scrape configuration and the alert rules.

                    Copy one of the first two to its machine, and run the script 'install' in it as root.

                    Each certificate of the CA with the common name 'root' is an administrator. So give --ca-cert \
                    a CA that serves only this cluster, such as an intermediate CA. The CAs above it are not trusted.

                    Examples:
                      paxoskv setup cluster prod n1=n1.example.org n2=n2.example.org n3=n3.example.org
                      paxoskv setup cluster prod a=fd00::1 b=fd00::2 c=fd00::3 --san kv.example.org
                      paxoskv setup cluster test n1=10.0.0.1 --ca-cert ca.pem --ca-key ca-key.pem
                    """)
    int cluster(
            @Mixin IssuerOptions issuing,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "DIRECTORY", description = "A new or empty directory.") Path path,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = SERVER, description = SERVERS) List<String> typed,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "The name of the cluster in alerts (default: that of DIRECTORY).")
                    @Nullable String name,
            @Option(
                            names = "--san",
                            paramLabel = "HOST",
                            split = ",",
                            description = "A further host name or IP address for the certificate of each server, such"
                                    + " as that of a load balancer. You can repeat it.")
                    @Nullable List<String> hosts,
            @Option(
                            names = "--ca-cert",
                            paramLabel = "FILE",
                            description = "The certificate of an existing CA (PEM), in place of a new CA.")
                    @Nullable Path authority) {
        if (String.valueOf(path.getFileName()).contains("=")) {
            throw usage("expected a directory before the servers, but got \"" + path + "\"");
        }
        ClusterDirectory directory = new ClusterDirectory(path);
        List<Server> servers = parse(typed, List.of());
        Shared shared = new Shared(
                Names.ofCluster(name != null ? name : directory.name()),
                hosts == null ? List.of() : hosts.stream().map(Names::host).toList());
        if (!directory.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    path + " is not empty; name a new directory, or add a server with 'paxoskv setup server'");
        }
        Issuer issuer = issuing.forNewCluster(shared.name(), authority, console);
        NewFiles files = new ClusterFiles(directory, shared, issuer).ofCluster(servers, authority == null);
        files.write();
        print(output, files.paths(), stepsForCluster(directory, shared.name(), servers));
        return ExitCode.OK;
    }

    private static List<String> stepsForCluster(ClusterDirectory directory, String name, List<Server> servers) {
        List<String> lines = new ArrayList<>(written(directory, servers));
        lines.add("wrote " + directory.backup() + " for the machine that keeps the backups");
        lines.add("wrote " + directory.prometheus() + " for Prometheus");
        lines.add("Keep a copy of " + directory.path() + " in a safe place: a restore is impossible without its"
                + " backup/backup.keys.");
        lines.add("Copy each server's directory to it, and run 'sudo DIRECTORY/install TARBALL' there. Then connect:");
        lines.add("  paxoskv context set " + name + " --endpoints " + ShellWord.of(ClusterFiles.endpoints(servers))
                + " --cacert " + ShellWord.of(directory.authority())
                + " --cert " + ShellWord.of(directory.path().resolve("root.pem"))
                + " --key " + ShellWord.of(directory.path().resolve("root-key.pem")));
        return lines;
    }

    @Command(name = "server", description = "Write the files for a server that joins a running cluster.", footer = """
                    The command also writes the server's file for Prometheus. Install the server, and then add it \
                    with 'paxoskv member add'.

                    For a cluster that was set up by hand, name a directory with its 'ca.pem', and add --seeds.

                    Examples:
                      paxoskv setup server prod n4=n4.example.org
                    """)
    int server(
            @Mixin IssuerOptions issuing,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "DIRECTORY", description = DIRECTORY) Path path,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = SERVER, description = SERVERS) List<String> typed,
            @Option(
                            names = "--seeds",
                            paramLabel = "HOST[:PORT]",
                            split = ",",
                            description = "The peer addresses of members (default: the servers in DIRECTORY).")
                    @Nullable List<String> typedSeeds) {
        ClusterDirectory directory = new ClusterDirectory(path);
        Issuer issuer = issuing.of(directory, console);
        List<Server> existing = directory.servers();
        List<Server> servers = parse(typed, existing);
        List<Address> seeds = typedSeeds != null
                ? typedSeeds.stream().map(Server::peerAddress).toList()
                : existing.stream().map(Server::peer).toList();
        if (seeds.isEmpty()) {
            throw usage(path + " has no servers; name the peer addresses of the members with --seeds");
        }
        Shared shared =
                directory.shared().orElseGet(() -> new Shared(directory.name().replaceAll("[^\\w-]", "-"), List.of()));
        NewFiles files = new ClusterFiles(directory, shared, issuer).ofJoining(servers, seeds);
        files.write();
        List<String> lines = new ArrayList<>(written(directory, servers));
        lines.add("Copy the directory to its server, and run 'sudo DIRECTORY/install TARBALL' there. Then add it:");
        servers.forEach(server -> lines.add("  paxoskv member add " + ShellWord.of(server.url()) + " --voter"));
        lines.add("Also give Prometheus the new file in " + directory.prometheus() + ".");
        print(output, files.paths(), lines);
        return ExitCode.OK;
    }

    @Command(
            name = "renew",
            description = "Renew the certificates of all servers and users, of root and of the backups.",
            footer = """
                    The keys and names stay the same. The command keeps the old certificates in the directory \
                    'previous', and they stay valid until they expire.

                    Afterwards, copy each directory to its machine again, and run its script 'install'. Nodes use \
                    the new certificate without a restart.

                    Examples:
                      paxoskv setup renew prod
                    """)
    int renew(
            @Mixin IssuerOptions issuing,
            @Mixin Output output,
            @Parameters(paramLabel = "DIRECTORY", description = DIRECTORY) Path path) {
        ClusterDirectory directory = new ClusterDirectory(path);
        Renewal renewal = Renewal.run(directory, issuing.of(directory, console));
        List<String> lines = new ArrayList<>();
        renewal.certificates()
                .forEach((file, certificate) -> lines.add("renewed " + file + " until "
                        + certificate.getNotAfter().toInstant()));
        lines.add("The old certificates are in " + renewal.previous() + ".");
        lines.add("Install the directories of the servers and of the backups again, and give each application its"
                + " client.pem.");
        print(output, renewal.certificates().keySet(), lines);
        return ExitCode.OK;
    }

    private static List<Server> parse(List<String> typed, List<Server> existing) {
        if (typed.size() + existing.size() > MOST_SERVERS) {
            throw usage("a directory can have at most " + MOST_SERVERS + " servers");
        }
        List<Server> servers = typed.stream().map(Server::parse).toList();
        Server.requireCompatible(
                Stream.concat(existing.stream(), servers.stream()).toList());
        return servers;
    }

    private static List<String> written(ClusterDirectory directory, List<Server> servers) {
        return servers.stream()
                .map(server -> "wrote " + directory.server(server.name()) + " for " + server.peer())
                .toList();
    }

    private void print(Output output, Collection<Path> files, List<String> lines) {
        print(console, output, files, lines);
    }

    /** Prints the lines for people, and the files for programs. */
    static void print(Console console, Output output, Collection<Path> files, List<String> lines) {
        List<String> paths = files.stream().map(Path::toString).toList();
        output.printStored(console, output.isRaw() ? paths : lines, () -> {
            ObjectNode json = OutputJson.object();
            ArrayNode array = json.putArray("files");
            paths.forEach(array::add);
            return json;
        });
    }
}
