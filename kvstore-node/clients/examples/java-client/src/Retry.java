import dev.paxoskv.client.Condition;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.Op;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.TxnResult;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Increments a counter exactly once, even if responses are lost. */
final class Retry {
    static void increment(PaxosKvClient kv, String key) {
        String receipt = "receipts/" + UUID.randomUUID();
        String lease = kv.leases().grant(Duration.ofHours(1));
        for (int attempt = 0; attempt < 20; attempt++) {
            try {
                Optional<Entry> old = kv.get(key);
                long next = old.map(entry -> Long.parseLong(entry.value().text())).orElse(0L) + 1;
                long revision = old.map(Entry::modRevision).orElse(0L);
                TxnResult result = kv.txn()
                        .when(Condition.key(receipt).isAbsent())
                        .when(Condition.key(key).modRevision(Condition.Operator.EQUAL, revision))
                        .then(Op.put(key, Long.toString(next)), Op.put(receipt, "").withLease(lease))
                        .otherwise(Op.get(Keys.of(receipt)))
                        .commit();
                if (result.succeeded() || !result.results().get(0).items().isEmpty()) {
                    return; // this attempt or an earlier one has taken effect
                }
            } catch (UnknownOutcomeException | UnavailableException e) {
                System.err.println("trying again: " + e.getMessage());
            }
        }
        throw new IllegalStateException("the outcome is unknown; look for " + receipt);
    }
}
