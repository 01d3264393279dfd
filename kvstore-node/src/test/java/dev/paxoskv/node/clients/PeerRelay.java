package dev.paxoskv.node.clients;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Carries the connections between members, so that a test can cut members off or delay them without being root. Linux' {@code /proc} tells
 * which member has opened a connection. Thread-safe.
 */
public final class PeerRelay implements AutoCloseable {
    /** The maximum number of reads that are under way in one direction of a delayed connection. */
    private static final int MAX_DELAYED = 1024;

    private final BiFunction<Member, Member, Duration> delays;
    private final List<Member> members;
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();

    /** Takes the peer addresses of members that have not started yet, and lets the members listen on another port. */
    PeerRelay(List<Member> members) throws IOException {
        this(members, (_, _) -> Duration.ZERO);
    }

    /** The same, with the time that bytes take between two members, in each direction. */
    public PeerRelay(List<Member> members, BiFunction<Member, Member, Duration> delays) throws IOException {
        this.delays = delays;
        this.members = members;
        int hidden = NodePorts.free(1).getFirst().peer();
        for (Member member : members) {
            NodePorts ports = member.ports();
            member.process().with("PAXOSKV_LISTEN_PEER_URLS", "http://" + ports.host() + ":" + hidden);
            ServerSocket listener = new ServerSocket(ports.peer(), 0, InetAddress.ofLiteral(ports.host()));
            serve(listener, () -> {
                while (!listener.isClosed()) {
                    Socket caller = listener.accept();
                    serve(caller, () -> relay(caller, member, hidden));
                }
            });
        }
    }

    /** Holds back all bytes between this member and the others. Clients still reach it. */
    void cutOff(Member member) {
        cutOff.add(member.index());
    }

    void heal() {
        cutOff.clear();
    }

    private void relay(Socket caller, Member target, int port) throws IOException {
        try (Socket called = new Socket(InetAddress.ofLiteral(target.ports().host()), port)) {
            List<Integer> ends = List.of(ownerOf(caller).index(), target.index());
            serve(caller, () -> copy(called, caller, ends));
            copy(caller, called, ends);
        }
    }

    private void copy(Socket from, Socket to, List<Integer> ends) throws IOException {
        to.setTcpNoDelay(true);
        Duration delay = delays.apply(members.get(ends.getFirst()), members.get(ends.getLast()));
        if (delay.isPositive()) {
            copyDelayed(from, to, ends, delay);
            return;
        }
        byte[] buffer = new byte[16 << 10];
        int length;
        do {
            length = from.getInputStream().read(buffer);
            awaitHealed(ends);
            to.getOutputStream().write(buffer, 0, Math.max(length, 0));
        } while (length >= 0);
    }

    /** Keeps reading while earlier bytes wait, so that the delays do not add up. */
    private void copyDelayed(Socket from, Socket to, List<Integer> ends, Duration delay) throws IOException {
        Semaphore room = new Semaphore(MAX_DELAYED);
        byte[] buffer = new byte[16 << 10];
        try (ScheduledExecutorService line = Executors.newSingleThreadScheduledExecutor()) {
            for (int length = from.getInputStream().read(buffer);
                    length >= 0;
                    length = from.getInputStream().read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, length);
                awaitHealed(ends);
                Await.until("the receiver reads", TestCluster.PATIENCE, room::tryAcquire);
                // after a failed write, the opposite direction ends the connection
                var _ = line.schedule(
                        () -> {
                            room.release();
                            to.getOutputStream().write(bytes);
                            return bytes.length;
                        },
                        delay.toNanos(),
                        TimeUnit.NANOSECONDS);
            }
        }
    }

    private void awaitHealed(List<Integer> ends) {
        Await.until("the network heals", TestCluster.PATIENCE, () -> Collections.disjoint(cutOff, ends));
    }

    private Member ownerOf(Socket caller) throws IOException {
        String from = String.format(Locale.ROOT, ":%04X", caller.getPort());
        byte[] host = caller.getLocalAddress().getAddress();
        String to = String.format(
                Locale.ROOT, "%02X%02X%02X%02X:%04X", host[3], host[2], host[1], host[0], caller.getLocalPort());
        List<String> links = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.exists(table)) {
                Files.readAllLines(table).stream()
                        .filter(line -> line.contains(from))
                        .map(line -> line.strip().split(" +", -1))
                        .filter(columns -> columns[1].endsWith(from) && columns[2].endsWith(to))
                        .forEach(columns -> links.add("socket:[" + columns[9] + "]"));
            }
        }
        for (Member member : members) {
            if (member.process().isAlive() && hasOpened(member.process(), links)) {
                return member;
            }
        }
        throw new IOException("no member has opened " + caller);
    }

    private static boolean hasOpened(NodeProcess process, List<String> links) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            return descriptors.map(PeerRelay::target).anyMatch(links::contains);
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private void serve(Closeable socket, Transfer transfer) {
        sockets.add(socket);
        Thread.ofPlatform().daemon().name("peer-relay").start(() -> {
            try (socket) {
                transfer.run();
            } catch (IOException | UncheckedIOException ended) {
                // a member that still runs connects again
            } finally {
                sockets.remove(socket);
            }
        });
    }

    @Override
    public void close() throws IOException {
        heal();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
