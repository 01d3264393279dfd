package dev.paxoskv.node.cluster.ledger;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.KeptConnection;
import dev.paxoskv.node.cluster.Member;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;

/**
 * A client that writes to all nodes in turn, some writes at each, over REST or gRPC. When a node rejects a write, the client
 * sends it to the next node, as client libraries do. Any other failure is a violation: the client cannot know whether the
 * write took effect.
 */
public final class FailoverWriter implements Runnable {
    public static final String WRITTEN = "writes";

    private static final int WRITES_PER_NODE = 20;
    private static final double MAX_PER_SECOND = 25;

    private final List<Member> nodes;
    private final Ledger ledger;
    private final KeyHistory key;
    private final boolean overRest;
    private final Pace pace = new Pace(MAX_PER_SECOND);
    private int turn;

    public FailoverWriter(List<Member> nodes, Ledger ledger, int number, boolean overRest) {
        this.nodes = nodes;
        this.ledger = ledger;
        this.key = ledger.open((overRest ? "rest/" : "grpc/") + number);
        this.overRest = overRest;
        this.turn = number;
    }

    @Override
    public void run() {
        try {
            while (ledger.isOpen()) {
                Member node = nodes.get(turn++ % nodes.size());
                if (overRest) {
                    writeOverRest(node);
                } else {
                    writeOverGrpc(node);
                }
            }
        } catch (IOException | RuntimeException failure) {
            key.unknown();
            ledger.violation(key.key() + " after " + key.floor() + " failed: " + failure);
        }
    }

    /** A node that stops marks its last response on this connection. */
    private void writeOverRest(Member node) throws IOException {
        try (KeptConnection connection = new KeptConnection(node.ports().http())) {
            for (int i = 0; i < WRITES_PER_NODE && ledger.isOpen() && !connection.hasEnded(); i++) {
                pace.await();
                long number = key.next();
                int status = connection.put(key.key(), Long.toString(number));
                if (status == 503) {
                    rejected(number);
                    return;
                }
                if (status / 100 != 2) {
                    throw new IOException("HTTP status " + status + " from " + node.name());
                }
                acknowledged(number, connection.revision());
            }
        } catch (ConnectException notSent) {
            ledger.count("connections refused");
            pace.await();
        }
    }

    private void writeOverGrpc(Member node) throws IOException {
        for (int i = 0; i < WRITES_PER_NODE && ledger.isOpen(); i++) {
            pace.await();
            long number = key.next();
            switch (node.grpc().put(key.key(), number)) {
                case Answer.Done<Long>(Long revision) -> acknowledged(number, revision);
                case Answer.Rejected<Long> _ -> {
                    rejected(number);
                    return;
                }
                case Answer<Long> other -> throw new IOException(other + " from " + node.name());
            }
        }
    }

    private void acknowledged(long number, long revision) {
        key.acknowledged(number, revision);
        ledger.count(WRITTEN);
    }

    private void rejected(long number) {
        key.rejected(number);
        ledger.count("writes rejected");
    }
}
