package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.Member;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.etcd.SurveyedMember;
import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which members of etcd run. A member has stopped if its peer port refuses connections. Its client address proves
 * nothing: that may be redirected or closed while old connections still reach it, as after SIGTERM. Used by one thread.
 */
final class EtcdMembers implements AutoCloseable {
    private static final Pattern TCP_URL = Pattern.compile("https?://([\\w.-]+|\\[[\\p{XDigit}:.]+]):\\d{1,5}");

    /** A member that has answered at the only address of {@code store}. */
    record Running(Store store, StatusResponse status) {
        long id() {
            return status.getHeader().getMemberId();
        }

        URI address() {
            return store.members().getFirst().address();
        }

        String name() {
            return "member " + Long.toHexString(id()) + " at " + address();
        }
    }

    /**
     * A member that neither answers nor has provably stopped.
     *
     * @param listens whether something accepts connections in its place, as a frozen member does, or one that rejects the login
     */
    record Doubt(long id, boolean listens, String text) {}

    record Found(List<Running> running, List<Doubt> doubts) {}

    private final Source source;
    private final Map<URI, Store> connections = new ConcurrentHashMap<>();
    private final Map<URI, String> failures = new ConcurrentHashMap<>();
    private final Set<URI> redirected = ConcurrentHashMap.newKeySet();

    EtcdMembers(Source source) {
        this.source = source;
    }

    /** Tries all addresses while etcd runs: one that fails already would prove nothing by failing later. */
    EtcdSurvey survey(List<Member> members, Duration timeout) {
        List<Running> answers = ask(members.stream().flatMap(member -> urls(member.getClientURLsList())), timeout);
        Set<URI> shared = sharedUrls(members);
        return EtcdSurvey.newBuilder()
                .setHost(thisHost())
                .addAllMembers(Parallel.map(members.stream(), member -> survey(member, shared, answers, timeout)))
                .build();
    }

    /** The client URLs that several members advertise, such as that of a Service. Each connection may reach another member. */
    private static Set<URI> sharedUrls(List<Member> members) {
        Set<URI> seen = new HashSet<>();
        return members.stream()
                .flatMap(member -> urls(member.getClientURLsList()).distinct())
                .filter(url -> !seen.add(url))
                .collect(Collectors.toSet());
    }

    /** Records a shared URL only for a member that has no other, as when all advertise localhost. */
    private static SurveyedMember survey(Member member, Set<URI> shared, List<Running> answers, Duration timeout) {
        List<URI> advertised = urls(member.getClientURLsList()).toList();
        List<URI> peers = urls(member.getPeerURLsList()).toList();
        List<URI> reached = answers.stream()
                .filter(answer -> answer.id() == member.getID())
                .map(Running::address)
                .toList();
        boolean isHere = reached.stream().anyMatch(Port::isLocal);
        List<URI> own = peers.stream()
                .filter(url -> (isHere || !Port.isLocal(url)) && Port.at(url, timeout) == Port.OPEN)
                .toList();
        List<URI> known = reached.isEmpty() ? advertised : reached;
        List<URI> unshared = known.stream().filter(url -> !shared.contains(url)).toList();
        return SurveyedMember.newBuilder()
                .setId(member.getID())
                .addAllClientUrls(texts(unshared.isEmpty() ? known : unshared))
                .addAllOwnUrls(texts(own))
                .build();
    }

    /** Tries the ports of a member only if it does not answer, because a running etcd logs each such connection. */
    Found find(EtcdSurvey survey, Duration timeout) {
        return find(survey, new PortProbes(timeout), timeout);
    }

    /** The same for members that have probably vanished, where each step would wait for its timeout. */
    Found findRemoved(EtcdSurvey survey, Duration timeout) {
        PortProbes probes = new PortProbes(timeout);
        for (SurveyedMember member : survey.getMembersList()) {
            urls(member.getOwnUrlsList()).forEach(probes::start);
            urls(member.getClientUrlsList()).forEach(probes::start);
        }
        return find(survey, probes, timeout);
    }

