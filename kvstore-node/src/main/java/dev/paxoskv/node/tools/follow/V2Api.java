package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.node.platform.scope.Parallel;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.follow.EtcdMembers.Running;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an etcd shows of its v2 API. Those keys are in no snapshot and pass the fence, and PaxosKV does not serve their clients.
 *
 * @param text describes the finding; empty for {@link Use#NONE}
 */
public record V2Api(Use use, String text) {
    static final String LOSS = "PaxosKV copies no key of that API, and serves none of its clients";

    /** etcd 3.6 has removed the API. */
    private static final Pattern RELEASES = Pattern.compile("3\\.[0-5]\\..*");

    private static final V2Api ABSENT = new V2Api(Use.NONE, "");

    /** From the most to the least certain use. */
    public enum Use {
        /** It has keys, or users of its own. */
        CERTAIN,
        /** It cannot be asked, which counts as a failed check. */
        UNKNOWN,
        /** It lists no key. */
        POSSIBLE,
        NONE
    }

    /** Asks each member that tells its release, because the flag {@code --enable-v2} can differ between them. */
    public static V2Api at(List<StoreMember> members, Duration timeout) {
        return mostCertain(Parallel.map(
                        members.stream(),
                        member -> releaseOf(member, timeout).map(release -> at(member, release, timeout)))
                .stream()
                .flatMap(Optional::stream));
    }

    /** The same for members whose release is known, so that none of them may stay silent. */
    static V2Api atEach(List<Running> members, Duration timeout) {
        return mostCertain(Parallel.map(
                members.stream(),
                member ->
                        at(member.store().members().getFirst(), member.status().getVersion(), timeout))
                .stream());
    }

    private static V2Api mostCertain(Stream<V2Api> findings) {
        return findings.min(Comparator.comparing(V2Api::use)).orElseGet(() -> unknown("etcd", "no member answers"));
    }

    /** For the commands that change nothing in etcd. */
    public Optional<String> warning() {
        return use == Use.NONE ? Optional.empty() : Optional.of("warning: " + text);
    }

    private static V2Api at(StoreMember member, String release, Duration timeout) {
        if (!RELEASES.matcher(release).matches()) {
            return ABSENT;
        }
        URI root = member.address().resolve("/v2/keys/");
        try (EtcdPages pages = new EtcdPages(member)) {
            return of(root, pages.get(root, timeout));
        } catch (IOException failed) {
            return unknown(root.toString(), String.valueOf(failed.getMessage()));
        }
    }

    private static Optional<String> releaseOf(StoreMember member, Duration timeout) {
        try {
            return Optional.of(
                    member.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), timeout)
                            .getVersion());
        } catch (StoreFailure _) {
            return Optional.empty();
        }
    }

    private static V2Api of(URI root, HttpResponse<String> page) {
        int status = page.statusCode();
        if (status == 404) {
            return ABSENT;
        }
        if (status == 401) {
            return used("requires a login for its v2 API at " + root);
        }
        if (status != 200) {
            return unknown(root.toString(), "status " + status);
        }
        return page.body().contains("\"nodes\":[")
                ? used("has keys in its v2 API, which " + root + "?recursive=true lists")
                : new V2Api(
                        Use.POSSIBLE,
                        "etcd serves its v2 API at " + root + ". It lists no key, but hides those that begin with _. "
                                + LOSS);
    }

    private static V2Api used(String sign) {
        return new V2Api(
                Use.CERTAIN,
                "etcd " + sign + ". " + LOSS + ". Move those clients to the v3 API, and restart etcd without"
                        + " --enable-v2");
    }

    private static V2Api unknown(String asked, String cause) {
        return new V2Api(
                Use.UNKNOWN,
                "cannot ask " + asked + " for keys of etcd's v2 API: " + cause + ". " + LOSS
                        + ". Only an etcd with --enable-v2 serves it");
    }
}
