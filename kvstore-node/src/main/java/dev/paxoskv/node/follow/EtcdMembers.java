package dev.paxoskv.node.follow;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.etcd.EtcdSurvey;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.Member;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.etcd.SurveyedMember;
import dev.paxoskv.node.etcdclient.Store;
import dev.paxoskv.node.etcdclient.StoreAccess;
import dev.paxoskv.node.etcdclient.StoreFailure;
import dev.paxoskv.node.etcdclient.StoreMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which members of etcd run. A member has stopped if a port that only its process would open refuses connections.
 * That is its peer port where possible: its client address may be redirected while old connections still reach it, and after
 * SIGTERM it closes the client port first. Used by one thread.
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

    /** The members that run, and descriptions of those that neither answer nor have provably stopped. */
    record Found(List<Running> running, List<String> silent) {}

    private final Source source;
    private final Map<URI, Store> connections = new ConcurrentHashMap<>();
    private final Map<URI, String> failures = new ConcurrentHashMap<>();

    EtcdMembers(Source source) {
        this.source = source;
    }

    /** Tries all addresses while etcd runs: one that fails already would prove nothing by failing later. */
    EtcdSurvey survey(Duration timeout) {
        List<Member> members = source.members();
        List<Running> answers = ask(members.stream().flatMap(member -> urls(member.getClientURLsList())), timeout);
        boolean reachesMost = 2 * answers.stream().map(Running::id).distinct().count() > members.size();
        return EtcdSurvey.newBuilder()
                .setHost(thisHost())
                .addAllMembers(Parallel.map(members.stream(), member -> survey(member, answers, reachesMost, timeout)))
                .build();
    }

    private static SurveyedMember survey(Member member, List<Running> answers, boolean reachesMost, Duration timeout) {
        List<URI> advertised = urls(member.getClientURLsList()).toList();
        List<URI> peers = urls(member.getPeerURLsList()).toList();
        List<URI> reached = answers.stream()
                .filter(answer -> answer.id() == member.getID())
                .map(Running::address)
                .toList();
        List<URI> own =
                peers.stream().filter(url -> Port.at(url, timeout) == Port.OPEN).toList();
        if (own.isEmpty()) {
            // a member that is down cannot be tried; if the others are reachable, its addresses are believed
            own = reached.isEmpty() && reachesMost
                    ? Stream.concat(peers.stream(), advertised.stream()).toList()
                    : advertised.stream().filter(reached::contains).toList();
        }
        return SurveyedMember.newBuilder()
                .setId(member.getID())
                .addAllClientUrls(texts(reached.isEmpty() ? advertised : reached))
                .addAllOwnUrls(texts(own))
                .build();
    }

    Found find(EtcdSurvey survey, Duration timeout) {
        List<SurveyedMember> members = survey.getMembersList();
        Map<Long, Running> running = new LinkedHashMap<>();
        ask(members.stream().flatMap(member -> urls(member.getClientUrlsList())), timeout)
                .forEach(answer -> running.putIfAbsent(answer.id(), answer));
        boolean isSameHost = survey.getHost().equals(thisHost());
        List<String> silent = Parallel.map(
                        members.stream().filter(member -> !running.containsKey(member.getId())),
                        member -> doubt(member, isSameHost, timeout).map(doubt -> describe(member, doubt)))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        return new Found(
                List.copyOf(running.values()),
                members.isEmpty()
                        ? List.of("etcd has not listed its members, and the cluster has no record of them")
                        : silent);
    }

    /** Returns why a member that does not answer may still run. */
    private static Optional<String> doubt(SurveyedMember member, boolean isSameHost, Duration timeout) {
        List<URI> own = urls(member.getOwnUrlsList()).toList();
        for (URI url : own) {
            if (!isSameHost && Port.isLocal(url)) {
                return Optional.of(url + " is local to the machine that began the cut-over");
            }
            Port port = Port.at(url, timeout);
            if (port != Port.CLOSED) {
                return Optional.of(url + (port == Port.OPEN ? " accepts connections" : " is unreachable"));
            }
        }
        return own.isEmpty() ? Optional.of("none of its own addresses was ever reached") : Optional.empty();
    }

    private String describe(SurveyedMember member, String doubt) {
        return "member " + Long.toHexString(member.getId()) + ": " + doubt
                + urls(member.getClientUrlsList())
                        .filter(failures::containsKey)
                        .map(url -> "; " + failures.get(url))
                        .collect(Collectors.joining());
    }

    /** Also asks at {@code --source}. If that uses TLS, the login never goes to an address without it. */
    private List<Running> ask(Stream<URI> addresses, Duration timeout) {
        List<URI> given =
                source.store().members().stream().map(StoreMember::address).toList();
        boolean needsTls = given.stream().anyMatch(Endpoints::isSecure);
        Stream<URI> all = Stream.concat(given.stream(), addresses.filter(url -> !needsTls || Endpoints.isSecure(url)));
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
                .map(url -> url.getScheme() + "://" + url.getRawAuthority()
                        + (Endpoints.hasPort(url) ? "" : ":" + Endpoints.port(url)))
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
