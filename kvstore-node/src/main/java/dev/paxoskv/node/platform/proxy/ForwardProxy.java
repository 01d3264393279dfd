package dev.paxoskv.node.platform.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An HTTP proxy, chosen by the environment variables as curl reads them. Its text and its errors never show the login. */
public final class ForwardProxy {
    private static final int DEFAULT_PORT = 1080;
    private static final int LAST_PORT = 65_535;

    /** Like curl, this ignores {@code HTTP_PROXY}, which a web server sets from a header of its client. */
    private static final Map<String, List<String>> VARIABLES = Map.of(
            "https", List.of("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"),
            "http", List.of("http_proxy", "all_proxy", "ALL_PROXY"));

    private static final List<String> EXEMPTIONS = List.of("no_proxy", "NO_PROXY");

    /** {@link URI} rejects the underscore in a host name, which the services of Docker Compose have. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)(?:http://)?(?:(?<login>[^/]*)@)?"
            + "(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?/*");

    private static final String DISABLED_LOGINS = "jdk.http.auth.tunneling.disabledSchemes";

    private final String variable;
    private final String host;
    private final int port;
    private final @Nullable PasswordAuthentication login;

    private ForwardProxy(String variable, String host, int port, @Nullable PasswordAuthentication login) {
        this.variable = variable;
        this.host = host;
        this.port = port;
        this.login = login;
    }

    /** Lets Java send a password to a proxy for HTTPS. Call it at the start, because its HTTP clients decide that once. */
    public static void allowLogins() {
        System.setProperty(DISABLED_LOGINS, System.getProperty(DISABLED_LOGINS, ""));
    }

    /**
     * Returns the proxy for a URL; empty for a direct connection.
     *
     * @throws IOException if the variable for this URL names no HTTP proxy
     */
    public static Optional<ForwardProxy> of(URI url, Map<String, String> environment) throws IOException {
        String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
        Optional<String> variable = firstSet(VARIABLES.getOrDefault(scheme, List.of()), environment);
        String exemptions =
                firstSet(EXEMPTIONS, environment).map(environment::get).orElse("");
        if (variable.isEmpty() || NoProxy.exempts(exemptions, url)) {
            return Optional.empty();
        }
        return Optional.of(parse(variable.get(), environment.getOrDefault(variable.get(), "")));
    }

    private static Optional<String> firstSet(List<String> names, Map<String, String> environment) {
        return names.stream()
                .filter(name -> !environment.getOrDefault(name, "").isBlank())
                .findFirst();
    }

    private static ForwardProxy parse(String variable, String value) throws IOException {
        Matcher address = ADDRESS.matcher(value.strip());
        if (!address.matches()) {
            throw invalid(variable);
        }
        int port = address.group("port") == null ? DEFAULT_PORT : Integer.parseInt(address.group("port"));
        if (port > LAST_PORT) {
            throw invalid(variable);
        }
        try {
            String login = address.group("login");
            return new ForwardProxy(variable, address.group("host"), port, login == null ? null : decode(login));
        } catch (IllegalArgumentException _) { // its message quotes the password
            throw invalid(variable);
        }
    }

    private static PasswordAuthentication decode(String login) {
        String[] parts = login.replace("+", "%2B").split(":", 2);
        String password = parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "";
        return new PasswordAuthentication(URLDecoder.decode(parts[0], UTF_8), password.toCharArray());
    }

    private static IOException invalid(String variable) {
        return new IOException("invalid " + variable + ": expected http://[USER:PASSWORD@]HOST:PORT, with a"
                + " percent-encoded login. Proxies with SOCKS or TLS are not supported. To connect directly, add the"
                + " host of the service to NO_PROXY");
    }

    /** The address, which is resolved for each connection. */
    public InetSocketAddress address() {
        return InetSocketAddress.createUnresolved(host, port);
    }

    public Optional<PasswordAuthentication> login() {
        return Optional.ofNullable(login);
    }

    /** The login as a value of the header {@code Proxy-Authorization}. */
    public Optional<String> authorization() {
        return login().map(given -> given.getUserName() + ":" + new String(given.getPassword()))
                .map(text -> "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    }

    @Override
    public String toString() {
        return "the proxy " + host + ":" + port + " of " + variable;
    }
}
