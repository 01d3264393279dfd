package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.undo.kubernetes.Hazards;
import dev.paxoskv.node.tools.undo.kubernetes.NamespaceOrCrd;
import dev.paxoskv.node.tools.undo.kubernetes.Refusal;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Step;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cluster for the plan of a namespace or CRD. Each transaction has the condition that this target is missing, or, after
 * its stage, that it is the one that returned. Writes throw a {@link Refusal} if the plan is no longer safe.
 */
public final class KubernetesWrites implements Batches.Store {
    /** After a transaction that has taken this long, such as in an outage, the hazards are read again. */
    private static final Duration STALL = Duration.ofSeconds(1);

    private final ClusterKeys client;
    private final PlanFile.Anchor anchor;
    private final NamespaceOrCrd target;
    private final Duration pause;
    private int stage;
    private @Nullable Hazards known;

    public KubernetesWrites(ClusterKeys client, PlanFile.Anchor anchor, Duration pause) {
        this.client = client;
        this.anchor = anchor;
        this.target = NamespaceOrCrd.ofKey(anchor.key());
        this.pause = pause;
    }

    /** Also pauses at the start if an earlier run may have just written the stage before. */
    @Override
    public void begin(int next) {
        stage = next;
        known = null;
        try {
            Thread.sleep(stage > 0 || anchor.precedes(stage) ? pause : Duration.ZERO);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new OperationFailure(Kind.UNAVAILABLE, "interrupted between two stages");
        }
    }

    @Override
    public boolean write(List<Step> steps) {
        long start = System.nanoTime();
        long created = checkTarget();
        Hazards hazards =
                known == null || known.isSpent() || isStalled(start) ? new Hazards(target, client.state()) : known;
        known = null;
        steps.forEach(step -> hazards.check(step.key(), Objects.requireNonNull(step.value())));
        start = System.nanoTime();
        if (client.writeWhile(anchor.key(), created, steps)) {
            known = isStalled(start) ? null : hazards;
            return true;
        }
        var _ = checkTarget();
        return false;
    }

    private static boolean isStalled(long start) {
        return System.nanoTime() - start > STALL.toNanos();
    }

    /** Returns the create revision of the target; 0 if it is missing. */
    private long checkTarget() {
        KeyValue now = client.read(anchor.key());
        switch (target.presence(now, anchor.value())) {
            case TERMINATING -> throw target.stillTerminating();
            case OTHER -> throw target.createdAnew(anchor.revision());
            case MISSING -> {
                if (anchor.precedes(stage)) {
                    throw new Refusal(target + " was deleted again. Run the command again for a new plan");
                }
            }
            case SAME -> {
                if (anchor.follows(stage)) {
                    throw new Refusal(target + " is back already. Run the command again to see what remains");
                }
            }
        }
        return now == null ? 0 : now.createRevision();
    }

    @Override
    public @Nullable KeyValue read(byte[] key) {
        return client.read(key);
    }
}
