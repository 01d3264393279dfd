package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.ClientBuilder;
import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.Lease;
import dev.paxoskv.client.LockOptions;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.WatchOptions;
import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.node.cluster.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The {@link Application} in Java. Its arguments are the endpoints, and the seconds of the timeout and the TTL. */
record JavaApplication(String endpoints, Duration timeout, Duration ttl) {
    private static final Duration LONG_WAIT = Duration.ofHours(1);

    public static void main(String[] arguments) {
        JavaApplication application = new JavaApplication(
                arguments[0],
                Duration.ofSeconds(Long.parseLong(arguments[1])),
                Duration.ofSeconds(Long.parseLong(arguments[2])));
        try (PaxosKvClient running = application.connect()) {
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(line ->
                            Thread.ofPlatform().daemon().start(() -> application.run(running, line.split(" ", -1))));
        }
    }

    private PaxosKvClient connect() {
        ClientBuilder builder = PaxosKvClient.builder(endpoints.split(",", -1)).token(JavaApplication::token);
        try {
            return builder.callTimeout(timeout).build();
        } catch (NoSuchMethodError _) { // the client of 0.2.0, as a control
            return builder.timeout(timeout).retryFor(timeout).build();
        }
    }

    private static String token() {
        try {
            return Files.readString(Path.of("token"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void run(PaxosKvClient running, String[] words) {
        String task = words[0];
        try {
            perform(words[1].equals("new") ? connect() : running, task, words);
            say(task, "ended ok");
        } catch (RuntimeException | InterruptedException failure) {
            System.err.println(task + ": " + failure);
            say(
                    task,
                    switch (failure) {
                        case CompactedException _ -> "ended compacted";
                        case UnknownOutcomeException _ -> "ended unknown";
                        case UnavailableException _ -> "ended unavailable";
                        default -> "ended failed";
                    });
        }
    }

    private void perform(PaxosKvClient kv, String task, String[] words) throws InterruptedException {
        String key = words[3];
        switch (words[2]) {
            case "get" -> say(task, "value " + kv.get(key).orElseThrow().value());
            case "put" -> kv.put(key, task);
            case "try" -> lock(kv, key, Duration.ofSeconds(2)).close();
            case "watch", "slow" ->
                kv.watch(Keys.of(key), new WatchOptions().fromRevision(Long.parseLong(words[4])))
                        .forEach(event -> {
                            say(task, "change " + event.revision());
                            if (words[2].equals("slow")) {
                                Await.until("it may resume", LONG_WAIT, () -> Files.exists(Path.of("resume")));
                            }
                        });
            case "lease" -> {
                Lease lease = kv.leases().hold(ttl);
                lease.onLoss(() -> say(task, "lost"));
                say(task, "held " + lease.id());
            }
            case "lock" -> {
                FencedLock lock = lock(kv, key, LONG_WAIT);
                lock.lease().onLoss(() -> say(task, "lost"));
                say(task, "held " + lock.token());
            }
            case "work" -> work(kv, task, key);
            default -> throw new IllegalArgumentException(words[2]);
        }
    }

    private void work(PaxosKvClient kv, String task, String name) throws InterruptedException {
        for (int turn = 1; !Files.exists(Path.of("stop")); turn++) {
            try (FencedLock lock = lock(kv, name, LONG_WAIT)) {
                CountDownLatch loss = new CountDownLatch(1);
                lock.onLoss(loss::countDown);
                say(task, "begin " + lock.token());
                boolean lost = loss.await(turn % 9 == 2 ? ttl.plusSeconds(1).toMillis() : 300, TimeUnit.MILLISECONDS);
                say(task, lost || !lock.isHeld() ? "lost" : "end " + lock.token());
            }
        }
    }

    private FencedLock lock(PaxosKvClient kv, String name, Duration wait) throws InterruptedException {
        return kv.tryLock(name, wait, new LockOptions().ttl(ttl)).orElseThrow();
    }

    /** Uses one write, so that the lines of other processes cannot come between. */
    private static void say(String task, String text) {
        System.out.writeBytes((task + " " + text + "\n").getBytes(UTF_8));
        System.out.flush();
    }
}
