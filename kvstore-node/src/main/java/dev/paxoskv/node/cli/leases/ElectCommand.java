package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.ElectionObserver;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.LockOwner;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.Quantities;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv elect NAME VALUE}. */
@Command(
        name = "elect",
        customSynopsis = "paxoskv elect [OPTION...] NAME (VALUE | --listen)",
        description = "Campaign in a leader election, or observe one.",
        footer = """
                With VALUE, the command waits until it is the leader, prints its key, and leads until it is stopped. \
                It renews a lease during that time.

                With --listen, it prints the value of each leader, and escapes a value that has line ends or escape \
                sequences. During an outage, it warns and keeps trying.

                JSON fields: key, lease, revision. With --listen, there is also 'value'.

                Examples:
                  paxoskv elect leader node-1             # leads until Ctrl-C
                  paxoskv elect leader --listen
                """)
public final class ElectCommand extends ClientCommand {
    private static final long LOOK_MILLIS = 500;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            defaultValue = "60s",
            description = "The TTL of the lease. The leadership ends after this time if this command loses its"
                    + " connection (default: ${DEFAULT-VALUE}).")
    private long ttl;

    @Option(names = "--listen", description = "Do not campaign, but print the value of each leader until Ctrl-C.")
    private boolean listen;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the election.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "Campaign with this value.")
    private @Nullable String value;

    @Mixin
    private Output output = new Output();

    private @Nullable LockOwner printed;

    public ElectCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (listen == (value != null)) {
            throw new CommandFailure(ExitCode.USAGE, "give either a value to campaign with, or --listen");
        }
        if (value == null) {
            observe();
        } else {
            campaign(value);
        }
        return ExitCode.OK;
    }

    private void campaign(String proclaimed) throws InterruptedException {
        try (HeldLease lease = HeldLease.grant(console, endpoints, ttl)) {
            lease.announceAndHold(lease.acquire(name, proclaimed, null), output);
        }
    }

    private void observe() throws InterruptedException {
        try (PaxosKvClient client = endpoints.client();
                ElectionObserver election = client.observe(name, this::report)) {
            while (!console.out().checkError()) {
                if (election.failure().orElse(null) instanceof PaxosKvException denied
                        && (denied.status() == 401 || denied.status() == 403)) {
                    throw denied;
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        }
    }

    private void report(ElectionObserver election) {
        election.failure()
                .ifPresent(failure -> console.err()
                        .println("warning: " + OneLine.of(String.valueOf(failure.getMessage()))
                                + "; the leader may be outdated"));
        LockOwner leader = election.leader().orElse(null);
        if (leader != null && !leader.equals(printed)) {
            print(leader);
        }
        printed = leader;
    }

    private void print(LockOwner leader) {
        if (output.isRaw()) {
            Output.printBytes(console, leader.value().toByteArray());
        } else {
            output.print(console, List.of(text(leader.value())), () -> OutputJson.of(leader));
        }
        console.out().flush();
    }

    /** A candidate must not fake a line, even in a pipe. Other values keep their backslashes. */
    private static String text(Bytes value) {
        if (!value.isText()) {
            return Base64.getEncoder().encodeToString(value.toByteArray());
        }
        return value.text().chars().anyMatch(c -> c != '\t' && Character.isISOControl(c))
                ? OneLine.of(value)
                : value.text();
    }
}
