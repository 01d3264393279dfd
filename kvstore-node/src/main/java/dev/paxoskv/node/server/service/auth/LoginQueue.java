package dev.paxoskv.node.server.service.auth;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The logins that wait for a thread. Not thread-safe.
 *
 * <p>Nobody is known before a login, so the turns go alternately to the next host, the next user name and the next connection. A
 * flood that has one of the three in common therefore hardly delays a login that differs in it.
 */
final class LoginQueue {
    private final int capacity;
    private final SequencedSet<Login> all = new LinkedHashSet<>();
    private final List<Groups> rotations = List.of(
            new Groups(login -> login.from().host()),
            new Groups(Login::user),
            new Groups(login -> login.from().connection()));
    private final Groups byQuestion = new Groups(Login::question);
    private int used;
    private int rotation;

    /**
     * Waiting work.
     *
     * @param question equal for logins whose work has the same result
     * @param places the share of the capacity that its memory takes
     */
    record Login(
            Applicant from,
            String user,
            Object question,
            int places,
            Supplier<?> work,
            CompletableFuture<Object> result) {}

    LoginQueue(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Adds a login, and returns those that have no room. The oldest login of a full queue belongs to the flood, because others
     * are served soon. It makes way if its host, user and connection hold more places than those of the new one.
     */
    List<Login> add(Login login) {
        all.add(login);
        used += login.places();
        byQuestion.add(login);
        rotations.forEach(groups -> groups.add(login));
        List<Login> rejected = new ArrayList<>();
        while (used > capacity && all.size() > 1) {
            rejected.add(crowd(all.getFirst()) > crowd(login) ? all.getFirst() : login);
            remove(rejected.getLast());
        }
        return rejected;
    }

    private int crowd(Login login) {
        return rotations.stream().mapToInt(groups -> groups.of(login).places).sum();
    }

    void remove(Login login) {
        if (all.remove(login)) {
            used -= login.places();
            byQuestion.remove(login);
            rotations.forEach(groups -> groups.remove(login));
        }
    }

    /** The login whose turn it is, which stays in the queue; null if there is none. */
    @Nullable Login next() {
        rotation = (rotation + 1) % rotations.size();
        return all.isEmpty() ? null : rotations.get(rotation).next();
    }

    /** The waiting logins that have the same question. */
    List<Login> like(Login login) {
        return List.copyOf(byQuestion.of(login).logins);
    }

    private static final class Group {
        private final SequencedSet<Login> logins = new LinkedHashSet<>(2);
        private int places;
    }

    /** The logins by one of their properties, in the order of the next turns. */
    private static final class Groups {
        private final Function<Login, Object> key;
        private final SequencedMap<Object, Group> groups = new LinkedHashMap<>();

        Groups(Function<Login, Object> key) {
            this.key = key;
        }

        Group of(Login login) {
            return Objects.requireNonNullElseGet(groups.get(key.apply(login)), Group::new);
        }

        void add(Login login) {
            Group group = groups.computeIfAbsent(key.apply(login), _ -> new Group());
            group.logins.add(login);
            group.places += login.places();
        }

        void remove(Login login) {
            Group group = of(login);
            group.logins.remove(login);
            group.places -= login.places();
            if (group.logins.isEmpty()) {
                groups.remove(key.apply(login));
            }
        }

        Login next() {
            Map.Entry<Object, Group> first = Objects.requireNonNull(groups.firstEntry());
            groups.putLast(first.getKey(), first.getValue());
            return first.getValue().logins.getFirst();
        }
    }
}
