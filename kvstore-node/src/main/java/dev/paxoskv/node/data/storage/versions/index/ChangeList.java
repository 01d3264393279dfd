package dev.paxoskv.node.data.storage.versions.index;

/** A few changes of a key in ascending order, each as two {@link Numbers}, in a part of an array. Immutable. */
record ChangeList(byte[] bytes, int from, int to) {
    static final ChangeList EMPTY = new ChangeList(new byte[0], 0, 0);

    /** A list is full at this size, which is about eight changes. */
    static final int FULL_BYTES = 44;

    boolean isEmpty() {
        return from == to;
    }

    boolean isFull() {
        return to - from >= FULL_BYTES;
    }

    Numbers addTo(Numbers out) {
        return isEmpty() ? out : out.addBytes(bytes, from, to);
    }

    ChangeList plus(long change, Numbers out) {
        byte[] longer = addTo(out)
                .add(Changes.number(change))
                .add(Changes.details(change))
                .take();
        return new ChangeList(longer, 0, longer.length);
    }

    private static long read(Numbers in) {
        return Changes.of(in.next(), in.next());
    }

    long first() {
        return read(new Numbers(bytes, from));
    }

    /** Returns the changes after a given one. */
    ChangeList after(long change) {
        Numbers in = new Numbers(bytes, from);
        int start = from;
        while (start < to && read(in) <= change) {
            start = in.position();
        }
        return new ChangeList(bytes, start, to);
    }

    /** Returns the last change up to a number, or {@link Changes#NONE}. */
    long lastUpTo(long number) {
        long last = Changes.NONE;
        for (Numbers in = new Numbers(bytes, from); in.position() < to; ) {
            long change = read(in);
            last = Changes.number(change) <= number ? change : last;
        }
        return last;
    }
}
