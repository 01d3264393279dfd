package dev.paxoskv.client.internal.wire;

/** Operations and bytes per second. */
public record Rates(double reads, double writes, double writtenBytes, double readBytes) {
    public static final Rates NONE = new Rates(0, 0, 0, 0);

    public Rates plus(Rates other) {
        return new Rates(
                reads + other.reads,
                writes + other.writes,
                writtenBytes + other.writtenBytes,
                readBytes + other.readBytes);
    }

    /** Without digits that mean nothing. */
    public Rates rounded() {
        return new Rates(round(reads), round(writes), round(writtenBytes), round(readBytes));
    }

    public static double round(double rate) {
        return Math.round(rate * 1000) / 1000.0;
    }
}
