import dev.paxoskv.client.Keys;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.Watch;
import dev.paxoskv.client.model.WatchEvent;

/** Prints each change of a prefix. */
final class Changes {
    static void print(PaxosKvClient kv) throws InterruptedException {
        try (Watch watch = kv.watch(Keys.prefix("services/"))) {
            System.out.println("watching after revision " + watch.revision());
            watch.forEach(event -> {
                for (WatchEvent.Change change : event.changes()) {
                    System.out.println(event.revision() + " " + change.type() + " " + change.key());
                }
            });
        }
    }
}
