package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.tools.members.ClusterChanges;
import dev.paxoskv.node.tools.members.ClusterInfo;
import dev.paxoskv.node.tools.members.Switchover;
import dev.paxoskv.node.tools.members.Switchover.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv member switchover}: takes the steps of a {@link Switchover}. */
@Command(
        name = "switchover",
        description = "Make the members of the given zones the only voters, and all other members learners.",
        footer = """
                Both sites must be running. After an interruption, repeat the command, or name the old zones to go \
                back. The command exits with 4 if a check fails, and with 3 if a zone is unknown.

                JSON fields: zones, zone, dry_run, config_epoch, voters, steps. 'zone' has the same names as \
                'zones', separated by commas.

                Examples:
                  paxoskv member switchover --zone west --dry-run
                  paxoskv member switchover --zone west
                  paxoskv member switchover --zone west-a,west-b,west-c
                """)
public final class MemberSwitchoverCommand extends ClientCommand {
    @Option(
            names = "--zone",
            required = true,
            split = ",",
            paramLabel = "ZONE",
            description = "The zones of the new voters.")
    private List<String> zones = new ArrayList<>();

    @Option(names = "--dry-run", description = "Check the members and print the steps, but change nothing.")
    private boolean dryRun;

    @Option(names = "--force", description = "Accept too few new voters to tolerate a failure.")
    private boolean force;

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    MemberSwitchoverCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (!options.waits()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--no-wait is not possible here, because each step needs the one before it");
        }
        if (zones.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "--zone needs the name of a zone");
        }
        zones = zones.stream().map(String::strip).distinct().toList();
        try (ClusterChanges cluster = options.connect(endpoints, console);
                RestClient client = endpoints.connect()) {
            cluster.awaitSettled(cluster.confirmed().epoch());
            ClusterInfo before = new Leadership(client, endpoints).view();
            StatusReport status = Received.of(client.send(ClusterCalls.STATUS), StatusReport.class)
                    .value();
            Switchover plan = new Switchover(before, status, zones);
            List<Step> steps = plan.steps(force);
            if (!force && plan.losesTolerance()) {
                console.err().println("warning: the voters of " + plan.site() + " are too few to tolerate a failure");
            }
            report(plan, steps, dryRun ? before.epoch() : plan.take(cluster, steps));
        }
        return ExitCode.OK;
    }

    private void report(Switchover plan, List<Step> steps, long epoch) {
        List<String> voters = plan.voters().stream().map(MemberInfo::name).toList();
        String result = String.join(", ", voters) + " in " + plan.site();
        List<String> lines = new ArrayList<>();
        if (dryRun) {
            steps.forEach(step -> lines.add("would " + step.text()));
        }
        lines.add(dryRun ? "the voters would be " + result : "the voters are " + result + ", epoch " + epoch);
        options.output().print(console, lines, () -> json(voters, steps, epoch));
    }

    private ObjectNode json(List<String> voters, List<Step> steps, long epoch) {
        ObjectNode json = OutputJson.object()
                .put("zone", String.join(",", zones))
                .put("dry_run", dryRun)
                .put("config_epoch", Long.toString(epoch));
        zones.forEach(json.putArray("zones")::add);
        voters.forEach(json.putArray("voters")::add);
        ArrayNode listed = json.putArray("steps");
        for (Step step : steps) {
            listed.addObject()
                    .put("action", step.action().name().toLowerCase(Locale.ROOT))
                    .put("member_id", step.member().memberId())
                    .put("name", step.member().name());
        }
        return json;
    }
}
