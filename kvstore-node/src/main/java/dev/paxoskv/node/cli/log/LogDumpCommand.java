package dev.paxoskv.node.cli.log;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.storage.OfflineLog;
import dev.paxoskv.node.storage.StorageEngines;
import dev.paxoskv.node.storage.StorageException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code paxoskv log dump DATA_DIR}: prints the log from the oldest entry to the first gap, then the number of
 * entries after the gap. Changes nothing, and prints while it reads.
 */
@Command(
        name = "dump",
        description = "Print the log, from the oldest entry to the first gap.",
        footer = {
            "",
            "Each line shows the log index, the ballot (round@member) and the entry. A '?' marks entries that this node",
            "accepted without knowing whether they are committed.",
            "",
            "Examples:",
            "  paxoskv log dump data"
        })
public final class LogDumpCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "DATA_DIR", arity = "0..1", description = "The data directory of a stopped node.")
    private @Nullable Path argument;

    @Option(
            names = {"--data-dir", "--data"},
            paramLabel = "DIR",
            description = "Another way to give DATA_DIR.")
    private @Nullable Path option;

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            defaultValue = StorageEngines.DEFAULT,
            description = "The storage engine of the data directory (default: ${DEFAULT-VALUE}).")
    private String engine = StorageEngines.DEFAULT;

    LogDumpCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Path directory = argument != null ? argument : option;
        if (directory == null || (argument != null && option != null)) {
            throw new CommandFailure(ExitCode.USAGE, "give one data directory, as DATA_DIR or with --data-dir");
        }
        try (OfflineLog log = StorageEngines.named(engine).openOffline(directory)) {
            print(log);
            return ExitCode.OK;
        } catch (StorageException unreadable) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(unreadable.getMessage()));
        }
    }

    private void print(OfflineLog log) {
        line("member " + log.member() + ", "
                + log.genesis().map(genesis -> "cluster " + genesis.cluster()).orElse("not part of a cluster"));
        line("promised " + log.promised() + ", committed up to " + log.chosenUpTo() + ", applied up to "
                + log.appliedUpTo() + " at the last checkpoint");
        long[] last = {log.truncatedUpTo()};
        long behind = log.forEachUpToGap(entry -> {
            last[0] = entry.slot();
            print(entry, entry.slot() <= Math.max(log.chosenUpTo(), log.appliedUpTo()));
        });
        if (behind == 0) {
            line("end of the log");
        } else {
            line("gap at log index " + (last[0] + 1) + "; " + behind
                    + (behind == 1 ? " entry follows" : " entries follow") + " the gap");
        }
    }

    private void print(AcceptedEntry entry, boolean chosen) {
        line(entry.slot() + (chosen ? "  " : "? ") + entry.ballot() + "  " + EntryText.of(entry.entry()));
    }

    private void line(String text) {
        console.printStored(text);
    }
}
