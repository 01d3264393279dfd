package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.TxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Builds a transaction, whose operations run in order and in one revision. Used by one thread. */
public final class Txn {
    private final RestClient rest;
    private final List<TxnBody.Condition> conditions = new ArrayList<>();
    private final List<TxnBody.Step> success = new ArrayList<>();
    private final List<TxnBody.Step> failure = new ArrayList<>();

    Txn(RestClient rest) {
        this.rest = rest;
    }

    /** Adds conditions. */
    public Txn when(Condition... all) {
        Arrays.stream(all).map(Condition::wire).forEachOrdered(conditions::add);
        return this;
    }

    /** Adds operations that run if all conditions hold. */
    public Txn then(Op... operations) {
        Arrays.stream(operations).map(Op::wire).forEachOrdered(success::add);
        return this;
    }

    /** Adds operations that run if a condition does not hold. */
    public Txn otherwise(Op... operations) {
        Arrays.stream(operations).map(Op::wire).forEachOrdered(failure::add);
        return this;
    }

    /** Executes the transaction. A condition that does not hold is no error: check {@link TxnResult#succeeded}. */
    public TxnResult commit() {
        Call call = KeyCalls.txn(Wire.write(new TxnBody(conditions, success, failure)));
        boolean onlyReads = Stream.concat(success.stream(), failure.stream()).allMatch(step -> step.get() != null);
        return rest.send(onlyReads ? call.readOnly() : call, TxnResult.class);
    }
}
