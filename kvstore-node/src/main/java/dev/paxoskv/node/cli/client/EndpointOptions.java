package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.input.ClientValues;
import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Settings;
import dev.paxoskv.node.cli.common.TlsClientOptions;
import dev.paxoskv.node.cli.login.LoginOptions;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.rest.ClusterAccess;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that select the cluster. Every client command has them. {@link Settings} replaces missing ones. */
public final class EndpointOptions implements ClusterAccess {
    private static final String DEFAULT_ENDPOINT = ClientValues.DEFAULT_ENDPOINT;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    @Option(
            names = "--endpoints",
            paramLabel = "URL[,URL...]",
            description = "The HTTP addresses of up to 100 nodes, separated by commas. If one cannot serve, the next"
                    + " one is tried. Default: $PAXOSKV_ENDPOINTS, else the current context, else " + DEFAULT_ENDPOINT
                    + ".")
    private List<String> endpoints = List.of();

    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            description = "Use the settings of this context, and its login even for other endpoints (default:"
                    + " $PAXOSKV_CONTEXT, else the current context).")
    private @Nullable String context;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "The time limit for a request over all endpoints, or for each 16 KiB of a large transfer;"
                    + " at most 10m. Default: $PAXOSKV_TIMEOUT, else 15s.")
    private @Nullable Duration timeout;

    @Mixin
    private TlsClientOptions tls = new TlsClientOptions();

    @Mixin
    private final LoginOptions login;

    private @Nullable Settings settings;
    private @Nullable Console console;
    private volatile @Nullable List<URI> addresses;

    public EndpointOptions() {
        this(new LoginOptions());
    }

    EndpointOptions(LoginOptions login) {
        this.login = login;
    }

    /** Returns the options of a parsed command, if it has them. */
    public static Optional<EndpointOptions> of(CommandLine command) {
        for (CommandSpec mixin : command.getCommandSpec().mixins().values()) {
            if (mixin.userObject() instanceof EndpointOptions options) {
                return Optional.of(options);
            }
        }
        return Optional.empty();
    }

    /** Sets the streams for {@code --password-file -} and for warnings. */
    public void readFrom(Console console) {
        this.console = console;
        login.readFrom(console);
    }

    /** Takes missing options from the shell that runs the command. A command with its own context names another cluster. */
    public void inherit(EndpointOptions shell) {
        timeout = timeout != null ? timeout : shell.timeout;
        if (context == null) {
            context = shell.context;
            endpoints = endpoints.isEmpty() ? shell.endpoints : endpoints;
            tls.inherit(shell.tls);
            login.inherit(shell.login);
        }
    }

    private Settings settings() {
        if (settings == null) {
            settings = Settings.read(context, console != null ? console : Console.ofProcess());
        }
        return settings;
    }

    /** The login of a context goes only to its own endpoints, unless {@code --context} names it. */
    private Settings loginSettings() {
        Settings all = settings();
        boolean applies = all.contextOfLogin() == null
                || all.isSelected()
                || !hasExplicitEndpoints()
                || endpointsOfContext().containsAll(addresses());
        return applies ? all : all.withoutLoginOfContext();
    }

    private boolean hasExplicitEndpoints() {
        return !endpoints.isEmpty() || settings().isExplicit("endpoints");
    }

    private List<URI> endpointsOfContext() {
        return Addresses.parseAll(settings().endpointsOfContextOr(DEFAULT_ENDPOINT), tls.isSet(settings()));
    }

    public RestClient connect() {
        return new RestClient(this::http, addresses(), Addresses.OPTIONS);
    }

    /** Returns a client that uses only this node. */
    public RestClient connect(URI node) {
        return new RestClient(this::http, List.of(node), Addresses.OPTIONS);
    }

    /** Returns the public API. Commands that print more of an answer than it returns use {@link #connect}. */
    public PaxosKvClient client() {
        return PaxosKvClient.over(connect());
    }

    @Override
    public Http http() {
        Duration silence = timeout();
        Http http = new Http(isSecure() ? tls.read(settings()).context().getSocketFactory() : null, silence);
        http.setLogin(login.login(loginSettings()));
        http.setTlsRenewal(this::renewed);
        return http;
    }

    private SSLSocketFactory renewed(SSLSocketFactory previous) {
        try {
            return tls.read(settings()).context().getSocketFactory();
        } catch (CommandFailure unreadable) {
            return previous; // a file is being replaced
        }
    }

    /** Reads the current certificates. */
    public ClientTls tls() {
        return tls.read(settings());
    }

    /** Returns the source of the token, or null if the login has none. */
    public @Nullable Supplier<String> token() {
        return login.token(loginSettings());
    }

    /** Returns the user and the password, or fails if there is no user. */
    public UserPassword credentials() {
        return login.credentials(loginSettings());
    }

    @Override
    public @Nullable UserPassword askForLogin() {
        return login.passwordLogin(loginSettings());
    }

    /** Calls a function for all nodes at the same time. Asks for a missing password before, and not for each node. */
    public <R> List<R> askEach(List<URI> nodes, Function<URI, R> function) {
        askForLogin();
        return Parallel.map(nodes.stream(), function);
    }

    /** Sends a request to one node and returns the response, regardless of its status. */
    public Answer ask(URI node, Call call) throws IOException {
        try (RestClient client = connect()) {
            return client.ask(node, call);
        }
    }

    /** Asks the cluster for the URLs of its members. */
    public List<URI> members() {
        try (PaxosKvClient client = client()) {
            return client.admin().cluster().configuration().members().stream()
                    .filter(member -> !member.httpAddress().isEmpty())
                    .map(member -> member(member.httpAddress()))
                    .toList();
        }
    }

    @Override
    public URI member(String announced) {
        return address(announced);
    }

    /** Reads the address of another node. Without a scheme, it has that of the endpoints. */
    public URI address(String text) {
        return Addresses.parse(text, this::isSecure);
    }

    private boolean isSecure() {
        return addresses().stream().anyMatch(Endpoints::isSecure);
    }

    @Override
    public List<URI> addresses() {
        List<URI> known = addresses;
        if (known == null) {
            String list = endpoints.isEmpty()
                    ? OwnMember.reachable(settings().endpointsOr(DEFAULT_ENDPOINT), System.getenv())
                    : String.join(",", endpoints);
            known = DefaultScheme.apply(list, wantsTls(), settings());
            addresses = known;
        }
        return known;
    }

    /** A context that is named for other endpoints gives them its scheme, as it gives them its login. */
    private boolean wantsTls() {
        if (!hasExplicitEndpoints()) {
            return tls.isSet(settings());
        }
        return tls.isExplicit(settings())
                || (settings().isSelected() && endpointsOfContext().stream().allMatch(Endpoints::isSecure));
    }

    @Override
    public Duration timeout() {
        String name = timeout != null ? "--timeout" : "PAXOSKV_TIMEOUT";
        Duration given = timeout != null ? timeout : storedTimeout(name);
        try {
            return ClientValues.timeout(name, given);
        } catch (IllegalArgumentException invalid) {
            throw usage(String.valueOf(invalid.getMessage()));
        }
    }

    private Duration storedTimeout(String name) {
        String stored = settings().get("timeout");
        try {
            return stored == null ? DEFAULT_TIMEOUT : Durations.parse(stored, ChronoUnit.SECONDS);
        } catch (IllegalArgumentException invalid) {
            throw usage("invalid " + name + ": " + invalid.getMessage());
        }
    }

    private static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }
}
