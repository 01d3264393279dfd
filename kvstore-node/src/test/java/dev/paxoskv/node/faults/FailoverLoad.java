package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.KeptConnection;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.Pace;
import dev.paxoskv.node.cluster.Stored;
import dev.paxoskv.node.faults.StoreClient.Result;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.Operations.Put;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The clients of an empty store whose nodes restart in an orderly way. Each writer has a key of its own, and uses all nodes in
 * turn, over REST or gRPC. When a node rejects a write, the writer turns to the next node, as client libraries do. Any other
 * failure is a violation: the client cannot know whether the write took effect. A reader asks all nodes in turn.
 */
public final class FailoverLoad implements AutoCloseable {
    private static final int WRITERS_PER_API = 4;
    private static final int WRITES_PER_NODE = 20;
    private static final double WRITES_PER_SECOND = 25;
    private static final double READS_PER_SECOND = 80;
    private static final Duration END = Duration.ofMinutes(2);

    private final List<Member> nodes;
    private final Recorder recorder = new Recorder();
    private final AtomicLong written = new AtomicLong();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean open = true;

    /** Some writes of a key at one node. */
    private interface Visit {
        void write(Member node, String key, Pace pace) throws IOException;
    }

    /** Starts the clients. */
    public FailoverLoad(List<Member> nodes) {
        this.nodes = nodes;
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < WRITERS_PER_API; i++) {
            keys.add(startWriter("rest/" + i, i, this::writeOverRest));
            keys.add(startWriter("grpc/" + i, i, this::writeOverGrpc));
        }
        clients.execute(() -> read(keys));
    }

    private String startWriter(String key, int firstNode, Visit visit) {
        clients.execute(() -> {
            Pace pace = new Pace(WRITES_PER_SECOND);
            try {
                for (int turn = firstNode; open; turn++) {
                    visit.write(nodes.get(turn % nodes.size()), key, pace);
                }
            } catch (IOException | RuntimeException failure) {
                recorder.violation("a write of " + key + " failed: " + failure);
            }
        });
        return key;
    }

    /** A node that stops marks its last response on this connection. */
    private void writeOverRest(Member node, String key, Pace pace) throws IOException {
        try (KeptConnection connection = new KeptConnection(node.ports().http())) {
            for (int i = 0; i < WRITES_PER_NODE && open && !connection.hasEnded(); i++) {
                Call call = nextWrite(key, pace);
                int status = connection.put(key, Long.toString(call.number));
                String text = "HTTP status " + status;
                Answer<Long> failure = status == 503 ? new Answer.Rejected<>(text) : new Answer.Wrong<>(text);
                if (!end(call, node, status / 100 == 2 ? new Answer.Done<>(connection.revision()) : failure)) {
                    return;
                }
            }
        } catch (ConnectException notSent) {
            pace.await();
        }
    }

    private void writeOverGrpc(Member node, String key, Pace pace) throws IOException {
        for (int i = 0; i < WRITES_PER_NODE && open; i++) {
            Call call = nextWrite(key, pace);
            if (!end(call, node, node.grpc().put(key, call.number))) {
                return;
            }
        }
    }

    private Call nextWrite(String key, Pace pace) {
        pace.await();
        long number = recorder.nextNumber();
        return recorder.write(number, new Put(key, Long.toString(number)));
    }

    /** Records the answer to a write. Returns true if the node has acknowledged it, and false if it has rejected it. */
    private boolean end(Call call, Member node, Answer<Long> answer) throws IOException {
        boolean done = answer instanceof Answer.Done<Long>;
        if (!done && !(answer instanceof Answer.Rejected<Long>)) {
            throw new IOException(answer + " from " + node.name());
        }
        recorder.end(call, answer.map(revision -> Result.written(revision, true)));
        if (done) {
            written.incrementAndGet();
        }
        return done;
    }

    /** Reads linearizably, over the token routes and gRPC. */
    private void read(List<String> keys) {
        Pace pace = new Pace(READS_PER_SECOND);
        for (int turn = 0; open; turn++) {
            pace.await();
            Member node = nodes.get(turn % nodes.size());
            String key = keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
            Call call = recorder.read(key, false);
            Answer<Optional<Long>> answer = turn / nodes.size() % 2 == 0
                    ? node.http().get(key)
                    : node.grpc().get(key).map(stored -> stored.map(Stored::number));
            recorder.end(call, answer.map(FailoverLoad::found));
        }
    }

    private static Result found(Optional<Long> number) {
        return new Result(Judge.NO_REVISION, true, number.map(String::valueOf).orElse(null), 0);
    }

    /** The number of acknowledged writes. */
    public long written() {
        return written.get();
    }

    /** The first violations so far. */
    public List<String> violations() {
        return recorder.violations();
    }

    /** Returns the first violations of the whole run. The clients must have stopped, and all nodes must have caught up. */
    public List<String> judge() {
        List<Judge.Contents> contents =
                nodes.stream().<Judge.Contents>map(node -> node.grpc()::allHere).toList();
        Judge.judge(recorder.history(), contents, nodes.getFirst().revision()).forEach(recorder::violation);
        if (recorder.history().undecided() > 0) {
            recorder.violation(
                    "the check took too long for " + recorder.history().undecided() + " keys");
        }
        System.out.println(recorder.history().calls().size() + " requests, " + written + " acknowledged writes");
        return violations();
    }

    /** Stops all clients after their current requests. Throws an exception if they do not stop in time. */
    @Override
    public void close() {
        open = false;
        clients.shutdown();
        Await.until("the clients stop", END, clients::isTerminated);
    }
}
