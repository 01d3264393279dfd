package dev.paxoskv.client;

import dev.paxoskv.client.internal.wire.TxnBody;
import dev.paxoskv.client.model.Bytes;
import java.util.Objects;

/** An operation of a transaction. Immutable. */
public final class Op {
    private final TxnBody.Step wire;

    private Op(TxnBody.Step wire) {
        this.wire = wire;
    }

    public static Op put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value));
    }

    public static Op put(Bytes key, Bytes value) {
        return new Op(new TxnBody.Step(new TxnBody.Put(key, Objects.requireNonNull(value), null), null, null));
    }

    public static Op delete(Keys keys) {
        return new Op(new TxnBody.Step(null, keys.wire(), null));
    }

    /** Reads up to 1,000 keys. Its result says whether there are more. */
    public static Op get(Keys keys) {
        return new Op(new TxnBody.Step(null, null, new TxnBody.Get(keys.wire(), null, null)));
    }

    /** Returns a put that attaches its key to the lease with this id. */
    public Op withLease(String id) {
        TxnBody.Put put = wire.put();
        if (put == null) {
            throw new IllegalStateException("only a put has a lease");
        }
        return new Op(new TxnBody.Step(new TxnBody.Put(put.key(), put.value(), Arguments.name(id)), null, null));
    }

    /** Returns a get with another limit, up to 10,000. */
    public Op withLimit(int keys) {
        return new Op(new TxnBody.Step(null, null, new TxnBody.Get(read().keys(), (long) keys, read().keysOnly())));
    }

    /** Returns a get that leaves the values empty. */
    public Op withKeysOnly() {
        return new Op(new TxnBody.Step(null, null, new TxnBody.Get(read().keys(), read().limit(), true)));
    }

    private TxnBody.Get read() {
        TxnBody.Get get = wire.get();
        if (get == null) {
            throw new IllegalStateException("only a get has this option");
        }
        return get;
    }

    TxnBody.Step wire() {
        return wire;
    }
}
