package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotReader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.node.server.replica.peers.SnapshotServer;
import dev.paxoskv.node.server.replica.peers.SnapshotServer.SnapshotUnavailableException;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshot transfers over the peer port. */
@Timeout(300)
@Tag("ci")
class PeerSnapshotTest {
    private static final TransportOptions OPTIONS = TransportOptions.defaults();
    private static final int KEYS = 4_000;

    private final CapturedFrames frames = frames();

    @Test
    void transfersSnapshotInFrames() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            CountingSource source = connected(sender, receiver);
            SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
            try (SnapshotPull pull = pull(sender, receiver, 0, FramePosition.START)) {
                take(pull, reader, Integer.MAX_VALUE);
            }
            assertThat(reader.isComplete()).isTrue();
            assertThat(reader.entries()).isEqualTo(KEYS);
            source.closed.await();
        }
    }

    @Test
    @SuppressWarnings("ByteBufferBackingArray") // it counts whole arrays
    void receivesAllFramesInAFewArrays() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            connected(sender, receiver);
            SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
            Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
            try (SnapshotPull pull = pull(sender, receiver, 0, FramePosition.START)) {
                while (!reader.isComplete()) {
                    ByteBuffer frame = Objects.requireNonNull(pull.next(TestNode.PATIENCE));
                    arrays.add(frame.array());
                    reader.accept(frame);
                    pull.recycle(frame);
                }
            }
            assertThat(reader.position().index()).isGreaterThan(30);
            assertThat(arrays).as("four requested frames, and the one in use").hasSizeLessThanOrEqualTo(5);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void transferDoesNotUseTheThreadsOfHeartbeats(boolean secure) throws Exception {
        CountDownLatch hang = new CountDownLatch(1);
        try (NodeTls tls = secure ? TestCertificates.NODE.node() : NodeTls.OFF;
                TestNode sender = new TestNode(TestNode.CLUSTER, 1, OPTIONS, tls);
                TestNode receiver = new TestNode(TestNode.CLUSTER, 2, OPTIONS, tls);
                AutoCloseable _ = hang::countDown) {
            connected(sender, receiver);
            SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
            try (SnapshotPull pull = pull(sender, receiver, 0, FramePosition.START)) {
                take(pull, reader, 1);
                for (TestNode node : List.of(sender, receiver)) {
                    node.channels.loop().execute(() -> PeerTransportTest.awaitUninterruptibly(hang));
                }
                take(pull, reader, Integer.MAX_VALUE);
            }
            assertThat(reader.entries()).isEqualTo(KEYS);
        }
    }

    @Test
    void senderWaitsForReceiver() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            CountingSource source = connected(sender, receiver);
            SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
            try (SnapshotPull pull = pull(sender, receiver, 0, FramePosition.START)) {
                take(pull, reader, 1);
                // the prefetched frames, the frames in the buffers of both ends, and one more
                assertThat(source.reads).hasValueLessThan(20);
                take(pull, reader, Integer.MAX_VALUE);
            }
            assertThat(reader.isComplete()).isTrue();
            assertThat(source.reads).hasValueGreaterThan(30);
        }
    }

    @Test
    void resumesTransferAfterBrokenConnection() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            CountingSource first = connected(sender, receiver);
            SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
            try (SnapshotPull pull = pull(sender, receiver, 0, FramePosition.START)) {
                take(pull, reader, 3);
                sender.breakConnections();
                assertThatExceptionOfType(SnapshotPullException.class)
                        .isThrownBy(() -> take(pull, reader, Integer.MAX_VALUE))
                        .matches(SnapshotPullException::isResumable);
            }
            first.closed.await();
            List<Long> requested = new ArrayList<>();
            sender.snapshots = (peer, capture) -> {
                requested.add(capture);
                return CompletableFuture.completedFuture(new CountingSource(frames));
            };
            try (SnapshotPull pull = pull(sender, receiver, reader.header().capture(), reader.position())) {
                take(pull, reader, Integer.MAX_VALUE);
            }
            assertThat(reader.isComplete()).isTrue();
            assertThat(requested).containsExactly(frames.header().capture());
        }
    }

    @Test
    void aDisputedMemberSendsNoFrameUntilTheDisputeEnds() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            CountingSource source = connected(sender, receiver);
            SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
            MemberId third = new MemberId(3);
            sender.standing.report(now -> now.comparison().applied(new Digest(1, 10), false));
            try (SnapshotPull begun = pull(sender, receiver, 0, FramePosition.START)) {
                take(begun, reader, 1);
                sender.standing.report(now -> now.comparison().heard(third, List.of(new Digest(1, 11))));
                assertRejectedAsDisputed(begun, reader);
            }
            source.closed.await();
            SnapshotServer server = sender.snapshots;
            sender.snapshots = (_, _) -> CompletableFuture.failedFuture(new AssertionError("a needless capture"));
            try (SnapshotPull later = pull(sender, receiver, 0, FramePosition.START)) {
                assertRejectedAsDisputed(later, reader);
            }

            sender.snapshots = server;
            sender.standing.report(now -> now.comparison().heard(third, List.of(new Digest(1, 10))));
            try (SnapshotPull resumed = pull(sender, receiver, reader.header().capture(), reader.position())) {
                take(resumed, reader, Integer.MAX_VALUE);
            }
            assertThat(reader.entries()).isEqualTo(KEYS);
        }
    }

    private static void assertRejectedAsDisputed(SnapshotPull pull, SnapshotReader reader) {
        assertThatExceptionOfType(SnapshotPullException.class)
                .isThrownBy(() -> take(pull, reader, Integer.MAX_VALUE))
                .withMessageContaining("no majority has confirmed")
                .matches(SnapshotPullException::isResumable);
    }

    @Test
    void doesNotRetryClosedCapture() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            connected(sender, receiver);
            sender.snapshots = (peer, capture) ->
                    CompletableFuture.failedFuture(new SnapshotUnavailableException(true, "the capture is closed"));
            try (SnapshotPull pull = pull(sender, receiver, 7, FramePosition.START)) {
                assertThatExceptionOfType(SnapshotPullException.class)
                        .isThrownBy(() -> pull.next(TestNode.PATIENCE))
                        .withMessageContaining("capture is closed")
                        .matches(ended -> !ended.isResumable());
            }
        }
    }

    @Test
    void rejectsRemovedMembersAndOtherClusters() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode removed = new TestNode(2, OPTIONS);
                TestNode stranger = new TestNode(new ClusterId(0xc2), 3, OPTIONS)) {
            connected(sender, removed);
            stranger.start(sender.peer());
            Member self =
                    new Member(sender.self.member(), sender.self.name(), Member.Role.VOTER, sender.address(), "h", "g");
            Configuration without = new Configuration(2, List.of(self), List.of(removed.self.member()), 1);
            sender.transport().members(without, without);
            for (TestNode rejected : List.of(removed, stranger)) {
                try (SnapshotPull pull = pull(sender, rejected, 0, FramePosition.START)) {
                    assertThatExceptionOfType(SnapshotPullException.class)
                            .isThrownBy(() -> pull.next(TestNode.PATIENCE))
                            .matches(ended -> !ended.isResumable());
                }
            }
        }
    }

    /** The network thread of the receiver hangs. So it sends nothing, as after a power failure. */
    @Test
    @Tag("full")
    void endsTransferToVanishedReceiver() throws Exception {
        CountDownLatch hang = new CountDownLatch(1);
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS);
                AutoCloseable _ = hang::countDown) {
            CountingSource source = connected(sender, receiver);
            try (SnapshotPull _ = pull(sender, receiver, 0, FramePosition.START)) {
                while (source.reads.get() == 0) {
                    Await.nextCheck();
                }
                receiver.channels.snapshotLoop().execute(() -> PeerTransportTest.awaitUninterruptibly(hang));
                assertThat(source.closed.await(TestNode.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .isTrue();
            }
        }
    }

    @Test
    void limitsConcurrentTransfers() throws Exception {
        try (TestNode sender = new TestNode(1, OPTIONS);
                TestNode receiver = new TestNode(2, OPTIONS)) {
            connected(sender, receiver);
            List<SnapshotPull> pulls = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                pulls.add(pull(sender, receiver, 0, FramePosition.START));
                assertThat(pulls.getLast().next(TestNode.PATIENCE)).isNotNull();
            }
            try (SnapshotPull oneMore = pull(sender, receiver, 0, FramePosition.START)) {
                assertThatExceptionOfType(SnapshotPullException.class)
                        .isThrownBy(() -> oneMore.next(TestNode.PATIENCE))
                        .withMessageContaining("retry later");
            }
            pulls.forEach(SnapshotPull::close);
        }
    }

    private CountingSource connected(TestNode sender, TestNode receiver) {
        CountingSource source = new CountingSource(frames);
        sender.snapshots = (peer, capture) -> CompletableFuture.completedFuture(source);
        sender.start(receiver.peer());
        receiver.start(sender.peer());
        return source;
    }

    private static SnapshotPull pull(TestNode sender, TestNode receiver, long capture, FramePosition position)
            throws SnapshotPullException {
        return receiver.transport().pullSnapshot(sender.self.member(), capture, position);
    }

    private static void take(SnapshotPull pull, SnapshotReader reader, int frames) throws Exception {
        for (int i = 0; i < frames && !reader.isComplete(); i++) {
            reader.accept(Objects.requireNonNull(pull.next(TestNode.PATIENCE)));
        }
    }

    private static CapturedFrames frames() {
        StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
        machine.apply(1, 0, 0, new Operation.OpenSession(1, 1));
        for (int i = 1; i <= KEYS; i++) {
            byte[] key = ("key-" + i).getBytes(StandardCharsets.UTF_8);
            machine.apply(1, i, i, Operation.Put.of(key, new byte[3_000]));
        }
        machine.finishSlot(1);
        CapturedState state = machine.capture();
        Genesis genesis = new Genesis(TestNode.CLUSTER, 64, new Configuration(1, List.of(member())));
        return new CapturedFrames(state, SnapshotHeader.of(state, genesis, new TreeMap<>(), Limits.DEFAULT, 77, 1_000));
    }

    private static Member member() {
        return new Member(new MemberId(1), "n1", Member.Role.VOTER, "p:1", "h:1", "g:1");
    }

    /** A source that counts its reads. */
    private static final class CountingSource implements FrameSource {
        private final FrameSource delegate;
        final AtomicInteger reads = new AtomicInteger();
        final CountDownLatch closed = new CountDownLatch(1);

        CountingSource(FrameSource delegate) {
            this.delegate = delegate;
        }

        @Override
        public SnapshotHeader header() {
            return delegate.header();
        }

        @Override
        public Frame read(FramePosition position) {
            reads.incrementAndGet();
            return delegate.read(position);
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }
}
