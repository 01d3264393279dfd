package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.tools.follow.EtcdMembers.Running;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the metrics of etcd's members, which alone show whether they have clients. Used by one thread. */
final class EtcdMetrics implements AutoCloseable {
    /** How long no request may arrive. It is a part of the pause. */
    static final Duration QUIET = Duration.ofMillis(200);

    private final List<URI> given;
    private @Nullable EtcdPages http;

    /** @param given the addresses of the metrics; empty for the client addresses */
    EtcdMetrics(List<URI> given) {
        this.given = given;
    }

    /** Describes the calls at each member that has any. Fails if the metrics of one are missing. */
    List<String> clients(List<Running> members, Duration timeout) {
        return calls(members, timeout, UnaryOperator.identity());
    }

    /** The same for the calls of the v2 API. */
    List<String> v2Clients(List<Running> members, Duration timeout) {
        return calls(members, timeout, Traffic::ofV2);
    }

    private List<String> calls(List<Running> members, Duration timeout, UnaryOperator<Traffic> part) {
        List<Traffic> before = read(members, timeout).stream().map(part).toList();
        List<Traffic> after = before;
        if (before.stream().allMatch(traffic -> traffic.open().isEmpty())) {
            TimeLimit.sleep(QUIET);
            after = read(members, timeout).stream().map(part).toList();
        }
        List<String> found = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            List<String> calls = after.get(i).since(before.get(i));
            if (!calls.isEmpty()) {
                found.add(members.get(i).name() + " has these calls: " + String.join(", ", calls));
            }
        }
        return found;
    }

    private List<Traffic> read(List<Running> members, Duration timeout) {
        if (http == null) {
            http = new EtcdPages(members.getFirst().store().members().getFirst());
        }
        EtcdPages client = http;
        List<String> failures = new CopyOnWriteArrayList<>();
        List<Traffic> pages = Parallel.map(
                        given.isEmpty() ? members.stream().map(Running::address) : given.stream(),
                        address -> read(
                                client, address, timeout, problem -> failures.add("\n  " + address + ": " + problem)))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        return members.stream()
                .map(member -> pages.stream()
                        .filter(page -> page.member().equals(Long.toHexString(member.id())))
                        .findFirst()
                        .orElseThrow(() -> unreadable(member, failures)))
                .toList();
    }

    private static Optional<Traffic> read(EtcdPages client, URI address, Duration timeout, Consumer<String> problem) {
        try {
            HttpResponse<String> page = client.get(address.resolve("/metrics"), timeout);
            Optional<Traffic> traffic = Traffic.parse(page.body());
            if (traffic.isEmpty()) {
                problem.accept("status " + page.statusCode() + " without etcd's counters of calls");
            }
            return traffic;
        } catch (IOException failed) {
            problem.accept(String.valueOf(failed.getMessage()));
            return Optional.empty();
        }
    }

    private static FollowException unreadable(Running member, List<String> failures) {
        return FollowException.conflict(
                "cannot see the clients of " + member.name() + " without its metrics. Give their address with"
                        + " --source-metrics, or add --assume-no-clients" + String.join("", failures));
    }

    @Override
    public void close() {
        if (http != null) {
            http.close();
        }
    }
}
