package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cli.setup.Names.usage;
import static java.util.stream.Collectors.joining;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv setup user}: creates the user of an application, and writes its credentials. */
@Command(
        name = "user",
        description = "Create the user of an application, with a role for its prefixes and a client certificate.",
        footer = """
                The user has no password, and its role has the same name. The command writes 'users/NAME' in \
                DIRECTORY, with the certificate, its key, the CA, and the variables for clients in 'client.env'.

                If the command is interrupted, run it again. To change the permissions later, use 'paxoskv role'.

                Examples:
                  paxoskv setup user prod shop --readwrite shop/ --read flags/
                """)
final class SetupUserCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "DIRECTORY", description = SetupCommand.DIRECTORY)
    private Path path = Path.of("");

    @Parameters(index = "1", paramLabel = "NAME", description = "The name of the user.")
    private String name = "";

    @Option(
            names = "--read",
            paramLabel = "PREFIX",
            description = "Permit reading the keys with this prefix. You can repeat it.")
    private List<String> readable = List.of();

    @Option(
            names = "--readwrite",
            paramLabel = "PREFIX",
            description = "Permit reading and writing the keys with this prefix, and its locks. You can repeat it.")
    private List<String> writable = List.of();

    @Mixin
    private IssuerOptions issuing = new IssuerOptions();

    @Mixin
    private Output output = new Output();

    SetupUserCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        ApplicationUser user = ApplicationUser.of(name, readable, writable);
        ClusterDirectory directory = new ClusterDirectory(path);
        Issuer issuer = issuing.of(directory, console);
        requireSameCluster(directory, issuer);
        NewFiles files = credentials(directory.user(name), issuer);
        files.requireAbsent("; to change the permissions of the user, use 'paxoskv role'");
        try (PaxosKvClient client = endpoints.client()) {
            user.create(client.auth());
            if (!client.auth().isEnabled()) {
                console.err()
                        .println("paxoskv: warning: authentication is not enabled yet. Nodes with the settings of"
                                + " 'setup' enable it soon after their start, and reject applications until then. For"
                                + " other nodes, run 'paxoskv auth enable'");
            }
        }
        files.write();
        SetupCommand.print(
                console,
                output,
                files.paths(),
                List.of("created user " + user.describe(), "wrote its credentials to " + directory.user(name)));
        return ExitCode.OK;
    }

    /** The current context may be that of another cluster, where the certificate would be useless. */
    private void requireSameCluster(ClusterDirectory directory, Issuer issuer) {
        X509TrustManager trust = endpoints.tls().trust();
        if (!endpoints.addresses().stream().allMatch(Endpoints::isSecure)
                || trust == null
                || !List.of(trust.getAcceptedIssuers()).contains(issuer.certificate())) {
            throw usage("the connection to " + urls() + " does not use TLS with the CA in " + directory.authority()
                    + "; select that cluster with --context, or with --endpoints and --cacert");
        }
    }

    private String urls() {
        return endpoints.addresses().stream().map(URI::toString).collect(joining(","));
    }

    /** The paths are relative, because the directory moves to the application's machine. */
    private NewFiles credentials(Path own, Issuer issuer) {
        NewFiles files = new NewFiles();
        files.add(own, "client", issuer.forUser(name));
        files.add(own.resolve("ca.pem"), issuer.trusted());
        files.add(own.resolve("client.env"), """
                PAXOSKV_ENDPOINTS=%s
                PAXOSKV_CACERT=ca.pem
                PAXOSKV_CERT=client.pem
                PAXOSKV_KEY=client-key.pem
                """.formatted(urls()));
        return files;
    }
}
