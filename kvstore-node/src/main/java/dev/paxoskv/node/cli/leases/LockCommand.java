package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code paxoskv lock NAME}. */
@Command(
        name = "lock",
        description = "Acquire a lock, and hold it until this command is stopped or the given program ends.",
        footer = """
                The command renews a lease while it holds the lock. Without a program, it prints the key of the \
                lock. A lock name is a key prefix, so the command warns if an ordinary key below 'NAME/' blocks the \
                lock.

                With a program, the command exits with the program's exit code, and rejects -o. If the program has \
                options, it must follow '--', or the command exits with 2 and runs nothing. The \
                program gets the key in PAXOSKV_LOCK_KEY, and a fencing token in PAXOSKV_LOCK_REVISION: a number \
                that grows with each owner.

                The lock covers the program and all processes that it starts:

                - When the program exits, 'lock' holds the lock until its background processes have ended, and lists \
                them after 5 seconds. On Linux, it never waits for a daemon that has its own session ('setsid').
                - When 'lock' is stopped, it sends SIGTERM to the program. The other processes get SIGTERM when the \
                program has ended, or after 5 seconds, so that a script can clean up. The lock is held until all \
                have ended.
                - If no renewal succeeds for 90 percent of the TTL, 'lock' sends SIGTERM to all processes. SIGKILL \
                follows after another 5 percent of the TTL, or after 5 seconds if that is sooner. So the processes \
                end before another client can get the lock. The exit code is 5.
                - If a client deletes the key or revokes the lease, 'lock' ends the processes in the same way at its \
                next check. It checks once a second, so the next owner may already be running.
                - If 'lock' itself gets SIGKILL, the processes continue without the lock. Use the fencing token to \
                protect against that.

                On Linux, 'lock' finds processes whose parent has ended by the inherited variable PAXOSKV_LOCK_JOB.

                JSON fields: key, lease, revision.

                Examples:
                  paxoskv lock backup                     # until Ctrl-C
                  paxoskv lock backup --wait 10s -- true
                  paxoskv lock backup -- tar -cf backup.tar data
                """)
public final class LockCommand extends ClientCommand {
    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            defaultValue = "60s",
            description = "The TTL of the lease. The cluster releases the lock after this time if this command loses"
                    + " its connection (default: ${DEFAULT-VALUE}).")
    private long ttl;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "If the lock is not free within this time, leave the queue, run no program, and exit with"
                    + " 4. 0 tries once. If no member answers, the command can take up to --timeout longer, and"
                    + " exits with 5 (default: no limit).")
    private @Nullable Duration wait;

    @Option(
            names = "--wait-for-background",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "After the program has exited, hold the lock for as long as its background processes run."
                    + " This is the default. For a script that starts a server, --no-wait-for-background releases the"
                    + " lock after at most 5 seconds.")
    private boolean awaitsBackground;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    private String name = "";

    @Parameters(index = "1..*", paramLabel = "PROGRAM", description = "Run this program while the lock is held.")
    private List<String> program = List.of();

    @Mixin
    private Output output = new Output();

    @Spec
    private @Nullable CommandSpec spec;

    public LockCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (!program.isEmpty() && hasOutputOption()) {
            throw new CommandFailure(ExitCode.USAGE, "-o does not apply to a program; omit it");
        }
        try (HeldLease lease = HeldLease.grant(console, endpoints, ttl)) {
            LockWire.Acquired lock = lease.acquire(name, "", wait);
            if (!program.isEmpty()) {
                return run(lock, lease);
            }
            lease.announceAndHold(lock, output);
            return ExitCode.OK;
        }
    }

    private boolean hasOutputOption() {
        return Objects.requireNonNull(spec, "picocli sets it")
                .commandLine()
                .getParseResult()
                .hasMatchedOption("--output");
    }

    private int run(LockWire.Acquired lock, HeldLease lease) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(program).inheritIO();
        builder.environment().put("PAXOSKV_LOCK_KEY", lock.key().text());
        builder.environment().put("PAXOSKV_LOCK_REVISION", Long.toString(lock.revision()));
        try {
            int exitCode = lease.start(builder, awaitsBackground).await();
            lease.requireHeld();
            return exitCode;
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.ERROR, "cannot run " + program.getFirst() + ": " + Causes.of(failure));
        }
    }
}
