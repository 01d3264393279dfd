package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The shell command that moves the clients. All its output goes to the error stream of this process. */
public record SwitchScript(String command, Duration timeout) implements Consumer<Stage> {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./-]+");

    /** One call of the switch that a release contains. It has no quote, operator or expansion that could hide another command. */
    private static final Pattern SHIPPED_SWITCH =
            Pattern.compile("([\\w./-]*/)?paxoskv-switch-haproxy( |\\\\\n)([\\w./:,@= -]|\\\\\n)*+");

    /** Finds a typing error before it can prolong a pause. Runs nothing of the command. */
    public void check() {
        String program = command.strip().split("\\s+", 2)[0];
        String test = program.contains("/") ? "test -f \"$0\" && test -x \"$0\"" : "command -v -- \"$0\"";
        if (PLAIN_WORD.matcher(program).matches() && exitCode(new ProcessBuilder("sh", "-c", test, program)) != 0) {
            throw new FollowException(Kind.INVALID, "--switch: " + program + " is missing or not executable");
        }
        if (command.isBlank() || exitCode(new ProcessBuilder("sh", "-n", "-c", command)) != 0) {
            throw new FollowException(Kind.INVALID, "--switch is not a valid shell command");
        }
    }

    /** Whether this is the switch for HAProxy, which can be {@linkplain #rehearse rehearsed}. Any other might move the clients. */
    boolean isShipped() {
        return SHIPPED_SWITCH.matcher(command.strip()).matches();
    }

    /** Lets the shipped switch check its arguments, HAProxy, and that it reaches this number of etcd's members. */
    void rehearse(int runningMembers) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", "exec >&2; " + command.strip() + " --check");
        shell.environment().put("FOLLOW_RUNNING_MEMBERS", Integer.toString(runningMembers));
        if (exitCode(shell) != 0) {
            throw FollowException.conflict("cannot cut over: --switch has failed its check, and has changed nothing");
        }
    }

    @Override
    public void accept(Stage copied) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", "exec >&2; " + command);
        shell.environment().put("FOLLOW_REVISION", Long.toString(copied.finalRevision()));
        int exitCode = exitCode(shell);
        if (exitCode != 0) {
            throw new FollowException(Kind.FAILED, "--switch ended with exit code " + exitCode);
        }
    }

    /** A script that outlives an interrupted command could move the clients after an abort. */
    private static void killAtExit(Process process) {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(process)));
        } catch (IllegalStateException exiting) {
            kill(process);
        }
    }

    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private int exitCode(ProcessBuilder shell) {
        try {
            Process process = shell.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            killAtExit(process);
            process.getOutputStream().close();
            if (process.waitFor(timeout)) {
                return process.exitValue();
            }
            kill(process);
            throw new FollowException(
                    Kind.FAILED, "--switch was killed after " + timeout.toMillis() + " ms (--switch-timeout)");
        } catch (IOException e) {
            throw new FollowException(Kind.FAILED, "cannot start a shell for --switch: " + Causes.of(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new FollowException(Kind.FAILED, "interrupted while --switch was running");
        }
    }
}
