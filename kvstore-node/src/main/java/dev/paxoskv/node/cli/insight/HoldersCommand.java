package dev.paxoskv.node.cli.insight;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LockCalls;
import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.client.internal.wire.UsageWire;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv holders}: lists locks, the queue of one, or leases. */
@Command(
        name = "holders",
        description = "List locks and elections with their owners and waiters, or list leases.",
        footer = """
                Without arguments, the command lists all locks and elections, each with its number of contenders. \
                Each list has at most 1,000 rows.

                Examples:
                  paxoskv holders
                  paxoskv holders backup                  # the owner first
                  paxoskv holders --leases
                """)
public final class HoldersCommand extends ClientCommand {
    private static final int MOST = 1000;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Show the queue of this lock or election.")
    private @Nullable String name;

    @Option(
            names = "--leases",
            description = "List leases instead of locks, each with its TTL, remaining seconds, number of keys and"
                    + " first key.")
    private boolean leases;

    @Mixin
    private Output output = new Output();

    public HoldersCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (name != null && (leases || name.isEmpty())) {
            throw new CommandFailure(ExitCode.USAGE, "give either the name of a lock or --leases");
        }
        if (name != null) {
            printQueue(name);
        } else if (leases) {
            printLeases();
        } else {
            printLocks();
        }
        return ExitCode.OK;
    }

    private void printQueue(String lock) {
        Received<LockWire.Queue> answer = read(LockCalls.queue(lock), LockWire.Queue.class);
        List<LockWire.Waiter> queue = answer.value().queue();
        TextTable table = new TextTable("LEASE", "REMAINING", "REVISION", "KEY", "VALUE");
        for (LockWire.Waiter waiter : queue) {
            LockWire.Life life = waiter.life();
            table.add(
                    life == null ? "-" : life.lease(),
                    life == null ? "-" : Long.toString(life.remaining()),
                    Long.toString(waiter.revision()),
                    Cells.text(waiter.key()),
                    Cells.text(waiter.value()));
        }
        print(table, answer, answer.value().count() > queue.size());
    }

    private void printLeases() {
        Received<UsageWire.HeldLeases> answer = read(ClusterCalls.HELD_LEASES, UsageWire.HeldLeases.class);
        TextTable table = new TextTable("ID", "TTL", "REMAINING", "KEYS", "KEY");
        for (UsageWire.Held lease : answer.value().leases()) {
            table.add(
                    lease.id(),
                    Long.toString(lease.ttl()),
                    Long.toString(lease.remaining()),
                    Integer.toString(lease.keys()),
                    Cells.text(lease.key()));
        }
        print(table, answer, answer.value().more());
    }

    private void printLocks() {
        Received<LockWire.All> answer = read(ClusterCalls.HELD_LOCKS, LockWire.All.class);
        TextTable table = new TextTable("NAME", "CONTENDERS");
        for (LockWire.Listed lock : answer.value().locks()) {
            table.add(Cells.text(lock.name()), Integer.toString(lock.contenders()));
        }
        print(table, answer, answer.value().more());
    }

    private <T> Received<T> read(Call call, Class<T> type) {
        try (RestClient client = endpoints.connect()) {
            return Received.of(client.send(call.with("limit", MOST)), type);
        }
    }

    private void print(TextTable table, Received<?> answer, boolean more) {
        output.print(console, table, answer::json);
        if (more) {
            console.err().println("warning: there are too many to show all");
        }
    }
}
