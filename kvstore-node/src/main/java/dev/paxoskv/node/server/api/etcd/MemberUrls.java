package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.model.Member;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/** Converts between addresses and the URLs of etcd's clients. Members have exactly one address for peers. */
final class MemberUrls {

    /** {@code java.net.URI} does not accept underscores, which the host names of Compose have. */
    private static final Pattern URL = Pattern.compile("https?://(.+)");

    private MemberUrls() {}

    /** Returns what a member advertises, or else the URL of its gRPC address; none if it has not started. */
    static List<String> forClients(String scheme, Member member) {
        return member.isStarted() && member.clientUrls().isEmpty()
                ? List.of(of(scheme, member.grpcAddress()))
                : member.clientUrls();
    }

    static String of(String scheme, String address) {
        return scheme + "://" + address;
    }

    /**
     * Returns the first address of a request.
     *
     * @throws io.grpc.StatusRuntimeException if there is none, or if one is not a URL with host and port
     */
    static String address(List<String> urls) {
        List<Matcher> parsed =
                urls.stream().map(url -> URL.matcher(url.strip())).toList();
        if (parsed.isEmpty() || !parsed.stream().allMatch(url -> url.matches() && Hosts.isHostAndPort(url.group(1)))) {
            throw EtcdErrors.invalid("given member URLs are invalid");
        }
        String first = parsed.getFirst().group(1);
        if (parsed.size() > 1) {
            Logger.getLogger(MemberUrls.class)
                    .warnf("a member has one peer address; of %d given URLs, it uses %s", parsed.size(), first);
        }
        return first;
    }
}
