package dev.paxoskv.client.internal.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** The last reason for which each member has not served a request. Later requests avoid these members. Used by one thread. */
final class Rejections {
    private final RestClient client;
    private final Map<Route, Reason> reasons = new LinkedHashMap<>();
    private final Set<Route> foreign = new HashSet<>();
    private @Nullable Exception cause;
    private String code = "";

    private record Reason(String text, boolean absent) {}

    Rejections(RestClient client) {
        this.client = client;
    }

    void add(Route route, IOException failure) {
        String text = client.reason(failure);
        Reason earlier = reasons.get(route);
        if (failure instanceof ConnectException) {
            text = "cannot connect: " + text + "; check that the node is running";
        } else if (failure instanceof SSLHandshakeException) {
            text = "no TLS connection: " + text + "; check " + client.terms().tls();
        } else if (failure instanceof SocketTimeoutException && earlier != null) {
            text = earlier.text(); // the deadline cuts the last retry short
        }
        Throwable inner = failure.getCause();
        boolean absent = inner instanceof ConnectException
                || inner instanceof NoRouteToHostException
                || inner instanceof UnknownHostException;
        leave(route, new Reason(text, absent), failure);
    }

    void add(Route route, Problem problem) {
        code = problem.code();
        if (problem.isOfAnotherCluster()) {
            foreign.add(route);
        }
        leave(route, new Reason(problem.summary(), problem.isOfAnotherCluster()), problem.asException(false));
    }

    private void leave(Route route, Reason reason, Exception failure) {
        reasons.put(route, reason);
        cause = failure;
        if (!client.isStopped()) {
            client.routes().avoid(route);
        }
    }

    /** Whether another cluster has taken over, as after a restore: it has most addresses, or all that are in use. */
    boolean showAnotherCluster() {
        if (foreign.isEmpty()) {
            return false;
        }
        int routes = client.routes().all().size();
        return 2 * foreign.size() > routes
                || reasons.values().stream().filter(Reason::absent).count() >= routes;
    }

    /** Returns an indented line for each reason, each after a line end. */
    String lines() {
        return reasons.entrySet().stream()
                .map(each -> "\n  " + each.getKey().endpoint() + ": "
                        + each.getValue().text())
                .distinct()
                .collect(Collectors.joining());
    }

    @Nullable Exception cause() {
        return cause;
    }

    String code() {
        return code;
    }
}
