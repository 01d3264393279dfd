import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Waits until this process is the leader, and works until it loses the leadership. */
final class Election {
    static void lead(Client client) throws ExecutionException, TimeoutException, InterruptedException {
        try (Session session = new Session(client)) {
            ByteSequence candidate = Recipes.bytes("process " + ProcessHandle.current().pid());
            LeaderKey leader = client.getElectionClient()
                    .campaign(Recipes.bytes("elections/scheduler"), session.lease, candidate)
                    .get()
                    .getLeader();
            System.out.println("leading with fencing token " + leader.getRevision());
            Cmp isLeader = new Cmp(leader.getKey(), Cmp.Op.EQUAL, CmpTarget.createRevision(leader.getRevision()));
            while (work(client, isLeader)) {
                Thread.sleep(1000);
            }
        }
    }

    private static boolean work(Client client, Cmp isLeader)
            throws ExecutionException, TimeoutException, InterruptedException {
        Op put = Op.put(Recipes.bytes("scheduler/last-run"), Recipes.bytes(Instant.now().toString()), PutOption.DEFAULT);
        return Recipes.await(client.getKVClient().txn().If(isLeader).Then(put).commit()).isSucceeded();
    }
}
