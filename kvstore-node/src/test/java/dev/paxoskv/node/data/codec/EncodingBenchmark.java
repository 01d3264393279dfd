package dev.paxoskv.node.data.codec;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Payload;
import dev.paxoskv.node.statemachine.command.Operation;
import java.io.PrintStream;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.zip.CRC32C;

/**
 * Measures each encoding step of a put, without network and disk: the shortest average of several rounds. This is not a test.
 *
 * <p>Arguments: the sizes of the values in bytes.
 */
final class EncodingBenchmark {
    private static final PrintStream OUT = System.out;
    private static final int ROUNDS = 10;
    private static final int STEPS_AT_A_TIME = 100;
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The sum of all results, so that the compiler cannot omit a step. */
    private long results;

    private EncodingBenchmark() {}

    /** Runs all measurements. */
    public static void main(String[] arguments) {
        EncodingBenchmark benchmark = new EncodingBenchmark();
        for (String valueBytes : arguments) {
            benchmark.run(Integer.parseInt(valueBytes));
        }
        OUT.printf("sum of the results: %d%n", benchmark.results);
    }

    private void run(int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random(1).nextBytes(value);
        Operation put = Operation.Put.of(new byte[20], value);
        byte[] payload = OperationCodec.encode(put);
        Command command = new Command(1, 2, 1, payload);
        Entry entry = Entry.Batch.of(List.of(command));
        Message accept = new Message.Accept(new Ballot(1, new MemberId(7)), 9, entry, 8);
        OUT.printf("value of %d bytes%n", valueBytes);
        measure("copy a value", () -> value.clone().length);
        measure("encode a command", () -> OperationCodec.encode(put).length);
        measure("parse a command", () -> valueSize(OperationCodec.decode(new Payload(payload))));
        measure("encode an entry", () -> Entry.Batch.of(List.of(command)).size());
        measure("parse an entry", () -> Entry.decode(entry.encoded()).size());
        measure(
                "create the message for a peer",
                () -> MessageCodec.encode(accept).getSerializedSize());
        measure("checksum of an entry", () -> checksum(entry.encoded()));
    }

    private static int valueSize(Operation operation) {
        return operation instanceof Operation.Put put ? put.value().length : 0;
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private void measure(String step, IntSupplier work) {
        double least = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long begun = System.nanoTime();
            long nanos = 0;
            long steps = 0;
            while (nanos < ROUND_NANOS) {
                for (int i = 0; i < STEPS_AT_A_TIME; i++) {
                    results += work.getAsInt();
                }
                steps += STEPS_AT_A_TIME;
                nanos = System.nanoTime() - begun;
            }
            least = Math.min(least, (double) nanos / steps);
        }
        OUT.printf("    %s: %.0f ns%n", step, least);
    }
}
