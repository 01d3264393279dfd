package dev.paxoskv.node.cli.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code paxoskv log dump DATA_DIR}: prints the log from the oldest entry to the first gap, then the number of
 * entries after the gap. Changes nothing, and prints while it reads.
 */
@Command(
        name = "dump",
        customSynopsis = "paxoskv log dump [OPTION...] (DATA_DIR | --data-dir=DIR)",
        description = "Print the log, from the oldest entry to the first gap.",
        footer = """
                Each line shows the log index, the ballot ('round@member') and the entry. A '?' marks an entry that \
                the node has accepted without knowing whether it is committed.

                In JSON, the field 'type' says what each object is:

                - 'header' has 'member_id', 'cluster_id', 'promised', 'commit_index' and 'applied_index'.
                - 'entry' has 'log_index', 'committed', 'ballot' and 'entry'.
                - 'end' has 'last_index' and 'entries_after_gap'.

                Examples:
                  paxoskv log dump data
                """)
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

    @Mixin
    private Output output = new Output();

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
        printHeader(log);
        long[] last = {log.truncatedUpTo()};
        long behind = log.forEachUpToGap(entry -> {
            last[0] = entry.slot();
            print(entry, entry.slot() <= Math.max(log.chosenUpTo(), log.appliedUpTo()));
        });
        String end = behind == 0
                ? "end of the log"
                : "gap at log index " + (last[0] + 1) + "; " + behind
                        + (behind == 1 ? " entry follows" : " entries follow") + " the gap";
        output.printStored(
                console,
                List.of(end),
                () -> json("end").put("last_index", Long.toString(last[0])).put("entries_after_gap", behind));
    }

    private void printHeader(OfflineLog log) {
        Optional<String> cluster =
                log.genesis().map(genesis -> genesis.cluster().toString());
        List<String> lines = List.of(
                "member " + log.member() + ", "
                        + cluster.map(id -> "cluster " + id).orElse("not part of a cluster"),
                "promised " + log.promised() + ", committed up to " + log.chosenUpTo() + ", applied up to "
                        + log.appliedUpTo() + " at the last checkpoint");
        output.printStored(
                console,
                lines,
                () -> json("header")
                        .put("member_id", log.member().toString())
                        .put("cluster_id", cluster.orElse(""))
                        .put("promised", log.promised().toString())
                        .put("commit_index", Long.toString(log.chosenUpTo()))
                        .put("applied_index", Long.toString(log.appliedUpTo())));
    }

    private void print(AcceptedEntry entry, boolean chosen) {
        String text = EntryText.of(entry.entry());
        String line = entry.slot() + (chosen ? "  " : "? ") + entry.ballot() + "  " + text;
        output.printStored(
                console,
                List.of(line),
                () -> json("entry")
                        .put("log_index", Long.toString(entry.slot()))
                        .put("committed", chosen)
                        .put("ballot", entry.ballot().toString())
                        .put("entry", text));
        console.requireOutput();
    }

    private static ObjectNode json(String type) {
        return OutputJson.object().put("type", type);
    }
}
