package dev.paxoskv.node.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The calls of applications at one member of etcd, from its metrics. They include those of the JSON gateway, which is a gRPC
 * client inside etcd.
 *
 * @param member its id in hexadecimal
 * @param started the calls so far, by method
 * @param open the calls and streams that have not ended, by method
 */
record Traffic(String member, Map<String, Long> started, Map<String, Long> open) {
    private static final Pattern ID = Pattern.compile("etcd_server_id\\{server_id=\"(\\p{XDigit}+)\"} .*");
    private static final Pattern CALLS = Pattern.compile(
            "grpc_server_(started|handled)_total\\{[^}]*?grpc_method=\"(\\w+)\",grpc_service=\"([\\w.]+)\"[^}]*} (\\d+(\\.\\d+)?(e\\+\\d+)?)");

    /** Probes, backups and the commands of a follower use these too. */
    private static final Set<String> IGNORED = Set.of(
            "etcdserverpb.Maintenance",
            "etcdserverpb.Cluster",
            "etcdserverpb.Auth",
            "grpc.health.v1.Health",
            "LeaseLeases",
            "LeaseTimeToLive");

    /** Returns nothing for a page that does not count the calls of a member, since that must not look like an idle one. */
    static Optional<Traffic> parse(String page) {
        String member = "";
        Map<String, Long> started = new TreeMap<>();
        Map<String, Long> open = new TreeMap<>();
        for (String line : page.lines().toList()) {
            Matcher id = ID.matcher(line);
            Matcher calls = CALLS.matcher(line);
            if (id.matches()) {
                member = id.group(1);
            } else if (calls.matches() && !IGNORED.contains(calls.group(2)) && !IGNORED.contains(calls.group(3))) {
                long count = (long) Double.parseDouble(calls.group(4));
                boolean isStart = calls.group(1).equals("started");
                started.merge(calls.group(2), isStart ? count : 0, Long::sum);
                open.merge(calls.group(2), isStart ? count : -count, Long::sum);
            }
        }
        open.values().removeIf(count -> count <= 0);
        return member.isEmpty() || started.isEmpty()
                ? Optional.empty()
                : Optional.of(new Traffic(member, started, open));
    }

    /** Describes the open calls, and those that have begun since an earlier sample. */
    List<String> since(Traffic earlier) {
        List<String> found = new ArrayList<>();
        open.forEach((method, count) -> found.add(count + " open " + method));
        started.forEach((method, count) -> {
            long more = count - earlier.started.getOrDefault(method, 0L);
            if (more != 0) {
                found.add((more > 0 ? more : count) + " new " + method);
            }
        });
        return found;
    }
}