    private Found find(EtcdSurvey survey, PortProbes probes, Duration timeout) {
        List<SurveyedMember> members = survey.getMembersList();
        Map<Long, Running> running = new LinkedHashMap<>();
        ask(members.stream().flatMap(member -> urls(member.getClientUrlsList())), timeout).stream()
                .sorted(Comparator.comparing(answer -> !isAtSurveyedUrl(answer, members)))
                .forEach(answer -> running.putIfAbsent(answer.id(), answer));
        boolean isSameHost = survey.getHost().equals(thisHost());
        if (members.isEmpty()) {
            String text = "etcd has not listed its members, and the cluster has no record of them";
            return new Found(
                    List.copyOf(running.values()), List.of(new Doubt(0, listens(given().stream(), probes), text)));
        }
        Stream<SurveyedMember> others = members.stream().filter(member -> !running.containsKey(member.getId()));
        List<Optional<Doubt>> doubts = Parallel.map(others, member -> doubt(member, isSameHost, probes));
        return new Found(
                List.copyOf(running.values()),
                doubts.stream().flatMap(Optional::stream).toList());
    }

    /** An answer at another URL has probably come through a balancer. */
    private static boolean isAtSurveyedUrl(Running answer, List<SurveyedMember> members) {
        return members.stream()
                .filter(member -> member.getId() == answer.id())
                .flatMap(member -> urls(member.getClientUrlsList()))
                .anyMatch(answer.address()::equals);
    }

    /** Returns why a member that does not answer may still run. */
    private Optional<Doubt> doubt(SurveyedMember member, boolean isSameHost, PortProbes probes) {
        List<Port> ports = urls(member.getOwnUrlsList())
                .map(url -> isSameHost || !Port.isLocal(url) ? probes.at(url) : Port.SILENT)
                .toList();
        if (!ports.isEmpty() && ports.stream().allMatch(Port.CLOSED::equals)) {
            return Optional.empty();
        }
        boolean listens = ports.contains(Port.OPEN) || listens(urls(member.getClientUrlsList()), probes);
        String text = listens
                ? "it probably runs, because one of its ports accepts connections"
                : "its peer port is unreachable from here";
        return Optional.of(new Doubt(member.getId(), listens, describe(member, text)));
    }

    private boolean listens(Stream<URI> clientUrls, PortProbes probes) {
        return clientUrls.anyMatch(url -> !redirected.contains(url) && probes.at(url) == Port.OPEN);
    }

    private List<URI> given() {
        return source.store().members().stream().map(StoreMember::address).toList();
    }

    private String describe(SurveyedMember member, String doubt) {
        return "member " + Long.toHexString(member.getId()) + ": " + doubt
                + urls(member.getClientUrlsList())
                        .filter(failures::containsKey)
                        .map(url -> "; " + failures.get(url))
                        .collect(Collectors.joining());
    }

    /** Asks at {@code --source} last, which may be a balancer. If it has TLS, the login goes nowhere without TLS. */
    private List<Running> ask(Stream<URI> addresses, Duration timeout) {
        List<URI> given = given();
        redirected.clear();
        boolean needsTls = given.stream().anyMatch(Endpoints::isSecure);
        Stream<URI> all = Stream.concat(addresses.filter(url -> !needsTls || Endpoints.isSecure(url)), given.stream());
        return Parallel.map(all.distinct(), url -> ask(url, timeout)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Running> ask(URI address, Duration timeout) {
        try {
            Store store = connections.computeIfAbsent(
                    address, _ -> new Store(List.of(address), source.store().access()));
            StatusResponse status = store.members()
                    .getFirst()
                    .call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), timeout);
            if (status.getHeader().getClusterId() == source.clusterId()) {
                return Optional.of(new Running(store, status));
            }
            redirected.add(address);
            failures.put(address, address + " leads to another cluster");
        } catch (StoreFailure | StoreAccess.UnreadableTls failure) {
            failures.put(address, String.valueOf(failure.getMessage()));
        }
        return Optional.empty();
    }

    /** Leaves out Unix sockets, and the port 0 on which nothing can listen. */
    static Stream<URI> urls(List<String> texts) {
        return texts.stream()
                .filter(TCP_URL.asMatchPredicate())
                .map(URI::create)
                .filter(url -> Endpoints.port(url) > 0 && Endpoints.port(url) <= 0xffff);
    }

    static List<String> texts(List<URI> urls) {
        return urls.stream()
                .map(url -> url.getScheme() + "://" + Endpoints.hostAndPort(url))
                .toList();
    }

    /** Avoids the lookup of the name where it can, because that may take seconds. */
    static String thisHost() {
        Path name = Path.of("/proc/sys/kernel/hostname");
        try {
            return Files.exists(name)
                    ? String.join("", Files.readAllLines(name))
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public void close() {
        connections.values().forEach(Store::close);
    }
}
