package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.input.Hosts;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the addresses of nodes: {@code [SCHEME://]HOST[:PORT][/PATH]}. A path is for nodes behind a proxy.
 * An invalid address causes an {@link IllegalArgumentException} that names the fix.
 */
public final class Endpoints {
    private static final int MOST = 100;
    private static final String EXAMPLE = "expected a URL such as http://localhost:4000";
    private static final Pattern ADDRESS =
            Pattern.compile("(?<host>\\[[^\\]]+\\]|[\\w.-]*)(?::(?<port>\\d{1,9}))?(?<path>/[^?#]*)?");
    /** People copy these paths from the examples for curl. The client adds them by itself. */
    private static final Pattern API_PATH = Pattern.compile("(/api/v1(/kv)?)?/*$");

    private Endpoints() {}

    /**
     * Reads a list of addresses, separated by commas or white space.
     *
     * @param secure whether an address without a scheme means https
     */
    public static List<URI> parseAll(String list, BooleanSupplier secure, Terms terms) {
        List<String> given = Arrays.stream(list.split("[,\\s]+", -1))
                .filter(address -> !address.isEmpty())
                .toList();
        if (given.isEmpty()) {
            throw new IllegalArgumentException(terms.endpoints() + " is empty; " + EXAMPLE);
        }
        if (given.size() > MOST) {
            throw new IllegalArgumentException(
                    terms.endpoints() + " accepts at most " + MOST + " addresses, got " + given.size());
        }
        return given.stream().map(address -> parse(address, secure, terms)).toList();
    }

    /**
     * Reads one address. Scheme and host of the result are in lower case, and its path does not end with a slash.
     *
     * @param secure whether an address without a scheme means https
     */
    public static URI parse(String text, BooleanSupplier secure, Terms terms) {
        String[] parts = text.strip().split("://", 2);
        String rest = parts[parts.length - 1];
        if (rest.contains("@")) {
            throw invalid("…" + rest.substring(rest.lastIndexOf('@')), "give the login with " + terms.login());
        }
        String scheme =
                parts.length == 2 ? parts[0].toLowerCase(Locale.ROOT) : secure.getAsBoolean() ? "https" : "http";
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw invalid(text, "it must start with http:// or https://, or with the host");
        }
        Matcher address = ADDRESS.matcher(rest);
        if (!address.matches()) {
            throw invalid(text, fixOf(rest));
        }
        try {
            return new URI(scheme + "://" + authority(text, address) + path(text, address.group("path")));
        } catch (URISyntaxException e) {
            throw invalid(text, EXAMPLE);
        }
    }

    private static String authority(String text, Matcher address) {
        String host = address.group("host").toLowerCase(Locale.ROOT);
        String port = address.group("port");
        if (port == null && host.matches("\\d*")) {
            throw invalid(text, host.isEmpty() ? EXAMPLE : "the host is missing; write localhost:" + host);
        }
        if (port == null) {
            return host;
        }
        int number = Integer.parseInt(port);
        if (number < 1 || number > Hosts.LAST_PORT) {
            throw invalid(text, "the port must be from 1 to " + Hosts.LAST_PORT);
        }
        return Hosts.join(host.isEmpty() ? "localhost" : host, number);
    }

    private static String path(String text, @Nullable String given) {
        String path = given == null ? "" : API_PATH.matcher(given).replaceFirst("");
        if (path.contains("/api/v1/kv/")) { // it would become a part of each key
            throw invalid(text, "remove the path " + path.substring(path.indexOf("/api/v1/kv/")));
        }
        return path;
    }

    private static String fixOf(String address) {
        if (address.contains(";")) {
            return "separate addresses with commas";
        }
        boolean bareIpv6 = address.matches("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
        return bareIpv6 ? "write an IPv6 address in brackets, such as [::1]:4000" : EXAMPLE;
    }

    /** Whether a list names another machine without a scheme, so that only the TLS settings protect its requests. */
    public static boolean leavesSchemeOpen(String list, Terms terms) {
        List<URI> secure = parseAll(list, () -> true, terms);
        List<URI> plain = parseAll(list, () -> false, terms);
        return IntStream.range(0, plain.size())
                .anyMatch(i -> !plain.get(i).equals(secure.get(i)) && !Hosts.isLoopback(host(plain.get(i))));
    }

    public static boolean isSecure(URI endpoint) {
        return "https".equals(endpoint.getScheme());
    }

    /** Returns the host, with the brackets of an IPv6 address. {@link URI#getHost} knows no names with underscores. */
    public static String host(URI endpoint) {
        return Hosts.of(endpoint.getRawAuthority());
    }

    public static boolean hasPort(URI endpoint) {
        return host(endpoint).length() < endpoint.getRawAuthority().length();
    }

    /** Returns the port, or that of the scheme. */
    public static int port(URI endpoint) {
        if (hasPort(endpoint)) {
            return Integer.parseInt(
                    endpoint.getRawAuthority().substring(host(endpoint).length() + 1));
        }
        return isSecure(endpoint) ? 443 : 80;
    }

    /** Returns {@code HOST:PORT}, with the port of the scheme if the endpoint has none. */
    public static String hostAndPort(URI endpoint) {
        return Hosts.join(host(endpoint), port(endpoint));
    }

    private static IllegalArgumentException invalid(String text, String fix) {
        return new IllegalArgumentException("'" + text + "' is not a node address; " + fix);
    }
}
