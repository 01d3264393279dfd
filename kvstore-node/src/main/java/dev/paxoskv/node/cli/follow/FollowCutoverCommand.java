package dev.paxoskv.node.cli.follow;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.follow.Cutover;
import dev.paxoskv.node.tools.follow.CutoverSteps;
import dev.paxoskv.node.tools.follow.ExternalSwitch;
import dev.paxoskv.node.tools.follow.FirstContact;
import dev.paxoskv.node.tools.follow.Observer;
import dev.paxoskv.node.tools.follow.Obstacles;
import dev.paxoskv.node.tools.follow.Source;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.StopSignal;
import dev.paxoskv.node.tools.follow.SwitchScript;
import dev.paxoskv.node.tools.follow.Target;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv follow cutover}: moves the writes from etcd to the cluster. */
@Command(
        name = "cutover",
        customSynopsis = {
            "paxoskv follow cutover [OPTION...] --source=URL[,URL...]",
            "         (--switch=SCRIPT | --external-switch | --dry-run)"
        },
        description = "Check the copy, stop the writes of etcd, move its clients, and let this cluster accept writes.",
        footer = """
                The command fences etcd with an alarm, so that etcd rejects writes. It copies the last writes, runs \
                --switch, and then lets this cluster go live. In between, the cluster is sealed: neither store \
                accepts writes. A release contains a switch for HAProxy, 'paxoskv-switch-haproxy'.

                Until the copy is complete, Ctrl-C, SIGHUP and SIGTERM abort the attempt. Later, they kill the \
                script of --switch, and leave the cluster sealed. After a crash, repeat the command, or run 'paxoskv \
                follow abort'. Until then, etcd may reject writes.

                Copied leases expire only after etcd has stopped. Unless --switch stops etcd, run 'paxoskv follow \
                complete' later.

                Examples:
                  paxoskv follow cutover --source etcd1:2379 --client-address lb:2479 --dry-run
                  paxoskv follow cutover --source etcd1:2379 --client-address lb:2479 \\
                      --switch 'paxoskv-switch-haproxy --backend etcd --from etcd1 --to n1 --stop etcd1:/var/lib/etcd'
                """)
final class FollowCutoverCommand extends TargetCommand {
    @Mixin
    private SourceOptions sourceOptions = new SourceOptions();

    @Mixin
    private EvidenceOptions evidence = new EvidenceOptions();

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Option(
            names = "--switch",
            paramLabel = "SCRIPT",
            description =
                    "A shell command that sends the clients to this cluster, and closes all their connections to etcd."
                            + " It must be repeatable.")
    private @Nullable String command;

    @Option(
            names = "--external-switch",
            description = "Instead of running --switch, wait until another program has removed etcd, and has then"
                    + " pointed --client-address at this cluster. The command waits up to --switch-timeout, and"
                    + " monitors the fence meanwhile. Afterwards, unreachable members of etcd count as stopped."
                    + " --source must name all members.")
    private boolean external;

    @Option(
            names = "--switch-timeout",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "Kill --switch after this time, and leave the cluster sealed (default: 1m).")
    private Duration switchTimeout = Duration.ofMinutes(1);

    @Option(
            names = "--max-pause",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "Abort if the time from fencing etcd until the copy is complete exceeds this (default: 3s)."
                    + " A value above 3s also lets the cut-over start with a lag of up to a third of it. A command"
                    + " that continues an earlier attempt gets --timeout in addition.")
    private Duration maxPause = Duration.ofSeconds(3);

    @Option(names = "--dry-run", description = "Only copy, compare and check. This changes nothing in etcd.")
    private boolean dryRun;

    FollowCutoverCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        requireSensible("--max-pause", maxPause);
        SwitchScript script = script();
        Consumer<String> progress = progress();
        StopSignal signal = new StopSignal();
        try (Store etcd = sourceOptions.connect(console, endpoints.timeout());
                RestClient client = endpoints.connect()) {
            Source source = FirstContact.with(etcd, target);
            if (external && target.stage().isFollowing()) {
                ExternalSwitch.requireAllMembers(source);
            }
            Obstacles obstacles = new Obstacles(source, target, client);
            try (Observer observer =
                            new Observer(source, target, evidence.settings(console, etcd, target), signal, progress);
                    CutoverSteps steps = new CutoverSteps(
                            obstacles,
                            observer,
                            external ? new ExternalSwitch(obstacles, observer, switchTimeout) : script,
                            maxPause,
                            endpoints.timeout(),
                            work.path(),
                            progress)) {
                if (dryRun) {
                    return check(target, steps);
                }
                Cutover cutover = new Cutover(target, source, progress);
                Duration timeToAbort = maxPause.plus(endpoints.timeout().multipliedBy(4));
                return printPromoted(target, signal.guard(timeToAbort, progress, () -> cutover.run(steps, observer)));
            }
        }
    }

    private SwitchScript script() {
        requireSensible("--switch-timeout", switchTimeout);
        if (external && (command != null || !evidence.hasClientAddress())) {
            throw new CommandFailure(ExitCode.USAGE, "--external-switch needs --client-address, and excludes --switch");
        }
        if (command == null && !external && !dryRun) {
            throw new CommandFailure(
                    ExitCode.USAGE, "give --switch with a command that moves the clients, or --dry-run");
        }
        SwitchScript script = new SwitchScript(Objects.requireNonNullElse(command, "false"), switchTimeout);
        if (!external) {
            script.check();
        }
        return script;
    }

    private int check(Target target, CutoverSteps steps) {
        Stage stage = target.stage();
        if (stage.isLive()) {
            return printPromoted(target, stage);
        }
        if (!stage.isFollowing()) {
            throw new CommandFailure(ExitCode.CONFLICT, Obstacles.unfinished(stage));
        }
        steps.check(stage);
        print("ready for the cut-over; etcd was not changed", stage);
        return ExitCode.OK;
    }
}
