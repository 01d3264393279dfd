package dev.paxoskv.node.tools.follow;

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
 * client inside etcd, and those of the v2 API.
 *
 * @param member its id in hexadecimal
 * @param started the calls so far, by method
 * @param open the calls and streams that have not ended, by method
 */
record Traffic(String member, Map<String, Long> started, Map<String, Long> open) {
    private static final Pattern ID = Pattern.compile("etcd_server_id\\{server_id=\"(\\p{XDigit}+)\"} .*");
    private static final String COUNT = " (\\d+(\\.\\d+)?(e\\+\\d+)?)";
    private static final Pattern CALLS = Pattern.compile(
            "grpc_server_(started|handled)_total\\{[^}]*?grpc_method=\"(\\w+)\",grpc_service=\"([\\w.]+)\"[^}]*}"
                    + COUNT);
    private static final Pattern V2_CALLS = Pattern.compile("etcd_http_received_total\\{method=\"(\\w+)\"}" + COUNT);
    private static final Pattern V2_WATCHES = Pattern.compile("etcd_debugging_store_watchers" + COUNT);
    private static final String V2 = " of the v2 API";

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
        boolean countsCalls = false;
        Map<String, Long> started = new TreeMap<>();
        Map<String, Long> open = new TreeMap<>();
        for (String line : page.lines().toList()) {
            Matcher id = ID.matcher(line);
            Matcher calls = CALLS.matcher(line);
            Matcher v2Calls = V2_CALLS.matcher(line);
            Matcher v2Watches = V2_WATCHES.matcher(line);
            if (id.matches()) {
                member = id.group(1);
            } else if (calls.matches() && !IGNORED.contains(calls.group(2)) && !IGNORED.contains(calls.group(3))) {
                countsCalls = true;
                long count = count(calls.group(4));
                boolean isStart = calls.group(1).equals("started");
                started.merge(calls.group(2), isStart ? count : 0, Long::sum);
                open.merge(calls.group(2), isStart ? count : -count, Long::sum);
            } else if (v2Calls.matches()) {
                started.put(v2Calls.group(1) + V2, count(v2Calls.group(2)));
            } else if (v2Watches.matches()) {
                open.put("watch" + V2, count(v2Watches.group(1)));
            }
        }
        open.values().removeIf(count -> count <= 0);
        return member.isEmpty() || !countsCalls ? Optional.empty() : Optional.of(new Traffic(member, started, open));
    }

    private static long count(String number) {
        return (long) Double.parseDouble(number);
    }

    /** Returns only the calls of the v2 API. */
    Traffic ofV2() {
        return new Traffic(member, ofV2(started), ofV2(open));
    }

    private static Map<String, Long> ofV2(Map<String, Long> calls) {
        Map<String, Long> part = new TreeMap<>(calls);
        part.keySet().removeIf(method -> !method.endsWith(V2));
        return part;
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
