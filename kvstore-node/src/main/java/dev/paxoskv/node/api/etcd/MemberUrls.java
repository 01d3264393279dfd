package dev.paxoskv.node.api.etcd;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/** Converts between addresses and the URLs of etcd's clients. Members have exactly one address for peers. */
final class MemberUrls {

    private MemberUrls() {}

    static String of(String scheme, String address) {
        return scheme + "://" + address;
    }

    /**
     * Returns the only address of a request.
     *
     * @throws io.grpc.StatusRuntimeException if there is none or several, or if it is not a URL with host and port
     */
    static String address(List<String> urls) {
        if (urls.size() == 1) {
            try {
                URI url = new URI(urls.getFirst());
                boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
                boolean bare = url.getRawPath() == null || url.getRawPath().isEmpty();
                if (web && bare && url.getHost() != null && url.getPort() > 0) {
                    return url.getHost() + ":" + url.getPort();
                }
            } catch (URISyntaxException _) {
                // rejected below, like any other invalid URL
            }
        }
        throw EtcdErrors.invalid("given member URLs are invalid");
    }
}
