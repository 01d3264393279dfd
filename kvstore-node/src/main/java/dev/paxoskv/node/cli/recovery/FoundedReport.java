package dev.paxoskv.node.cli.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.data.recovery.AlreadyCreated;
import dev.paxoskv.node.data.recovery.Created;
import dev.paxoskv.node.data.recovery.Origin;
import dev.paxoskv.node.data.recovery.RestoreResult;
import dev.paxoskv.node.paxos.model.Member;
import java.util.List;
import java.util.Optional;

/** Reports the result of commands that found a cluster. */
final class FoundedReport {
    private FoundedReport() {}

    static void print(Console console, Output output, RestoreResult founding) {
        output.print(console, text(founding), cluster(founding), () -> json(founding));
    }

    /** Returns the id of the new cluster. */
    static String cluster(RestoreResult founding) {
        return founding.genesis().cluster().toString();
    }

    static ObjectNode json(RestoreResult founding) {
        Optional<Origin> origin = switch (founding) {
            case Created founded -> Optional.of(founded.origin());
            case AlreadyCreated _ -> Optional.empty();
        };
        ObjectNode json = CommandWire.tree(new CommandWire.Founded(
                cluster(founding),
                founding.member().toString(),
                founding.genesis().configuration().epoch(),
                origin.isEmpty(),
                origin.map(FoundedReport::source).orElse(null)));
        origin.flatMap(Origin::etcd).ifPresent(etcd -> json.set("from_etcd", EtcdReport.json(etcd)));
        return json;
    }

    private static CommandWire.Source source(Origin origin) {
        return new CommandWire.Source(
                origin.slot(),
                origin.revision(),
                origin.keys(),
                origin.cluster().map(Object::toString).orElse(null));
    }

    /** Returns the lines of the text output. */
    static String text(RestoreResult founding) {
        return switch (founding) {
            case Created founded ->
                "new cluster " + founded.genesis().cluster() + " at revision "
                        + founded.origin().revision() + ", one member: " + founded.member() + "\n"
                        + "with the data of " + text(founded.origin())
                        + nextSteps(founded)
                        + " Do not repeat this command for them: each run creates a cluster of its own.";
            case AlreadyCreated before ->
                (before.interrupted()
                                ? "An earlier run was interrupted near its end; it is complete now: "
                                : "An earlier run did this already; nothing was changed: ")
                        + "cluster " + before.genesis().cluster() + ", founded by member " + before.member();
        };
    }

    private static String nextSteps(Created founded) {
        List<String> invited = founded.genesis().configuration().members().stream()
                .filter(member -> !member.isStarted())
                .map(Member::peerAddress)
                .sorted()
                .toList();
        return invited.isEmpty()
                ? "Start a node on it. Then add other nodes with empty data directories: 'paxoskv member add'."
                : "Start a node on it. When it serves, start the nodes at " + String.join(", ", invited)
                        + " as before, one at a time, and once more if they exit."
                        + " They move their old data to before-recovery-N, and join.";
    }

    private static String text(Origin origin) {
        String source = origin.cluster().map(cluster -> "cluster " + cluster).orElse("etcd");
        return source + " (log index " + origin.slot() + ", " + origin.keys() + " keys)\n"
                + origin.etcd().map(EtcdReport::login).orElse("");
    }
}
