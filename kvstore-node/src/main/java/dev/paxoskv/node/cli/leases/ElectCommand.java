package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LockWait;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.LockOwner;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.Quantities;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv elect NAME VALUE}. */
@Command(
        name = "elect",
        description = "Campaign in an election, and lead until this command is stopped; or observe an election.",
        footer = {
            "",
            "Examples:",
            "  paxoskv elect leader node-1             # leads until Ctrl-C",
            "  paxoskv elect leader --listen"
        })
public final class ElectCommand extends ClientCommand {
    private static final long LOOK_MILLIS = 500;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            defaultValue = "60s",
            description = "Resign after this time if this command loses its connection (default: ${DEFAULT-VALUE}).")
    private long ttl;

    @Option(names = "--listen", description = "Print the value of each leader instead.")
    private boolean listen;

    @Parameters(index = "0", paramLabel = "NAME")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "Campaign with this value.")
    private @Nullable String value;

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
        try (HeldLease lease = HeldLease.grant(endpoints, ttl)) {
            print(lease.acquire(name, proclaimed).key().text());
            lease.awaitEnd();
        }
    }

    private void observe() throws InterruptedException {
        Optional<LockOwner> last = Optional.empty();
        try (RestClient client = endpoints.connect()) {
            while (true) {
                Optional<LockOwner> leader =
                        client.find(Call.get(LockWait.path(name))).map(answer -> answer.as(LockOwner.class));
                if (!leader.equals(last)) {
                    last = leader;
                    leader.ifPresent(owner -> print(text(owner.value())));
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        }
    }

    private static String text(Bytes value) {
        return value.isText() ? value.text() : Base64.getEncoder().encodeToString(value.toByteArray());
    }

    private void print(String line) {
        console.out().println(line);
        console.out().flush();
    }
}
