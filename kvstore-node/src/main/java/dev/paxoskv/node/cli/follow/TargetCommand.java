package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.cli.compare.Stores;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import dev.paxoskv.node.tools.follow.Obstacles;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.Target;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that is connected to the following cluster. */
abstract class TargetCommand extends ClientCommand {
    @Mixin
    protected final Output output = new Output();

    TargetCommand(Console console) {
        super(console);
    }

    /** Returns the exit code. */
    abstract int run(Target target);

    @Override
    public final Integer call() {
        try (Store cluster = Stores.of(endpoints)) {
            return run(new Target(cluster));
        }
    }

    /** Prints the result of a command, with the names that {@code follow status} has for the stage that it leaves. */
    final void print(String text, Stage stage) {
        String state = stage.phase().name().toLowerCase(Locale.ROOT);
        output.print(
                console,
                text,
                state,
                () -> OutputJson.object()
                        .put("state", state)
                        .put("attempt", stage.attempt())
                        .put("final_revision", stage.finalRevision()));
    }

    /** The attempt to complete the cut-over may have found that etcd accepts writes, so this reads the stage again. */
    final int printPromoted(Target target, Stage live) {
        Stage now = live.holdsLeases() ? target.stage() : live;
        int printed = printLive(now);
        return now.disarmed() && now.holdsLeases() ? ExitCode.CONFLICT : printed;
    }

    final int printLive(Stage live) {
        print(
                "the cluster is live, and continues after revision " + live.finalRevision()
                        + " of etcd. Keep etcd out of service, and never disarm its alarm",
                live);
        Obstacles.afterwards(live).forEach(warning -> console.err().println("warning: " + warning));
        return ExitCode.OK;
    }

    /** Prints each line with the time since this call. */
    final Consumer<String> progress() {
        long start = System.nanoTime();
        return line ->
                console.err().println(String.format(Locale.ROOT, "%7.3fs %s", (System.nanoTime() - start) / 1e9, line));
    }

    /** Without {@code --source}, only the addresses that the cluster remembers are tried, and without credentials. */
    final Store connect(@Nullable SourceOptions given) {
        return given != null
                ? given.connect(console, endpoints.timeout())
                : new Store(
                        List.of(),
                        new StoreAccess("--source-", () -> new ClientTls(null, null), null, null, endpoints.timeout()));
    }

    static void requireSensible(String option, Duration value) {
        if (value.toMillis() < 1 || value.compareTo(Duration.ofDays(1)) > 0) {
            throw new CommandFailure(
                    ExitCode.USAGE, option + " must be from 1ms to 1d; a number without a unit counts seconds");
        }
    }
}
