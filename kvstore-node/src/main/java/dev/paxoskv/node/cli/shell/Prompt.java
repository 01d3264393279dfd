package dev.paxoskv.node.cli.shell;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The prompt of the shell: line editing, completion, and a history. The history stays in memory, because commands can
 * contain passwords. Only this class uses JLine, so that other commands do not load it. Used by one thread.
 */
final class Prompt implements Closeable {
    private static final String TEXT = "paxoskv> ";
    private static final int INTERRUPTED = 130;
    private static final int MOST_FILES = 1000;

    private final Terminal terminal;
    private final Completer completer;
    private final LineReader reader;

    Prompt(Terminal terminal, Completer completer) {
        this.terminal = terminal;
        this.completer = completer;
        reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .completer((_, line, candidates) -> complete(line, candidates))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // ! and \ belong to values
                .option(LineReader.Option.AUTO_FRESH_LINE, true) // get prints no line end
                .option(LineReader.Option.COMPLETE_MATCHER_TYPO, false)
                .build();
    }

    /** Opens the terminal of this process. */
    static Prompt open(Completer completer) throws IOException {
        Terminal terminal = TerminalBuilder.builder()
                .system(true)
                .nativeSignals(false)
                .graphemeCluster(false) // the query for it would swallow what the user has typed ahead
                .dumb(true)
                .build();
        // JLine's default would end the process without the shutdown hooks, which release locks
        terminal.handle(Terminal.Signal.INT, _ -> System.exit(INTERRUPTED));
        return new Prompt(terminal, completer);
    }

    /** Returns the next line, or null after Ctrl-D. Ctrl-C discards the line. */
    @Nullable String readLine() {
        if (isExiting()) {
            return null; // a signal has ended the last command, and JLine has closed the terminal
        }
        try {
            return reader.readLine(TEXT);
        } catch (UserInterruptException _) {
            return "";
        } catch (EndOfFileException _) {
            return null;
        }
    }

    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    private void complete(ParsedLine line, List<Candidate> candidates) {
        List<String> words = ShellWords.typed(line.line().substring(0, line.cursor()));
        for (Completer.Candidate found : completer.complete(words)) {
            if (found.equals(Completer.FILES)) {
                candidates.addAll(files(words.getLast()));
            } else {
                String description = found.description().isEmpty() ? null : found.description();
                candidates.add(new Candidate(found.value(), found.value(), null, description, null, null, true));
            }
        }
    }

    private static List<Candidate> files(String word) {
        String directory = word.substring(0, word.lastIndexOf('/') + 1);
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.filter(file -> (directory + file.getFileName()).startsWith(word))
                    .limit(MOST_FILES)
                    .map(file -> candidate(directory + file.getFileName(), Files.isDirectory(file)))
                    .toList();
        } catch (IOException | InvalidPathException _) {
            return List.of();
        }
    }

    private static Candidate candidate(String path, boolean directory) {
        String value = directory ? path + "/" : path;
        return new Candidate(value, value, null, null, null, null, !directory);
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}
