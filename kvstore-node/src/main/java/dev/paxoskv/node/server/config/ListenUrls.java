package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.Listener.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the settings that list URLs to listen on. */
final class ListenUrls {
    private static final Pattern TCP = Pattern.compile("http(s?)://([^/]+)/?");
    private static final Pattern UNIX = Pattern.compile("unix(s?)://(\\P{Cntrl}+)");

    private ListenUrls() {}

    /**
     * Returns a listener for each socket. One that is listed with and without TLS accepts both.
     *
     * @param setting the name of the setting, for messages
     * @param hasTls whether the node has a certificate for these sockets
     * @throws ConfigException if a URL is invalid
     */
    static List<Listener> parse(List<String> urls, String setting, boolean hasTls) {
        List<Listener> listeners = new ArrayList<>();
        for (String url : urls) {
            Listener added = parse(url.strip(), setting);
            if (added.security() == Security.TLS && !hasTls) {
                throw new ConfigException(setting + " has " + url + ", which needs a certificate and its key");
            }
            if (listeners.stream().noneMatch(added::isSameSocket)) {
                listeners.add(added);
            }
            listeners.replaceAll(each -> each.isSameSocket(added) && each.security() != added.security()
                    ? new Listener(each.host(), each.port(), Security.BOTH)
                    : each);
        }
        return List.copyOf(listeners);
    }

    private static Listener parse(String url, String setting) {
        Matcher unix = UNIX.matcher(url);
        if (unix.matches()) {
            return new Listener(unix.group(2), Listener.UNIX, security(unix));
        }
        Matcher tcp = TCP.matcher(url);
        String address = tcp.matches() ? Hosts.withDefaultHost(tcp.group(2), Binds.ALL_INTERFACES) : "";
        if (!Hosts.isValid(Hosts.of(address)) || Hosts.port(address) < 0) {
            throw new ConfigException("invalid URL \"" + url + "\" in " + setting
                    + ": expected http://HOST:PORT, https://HOST:PORT, unix://PATH or unixs://PATH");
        }
        return new Listener(Hosts.of(address), Hosts.port(address), security(tcp));
    }

    private static Security security(Matcher url) {
        return url.group(1).isEmpty() ? Security.PLAIN : Security.TLS;
    }
}
