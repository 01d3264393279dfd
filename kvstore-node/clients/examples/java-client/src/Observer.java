import dev.paxoskv.client.ElectionObserver;
import dev.paxoskv.client.PaxosKvClient;

/** Prints each leader of an election, without taking part. */
final class Observer {
    static void follow(PaxosKvClient kv) throws InterruptedException {
        try (ElectionObserver election = kv.observe("elections/scheduler", Observer::show)) {
            Thread.sleep(Long.MAX_VALUE); // a real program calls election.leader() meanwhile
        }
    }

    private static void show(ElectionObserver election) {
        String leader = election.leader().map(owner -> owner.value().text()).orElse("nobody");
        System.out.println(leader + (election.isStale() ? " may still lead" : " leads"));
    }
}
