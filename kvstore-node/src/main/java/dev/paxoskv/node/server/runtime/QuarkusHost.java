package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.server.port.http.HttpDrain;
import dev.paxoskv.node.server.port.http.KubeletProbes;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Application;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.Quarkus;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs Quarkus, which serves HTTP, beside a node that is already running, and stops both in an order that interrupts no
 * request. Quarkus alone would close its HTTP connections first, with requests in progress.
 */
public final class QuarkusHost extends Application {
    private static final Logger LOG = Logger.getLogger(QuarkusHost.class);

    /** The timeout for clients to finish their requests and disconnect. */
    private static final Duration DRAIN = Duration.ofSeconds(10);

    /** The maximum time that HTTP waits for the node's first election. */
    private static final Duration ELECTION = Duration.ofSeconds(2);

    /** Quarkus forgets a request to exit that comes before this is set. */
    private static volatile boolean acceptsExit;

    private final Server node;
    private final Runnable onReady;

    /** The application that Quarkus generates. */
    private final Class<? extends Application> generated;

    /** An instance of it; null until HTTP starts. */
    private volatile @Nullable Application quarkus;

    private QuarkusHost(Server node, Runnable onReady, Class<? extends Application> generated) {
        super(true); // the parts of Quarkus know the other application
        this.node = node;
        this.onReady = onReady;
        this.generated = generated;
    }

    /**
     * Serves HTTP until the process is stopped or the node fails. Then stops the node.
     *
     * @param node the running node
     * @param onReady runs once, when all ports serve clients
     * @param onEnd receives the exit code, and the exception that prevented the start, or null
     * @throws IllegalStateException if this is not the packaged program
     */
    public static void run(Server node, Runnable onReady, BiConsumer<Integer, Throwable> onEnd) {
        System.setProperty("jboss.log-version", "false"); // no log messages with the versions of libraries
        ApplicationLifecycleManager.run(new QuarkusHost(node, onReady, generated()), null, onEnd);
    }

    /**
     * Ends the process with the code 0, unless the node or its stop fails. A node that is still opening its data ends at once,
     * which loses nothing.
     */
    public static void stopProcess() {
        if (acceptsExit) {
            Quarkus.asyncExit();
        } else {
            System.exit(0);
        }
    }

    private static void acceptExit() {
        acceptsExit = true;
    }

    private static Class<? extends Application> generated() {
        try {
            return Class.forName(APP_CLASS_NAME, false, Thread.currentThread().getContextClassLoader())
                    .asSubclass(Application.class);
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException("this is not the packaged program: start it with 'paxoskv'", missing);
        }
    }

    /** Runs the static initializer of the generated class, which is a large part of Quarkus' start. */
    private Application create() {
        try {
            return generated.getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException | ExceptionInInitializerError failure) {
            throw new IllegalStateException("the generated application cannot be created", failure);
        }
    }

    @Override
    protected void doStart(String[] args) {
        acceptExit();
        try {
            FirstElection.await(node.service()::status, ELECTION);
            Application created = create();
            quarkus = created;
            StandardStreams.attachLog();
            created.start(args);
            node.announceWhenReady(onReady);
        } catch (Throwable e) {
            node.stop();
            throw e;
        }
        node.exitCode().ifPresent(Quarkus::asyncExit); // it ended before Quarkus could be told to stop
    }

    @Override
    protected void doStop() {
        try {
            if (node.exitCode().isEmpty()) {
                Arc.container().select(KubeletProbes.class).get().awaitNext();
            }
            node.leave();
            Arc.container().select(HttpDrain.class).get().drain(DRAIN);
        } catch (RuntimeException failure) {
            LOG.error("some clients were disconnected before they received their responses", failure);
            Quarkus.asyncExit(1);
        } finally {
            stopNode();
            Application running = quarkus;
            if (running != null) {
                running.stop();
            }
            StandardStreams.drain(); // after a signal, its own hook has run before these last lines
        }
    }

    /** Quarkus reads the exit code after the stop, so it can still be set. */
    private void stopNode() {
        try {
            if (!node.stop()) {
                Quarkus.asyncExit(1);
            }
        } catch (RuntimeException failure) {
            LOG.error("the node did not stop cleanly; the next start replays the journal", failure);
            Quarkus.asyncExit(1);
        }
    }

    @Override
    public String getName() {
        Application running = quarkus;
        return running == null ? "" : running.getName();
    }
}
