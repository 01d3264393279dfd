import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Writes a key while it holds a lock, and prints the fencing token for other systems. */
final class FencedLock {
    static void run(Client client) throws ExecutionException, TimeoutException, InterruptedException {
        try (Session session = new Session(client)) {
            ByteSequence key = client.getLockClient()
                    .lock(Recipes.bytes("locks/report"), session.lease)
                    .get()
                    .getKey();

            // The lease can expire at any time, so the write checks the key of the lock in the same transaction.
            TxnResponse response = Recipes.await(client.getKVClient()
                    .txn()
                    .If(new Cmp(key, Cmp.Op.GREATER, CmpTarget.createRevision(0)))
                    .Then(
                            Op.get(key, GetOption.DEFAULT),
                            Op.put(Recipes.bytes("report"), Recipes.bytes("done"), PutOption.DEFAULT))
                    .commit());
            if (!response.isSucceeded()) {
                throw new IllegalStateException("the lock was lost");
            }
            long token = response.getGetResponses().getFirst().getKvs().getFirst().getCreateRevision();
            System.out.println("fencing token " + token);
        }
    }
}
